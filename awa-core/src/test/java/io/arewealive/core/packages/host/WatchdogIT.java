package io.arewealive.core.packages.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.agents.WatchdogDevice;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.testkit.Processes;
import io.arewealive.testkit.StandInWatchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The watchdog and a real stop supervisor, with a stand-in for the device. */
@EnabledOnOs(OS.LINUX)
class WatchdogIT {
    private static final long RUN = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    private Path home;

    private final Threads threads = new Threads("n1", System::nanoTime);
    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());
    private StandInWatchdog device;
    private StopSupervisor supervisor;
    private Watchdog watchdog;

    @BeforeEach
    void open() throws IOException {
        device = new StandInWatchdog(home.resolve("device"), TIMEOUT, "");
        supervisor = new StopSupervisor(threads, home, UUID.randomUUID().toString());
        watchdog = watchdog("device");
    }

    @AfterEach
    void close() {
        supervisor.close();
        watchdog.close();
        device.close();
        programs.close();
        threads.close();
    }

    @Test
    void lastStopDisarmsItEvenAfterItsShellWasKilled() throws Exception {
        arm("true", () -> LONG);
        ProcessHandle.current()
                .children()
                .filter(this::isFeeder)
                .findFirst()
                .orElseThrow()
                .destroyForcibly();
        await().during(TIMEOUT.plusSeconds(1)).atMost(LONG).until(device::isArmed);

        assertEquals(0, supervisor.stop(RUN, LONG));
        watchdog.release(RUN);

        assertEnd(false);
    }

    /** The other package has systemd units and no watchdog, so its stop supervisor has a deadline for killing them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void killDeadlineOfAnotherPackageDoesNotResetTheHost(boolean otherStartsFirst) throws Exception {
        long other = RUN + 1;
        if (!otherStartsFirst) {
            arm("true", () -> LONG);
        }
        supervisor.register(other, LONG, "secret", "true");
        supervisor.registerKill(other, "true");
        if (otherStartsFirst) {
            arm("true", () -> LONG);
            supervisor.setKillDeadline(other, Optional::empty);
        }
        await().during(TIMEOUT.plusSeconds(1)).atMost(Duration.ofMinutes(1)).until(device::isArmed);

        assertEquals(0, supervisor.stop(RUN, LONG));
        watchdog.release(RUN);

        assertEnd(false);
    }

    @Test
    void slowStopAfterTheEndOfTheServerSparesTheHost() throws Exception {
        arm("sleep " + (TIMEOUT.toSeconds() + 1), () -> LONG);

        watchdog.close();
        supervisor.abandon();

        assertEnd(false);
    }

    @Test
    void failedStopResetsTheHostDespiteItsLease() throws Exception {
        arm("false", () -> LONG);

        assertEquals(1, supervisor.stop(RUN, LONG));

        assertEnd(true);
    }

    @Test
    void lateStopResetsTheHost() throws Exception {
        var allowed = new AtomicReference<>(TIMEOUT);
        arm("true", allowed::get);

        allowed.set(Duration.ZERO);

        assertEnd(true);
    }

    @Test
    void nextServerDoesNotPreventTheResetAfterTheLossOfServerAndSupervisor() throws Exception {
        arm("true", () -> LONG);

        assertTrue(Processes.signal(Long.parseLong(Files.readString(home.resolve(StopSupervisor.PID))), "KILL"));
        watchdog.close();

        assertTrue(watchdog("device").refusal().orElseThrow().contains("about to reset this host"));
        assertEnd(true);
    }

    @ParameterizedTest
    @CsvSource({"missing, it is missing", "pid, it is not a watchdog", "/dev/null, it is not a watchdog"})
    void refusesWhatWouldResetNothing(String file, String cause) throws Exception {
        String refusal = watchdog(file).refusal().orElseThrow();

        assertTrue(refusal.contains(cause), refusal);
    }

    @Test
    void failedStopResetsTheHostAlthoughItsExitCodeCannotBeStored() throws Exception {
        arm("ln -sf /dev/null " + supervisor.mark(RUN, "code") + "; false", () -> LONG);

        assertEquals(1, supervisor.stop(RUN, LONG));

        assertEnd(true);
    }

    private Watchdog watchdog(String file) {
        return new Watchdog(threads, programs.exec(), new WatchdogDevice(home.resolve(file), TIMEOUT), home);
    }

    private boolean isFeeder(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains("awa-watchdog of n1")
                && Files.exists(Path.of("/proc/" + process.pid() + "/fd/9"));
    }

    private void arm(String stop, Supplier<Duration> allowed) throws Exception {
        supervisor.register(RUN, LONG, "secret", stop);
        watchdog.arm(RUN, allowed);
        await().atMost(Duration.ofMinutes(1)).until(device::isArmed);
    }

    private void assertEnd(boolean isReset) {
        await().atMost(Duration.ofMinutes(1)).until(() -> !device.isArmed());
        assertEquals(isReset, device.hasReset());
    }
}
