package io.arewealive.spring;

import io.arewealive.Awa;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;

/** Begins the annotated tasks when the application is ready, and tells them to end in the first phase of its shutdown, while all beans still work. */
final class TaskLifecycle
        implements SmartLifecycle, SmartInitializingSingleton, ApplicationListener<ApplicationReadyEvent> {

    private static final Duration READY_WARNING = Duration.ofSeconds(10);

    private final Awa awa;
    private final ConfigurableListableBeanFactory beans;
    private final ConfigurableEnvironment environment;
    private final Runnable onStart;
    private final ShutdownWait shutdown;
    private boolean ready;
    private boolean running;
    private CountDownLatch waitEnded = new CountDownLatch(0);
    private volatile Optional<ActiveTasks> latest = Optional.empty();

    TaskLifecycle(
            Awa awa,
            ConfigurableListableBeanFactory beans,
            ConfigurableEnvironment environment,
            Runnable onStart,
            ShutdownWait shutdown) {
        this.shutdown = shutdown;
        this.onStart = onStart;
        this.awa = awa;
        this.beans = beans;
        this.environment = environment;
    }

    /** Rejects methods that no proxy can intercept, before Spring's scheduler calls them on every instance. */
    @Override
    public void afterSingletonsInstantiated() {
        TaskMethod.findAll(beans, LeaderOnly.class);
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

    /** Returns the tasks, also while they finish. */
    Optional<ActiveTasks> latest() {
        return latest;
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationReadyEvent event) {
        // The events of child contexts arrive here, too. They count only in a context that Spring Boot has not started,
        // which has none of its own.
        if (!event.getApplicationContext().getBeanFactory().equals(beans)
                && beans.containsSingleton("springApplicationArguments")) {
            return;
        }
        ready = true;
        waitEnded.countDown();
        activateIfReady();
    }

    @Override
    public synchronized void start() {
        running = true;
        onStart.run();
        activateIfReady();
        if (!ready) {
            var ended = new CountDownLatch(1);
            waitEnded = ended;
            var thread = new Thread(() -> warnUnless(ended), "awa-ready-wait");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void warnUnless(CountDownLatch ended) {
        try {
            if (!ended.await(READY_WARNING.toSeconds(), TimeUnit.SECONDS)) {
                TaskWarnings.notReady(beans, READY_WARNING);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
        waitEnded.countDown();
        active().ifPresent(tasks -> {
            shutdown.expect(tasks.stop());
            shutdown.handOverAfter(tasks.leaderCallsEnded());
        });
    }
}
