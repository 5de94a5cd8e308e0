package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.part.Registration;
import io.arewealive.spi.ProblemSources;
import io.arewealive.status.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Starts the annotated tasks when the application is ready, and tells them to stop in the first phase of the shutdown,
 * while all beans still work.
 */
final class TaskLifecycle
        implements SmartLifecycle, SmartInitializingSingleton, ApplicationListener<ApplicationReadyEvent> {

    private final Awa awa;
    private final ConfigurableListableBeanFactory beans;
    private final ConfigurableEnvironment environment;
    private final Runnable onStart;
    private final ShutdownWait shutdown;
    private final ChildContexts children;
    private boolean ready;
    private boolean running;
    private Registration problemSource = () -> {};
    private volatile Optional<ReadyWait> readyWait = Optional.empty();
    private volatile Optional<ActiveTasks> latest = Optional.empty();

    TaskLifecycle(
            Awa awa,
            ConfigurableListableBeanFactory beans,
            ConfigurableEnvironment environment,
            Runnable onStart,
            ShutdownWait shutdown,
            ChildContexts children) {
        this.children = children;
        this.shutdown = shutdown;
        this.onStart = onStart;
        this.awa = awa;
        this.beans = beans;
        this.environment = environment;
    }

    /**
     * Fails the startup if a {@link LeaderOnly} method cannot be intercepted by a proxy, or if Spring also schedules a
     * job. Otherwise Spring's scheduler would call that method on every instance.
     */
    @Override
    public void afterSingletonsInstantiated() {
        TaskMethod.findAll(beans, LeaderOnly.class);
        new SpringSchedules(beans, this::resolve).checkAll();
    }

    List<String> jobNames() {
        return TaskMethod.findAll(beans, ClusterScheduled.class).stream()
                .map(task -> resolve(task.annotation().name()))
                .toList();
    }

    /** Resolves placeholders and expressions in an attribute. */
    private String resolve(String text) {
        return Objects.toString(
                new EmbeddedValueResolver(beans).resolveStringValue(environment.resolveRequiredPlaceholders(text)), "");
    }

    /** Returns the tasks; empty before the application is ready and after its shutdown has begun. */
    Optional<ActiveTasks> active() {
        return latest.filter(tasks -> !tasks.isStopped());
    }

    /** Returns the most recent tasks, even if they are stopping or have stopped. */
    Optional<ActiveTasks> latest() {
        return latest;
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationReadyEvent event) {
        // Decide whether a ready event from a child context counts. If Spring Boot started this context, ignore the
        // child's event, because this context gets its own ready event. Otherwise, use the child's event, because this
        // context gets none.
        if (!event.getApplicationContext().getBeanFactory().equals(beans)
                && beans.containsSingleton("springApplicationArguments")) {
            return;
        }
        ready = true;
        readyWait.ifPresent(ReadyWait::end);
        activateIfReady();
    }

    @Override
    public synchronized void start() {
        running = true;
        onStart.run();
        activateIfReady();
        if (!ready) {
            readyWait = Optional.of(new ReadyWait(awa, beans, this::resolve));
            readyWait.get().begin();
        }
        if (awa instanceof ProblemSources node) {
            problemSource = node.addProblemSource(this::problems);
        }
    }

    /**
     * Returns the problems of the annotated methods. Takes no lock, because any thread of the node may call this
     * method.
     */
    private List<Problem> problems() {
        return Stream.of(
                        readyWait.flatMap(ReadyWait::problem).stream(),
                        active().stream().flatMap(ActiveTasks::problems),
                        children.problems().stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private void activateIfReady() {
        if (ready && running && active().isEmpty()) {
            latest.ifPresent(ActiveTasks::replace);
            var tasks = new ActiveTasks(awa, beans, this::resolve, environment);
            latest = Optional.of(tasks);
            tasks.register();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    @Override
    public synchronized void stop() {
        running = false;
        readyWait.ifPresent(ReadyWait::end);
        problemSource.close();
        active().ifPresent(tasks -> {
            shutdown.expect(tasks.stop());
            shutdown.handOverAfter(tasks.leaderCallsEnded());
        });
    }
}
