package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.StartException;
import io.arewealive.ask.Answer;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.health.HealthResult;
import io.arewealive.part.Registration;
import io.arewealive.shedlock.AwaLockProvider;
import io.arewealive.status.LocalState;
import io.arewealive.status.Section;
import io.arewealive.testkit.Ports;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.availability.ReadinessStateHealthIndicator;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/** With a database, the node starts after the application, unless a bean needs it earlier. */
@ExtendWith(OutputCaptureExtension.class)
class DeferredStartIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Schedule OFTEN = Schedule.every(Duration.ofSeconds(1));
    private static final String NAME = "deferred";

    @AutoClose
    private final Applications applications = new Applications();

    private final int port = Ports.free();

    /** Starts an application that calls the action after all its beans have been created. */
    private ConfigurableApplicationContext start(
            Consumer<ConfigurableApplicationContext> duringStartup, Class<?>... beans) {
        return applications.start(
                afterBeans(duringStartup),
                Stream.concat(Stream.of(AutoConfigurationIT.Database.class), Stream.of(beans))
                        .toList(),
                "awa.node.name=" + NAME,
                "awa.node.port=" + port,
                "logging.level.root=error");
    }

    private static ApplicationContextInitializer<ConfigurableApplicationContext> afterBeans(
            Consumer<ConfigurableApplicationContext> action) {
        return context -> ((GenericApplicationContext) context)
                .registerBean(SmartInitializingSingleton.class, () -> () -> action.accept(context));
    }

    private static List<String> nodeThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-") && name.endsWith(NAME))
                .toList();
    }

    /** The thread waits in this state until something wants the node. */
    private static void assertNotStarted() {
        awaiting()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .anyMatch(thread -> thread.getName().equals("awa-start-" + NAME)
                                && thread.getState() == Thread.State.TIMED_WAITING));
        assertFalse(nodeThreads().contains("awa-loop-" + NAME), nodeThreads()::toString);
    }

    @Test
    void registrationsDoNotStartTheNodeAndTakeEffectLater() {
        Set<String> called = ConcurrentHashMap.newKeySet();

        Awa awa = start(context -> {
                    Awa early = context.getBean(Awa.class);
                    early.schedule("report", OFTEN, due -> called.add("job"));
                    early.leadership("import").whileLeader(token -> called.add("task"));
                    early.addListener(event -> called.add("listener"));
                    early.addPeerListener(event -> called.add("peer listener"));
                    early.requests().handle("ping", (from, request) -> request);
                    early.healthCheck("queue", () -> HealthResult.UP);
                    early.setTag("role", "worker");
                    context.getBean(MeterBinder.class).bindTo(new SimpleMeterRegistry());
                    assertNotStarted();
                })
                .getBean(Awa.class);

        awaiting().until(() -> called.equals(Set.of("job", "task", "listener", "peer listener")));
        awaiting().until(() -> awa.peers("role").size() == 1);
        awaiting().until(() -> awa.status().sections().of(Section.HEALTH_CHECKS).size() == 1);
        awaiting()
                .until(() -> awa.requests().send("ping", new byte[1], TIMEOUT).stream()
                        .anyMatch(Answer.Given.class::isInstance));
    }

    @Test
    void closedRegistrationsNeverTakeEffect() {
        Set<String> called = ConcurrentHashMap.newKeySet();
        var runs = new AtomicInteger();

        start(context -> {
            Awa early = context.getBean(Awa.class);
            early.schedule("closed", OFTEN, due -> called.add("closed job")).close();
            Registration replaced = early.schedule("report", OFTEN, due -> called.add("replaced job"));
            early.schedule("report", OFTEN, due -> runs.incrementAndGet());
            replaced.close();
            try (Leadership leadership = early.leadership("import")) {
                leadership.whileLeader(token -> called.add("closed task"));
            }
            assertNotStarted();
        });

        awaiting().until(() -> runs.get() > 1);
        assertEquals(Set.of(), called);
    }

    @Test
    void invalidRegistrationsFailAtOnce() {
        start(context -> {
            Awa early = context.getBean(Awa.class);
            early.healthCheck("queue", () -> HealthResult.UP);
            assertThrows(IllegalArgumentException.class, () -> early.healthCheck("queue", () -> HealthResult.UP));
            assertThrows(IllegalArgumentException.class, () -> early.schedule("a b", OFTEN, due -> {}));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> early.schedule("never", Schedule.cron("0 0 31 2 *", ZoneOffset.UTC), due -> {}));
            assertThrows(IllegalArgumentException.class, () -> early.leadership("a b"));
            assertThrows(IllegalArgumentException.class, () -> early.requests().handle("", (from, request) -> request));
            assertNotStarted();
        });
    }

    @Test
    void leadershipKeepsItsIdentityAndItsCallersClassLoader() throws Exception {
        var loader = new ClassLoader(getClass().getClassLoader()) {};
        var declared = new AtomicReference<Leadership>();
        var seen = new AtomicReference<ClassLoader>();

        Awa awa = start(context -> {
                    Thread thread = Thread.currentThread();
                    ClassLoader before = thread.getContextClassLoader();
                    thread.setContextClassLoader(loader);
                    Leadership leadership = context.getBean(Awa.class).leadership("import");
                    leadership.whileLeader(
                            token -> seen.set(Thread.currentThread().getContextClassLoader()));
                    declared.set(leadership);
                    thread.setContextClassLoader(before);
                })
                .getBean(Awa.class);

        assertTrue(awa.leadership("import").awaitLeadership(TIMEOUT));
        assertSame(declared.get(), awa.leadership("import"));
        awaiting().until(() -> loader.equals(seen.get()));
        awa.leadership("import").close();
        assertNotEquals(declared.get(), awa.leadership("import"));
    }

    @Test
    void shedLockCallDuringStartupGetsItsLock() {
        var isLocked = new AtomicBoolean();

        start(context -> {
            var provider = AwaLockProvider.strict(context.getBean(Awa.class).failover());
            assertNotStarted();
            isLocked.set(provider.lock(new LockConfiguration(Instant.now(), "migration", TIMEOUT, Duration.ZERO))
                    .isPresent());
        });

        assertTrue(isLocked.get());
    }

    @Test
    void beanThatPollsTheStatusSeesTheQuorum() {
        start(context -> {
            Awa early = context.getBean(Awa.class);
            assertNotStarted();
            awaiting().until(() -> early.status().quorum());
        });
    }

    static class WaitingRunner {
        @Bean
        ApplicationRunner runner(Awa awa) {
            var hasRun = new CountDownLatch(1);
            awa.schedule("report", OFTEN, due -> hasRun.countDown());
            return arguments -> assertTrue(hasRun.await(8, TimeUnit.SECONDS), "no job has run while the runner blocks");
        }
    }

    @Test
    void nodeStartsWhileARunnerBlocks() {
        assertTrue(start(context -> {}, WaitingRunner.class).isRunning());
    }

    @Test
    void failedStartupLeavesNoThreadAndNoWork() {
        var awa = new AtomicReference<Awa>();

        assertThrows(
                ArithmeticException.class,
                () -> start(context -> {
                    awa.set(context.getBean(Awa.class));
                    assertNotStarted();
                    throw new ArithmeticException();
                }));

        Awa closed = Objects.requireNonNull(awa.get());
        awaiting().until(DeferredStartIT::nodeThreads, List::isEmpty);
        assertEquals(LocalState.Phase.STOPPING, closed.localState().phase());
        assertThrows(IllegalStateException.class, () -> closed.schedule("report", OFTEN, due -> {}));
        assertThrows(IllegalStateException.class, () -> closed.tryLock("report", TIMEOUT));
    }

    @Test
    void shutdownWhileTheNodeStartsLeavesNoThreadAndFreesThePort() throws IOException {
        start(context -> context.getBean(Awa.class).schedule("report", OFTEN, due -> {}))
                .close();

        occupyPort().close();
        awaiting().until(DeferredStartIT::nodeThreads, List::isEmpty);
    }

    @Test
    void portInUseStopsTheStartup() throws IOException {
        try (ServerSocket other = occupyPort()) {
            var failure = assertThrows(RuntimeException.class, () -> start(context -> {}));

            assertTrue(
                    String.valueOf(failure.getMessage()).contains(other.getLocalPort() + " is already in use"),
                    failure::toString);
        }
    }

    @Test
    void wrongKeystoreStopsTheStartup(@TempDir Path directory) throws IOException {
        Path keystore = Files.writeString(directory.resolve("cluster.p12"), "not a keystore");

        var failure = assertThrows(
                RuntimeException.class,
                () -> applications.start(
                        List.of(AutoConfigurationIT.Database.class),
                        "awa.security.keystore=" + keystore,
                        "awa.security.keystore-password=secret"));

        assertTrue(String.valueOf(failure.getMessage()).contains("awa.security.keystore"), failure::toString);
    }

    static class ReadOnlyDatabase {
        @Bean
        HikariDataSource dataSource() {
            var pool = new HikariDataSource();
            pool.setDataSource(new AutoConfigurationIT.Database().dataSource());
            pool.setReadOnly(true);
            return pool;
        }
    }

    @Test
    void readOnlyDataSourceStopsTheStartup() {
        var failure = assertThrows(RuntimeException.class, () -> applications.start(List.of(ReadOnlyDatabase.class)));

        assertTrue(String.valueOf(failure.getMessage()).contains("the DataSource is read-only"), failure::toString);
    }

    @Test
    void nodeThatFailsLaterIsDownAndLogsWhy(CapturedOutput output) throws IOException {
        var other = new AtomicReference<ServerSocket>();

        var context = start(starting -> other.set(occupyPort()));

        try (ServerSocket socket = Objects.requireNonNull(other.get())) {
            HealthIndicator indicator = context.getBean("awaHealthIndicator", HealthIndicator.class);
            awaiting().until(() -> indicator.health().getStatus().equals(Status.DOWN));
            String cause = socket.getLocalPort() + " is already in use";
            assertTrue(indicator.health().toString().contains(cause), indicator.health()::toString);
            assertTrue(
                    output.getAll().contains("cannot start") && output.getAll().contains(cause), output::getAll);
            Awa awa = context.getBean(Awa.class);
            assertFalse(awa.localState().isAlive());
            assertEquals(
                    StartException.Reason.PORT_IN_USE,
                    assertThrows(StartException.class, () -> awa.tryLock("report", TIMEOUT))
                            .reason());
        }
    }

    @Test
    void nodeThatFailsLaterFailsTheReadinessProbe() throws IOException {
        var other = new AtomicReference<ServerSocket>();

        var context =
                start(starting -> other.set(occupyPort()), ApplicationAvailabilityBean.class, ReadinessIT.Probes.class);

        try (ServerSocket socket = Objects.requireNonNull(other.get())) {
            awaiting().until(() -> !context.getBean(Awa.class).localState().isAlive());
            assertEquals(Status.OUT_OF_SERVICE, readiness(context), socket::toString);
        }
    }

    @Test
    void nodeThatIsStillStartingDoesNotFailTheReadinessProbe() {
        start(
                context -> {
                    AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(Status.UP, readiness(context));
                },
                ApplicationAvailabilityBean.class,
                ReadinessIT.Probes.class);
    }

    private static Status readiness(ConfigurableApplicationContext context) {
        return context.getBean(ReadinessStateHealthIndicator.class).health().getStatus();
    }

    @Test
    void withoutADatabaseTheNodeStartsWithItsBean() {
        applications.start(
                afterBeans(context -> assertTrue(nodeThreads().contains("awa-loop-" + NAME), nodeThreads()::toString)),
                List.of(),
                "awa.first=true",
                "awa.node.name=" + NAME);
    }

    private ServerSocket occupyPort() {
        try {
            return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
