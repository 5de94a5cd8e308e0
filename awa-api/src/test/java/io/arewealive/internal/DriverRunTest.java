package io.arewealive.internal;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Takeover;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("C6")
class DriverRunTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    private final List<Duration> resignations = Collections.synchronizedList(new ArrayList<>());
    private final AtomicReference<String> injectedFault = new AtomicReference<>("");
    private volatile boolean isNotification;
    private final DriverRun run = new DriverRun(
            "proxy", "master", "n1", new Recorder(), DriverRunTest::newDaemonThread, () -> NOON, resignations::add);

    private final class Recorder implements Driver {
        @Override
        public void start(Takeover takeover) throws Exception {
            calls.add(
                    "start " + takeover.token() + " after " + takeover.before().orElse(""));
            simulate("start");
        }

        @Override
        public void stop(Takeover takeover) throws Exception {
            calls.add("stop " + takeover.token());
            simulate("stop");
        }

        private void simulate(String operation) throws Exception {
            if (injectedFault.get().equals(operation)) {
                throw new IllegalStateException(operation + " failed");
            }
            synchronized (injectedFault) {
                while (injectedFault.get().equals("slow " + operation)) {
                    injectedFault.wait();
                }
            }
        }

        @Override
        public boolean isNotification() {
            return isNotification;
        }

        @Override
        public Duration timeout() {
            return Duration.ofSeconds(20);
        }
    }

    /** Makes an operation fail ({@code "start"}) or block ({@code "slow start"}) from now on; an empty text ends both. */
    private void injectFault(String fault) {
        synchronized (injectedFault) {
            injectedFault.set(fault);
            injectedFault.notifyAll();
        }
    }

    @AfterEach
    void close() {
        injectFault("");
        run.close();
    }

    @Test
    void callsDriverForInitialStateAndEachChange() throws Exception {
        setTakeover(0);
        awaitCalls("stop 0");
        setTakeover(7);
        awaitCalls("stop 0", "start 7 after n2");
        setTakeover(7);
        setTakeover(0);
        awaitCalls("stop 0", "start 7 after n2", "stop 7");
        assertEquals(DriverState.STOPPED, run.status().state());
    }

    @Test
    void failedStartStaysAProblemUntilOneSucceeds() throws Exception {
        injectFault("start");
        setTakeover(7);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> run.status().problem().isPresent());
        setTakeover(0);
        injectFault("slow start");

        setTakeover(8);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> calls.contains("start 8 after n2"));
        assertEquals(Optional.of(true), run.status().problem().map(text -> text.contains("start failed")));

        injectFault("");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> run.status().state() == DriverState.STARTED);
        assertEquals(Optional.empty(), run.status().problem());
    }

    @Test
    void interruptsStartWhenLeadershipIsLost() throws Exception {
        injectFault("slow start");
        setTakeover(7);
        awaitCalls("start 7 after n2");

        setTakeover(0);

        assertEquals(
                List.of("start 7 after n2", "stop 7"), calls, "the driver is stopped after its start was interrupted");
    }

    @Test
    @Tag("slow")
    @Tag("C10")
    void resignsAfterRepeatedStartFailures() throws Exception {
        injectFault("start");
        setTakeover(7);

        await().atMost(Duration.ofMinutes(1)).until(() -> !resignations.isEmpty());

        assertEquals(Collections.nCopies(3, "start 7 after n2"), calls);
        assertEquals(Optional.of("start failed"), run.status().problem());
        assertTrue(resignations.get(0).toMillis() >= 500);
    }

    @Test
    @Tag("slow")
    void failingReporterNeitherResignsNorDelaysStop() throws Exception {
        assertEquals(Duration.ofSeconds(22), run.closeTimeout());
        isNotification = true;
        assertEquals(Duration.ofSeconds(4), run.closeTimeout());
        injectFault("start");
        setTakeover(7);
        await().atMost(Duration.ofMinutes(1)).until(() -> calls.size() == 3);
        injectFault("slow stop");

        setTakeover(0);

        awaitCalls("start 7 after n2", "start 7 after n2", "start 7 after n2", "stop 7");
        assertEquals(List.of(), resignations);
        assertEquals(DriverState.STOPPING, run.status().state());
    }

    @Test
    @Tag("slow")
    void retriesStopUntilItSucceeds() throws Exception {
        injectFault("stop");
        setTakeover(7);
        setTakeover(0);
        await().atMost(Duration.ofMinutes(1)).until(() -> calls.size() >= 2);
        assertEquals(Optional.of("stop failed"), run.status().problem());

        injectFault("");

        await().atMost(Duration.ofMinutes(1)).until(() -> run.status().state() == DriverState.STOPPED);
        assertEquals(Optional.empty(), run.status().problem());
    }

    @Test
    void stopsAfterAnInterruptedStartOfANodeThatWasStoppedBefore() throws Exception {
        setTakeover(0);
        await().atMost(Duration.ofMinutes(1)).until(() -> run.status().state() == DriverState.STOPPED);
        injectFault("slow start");
        setTakeover(7);
        awaitCalls("stop 0", "start 7 after n2");

        run.close();

        assertEquals(List.of("stop 0", "start 7 after n2", "stop 7"), calls);
    }

    @Test
    void handoverWaitsForTheStopDuringClose() throws Exception {
        setTakeover(7);
        awaitCalls("start 7 after n2");
        injectFault("slow stop");
        newDaemonThread(run::close).start();
        awaitCalls("start 7 after n2", "stop 7");

        Thread.currentThread().interrupt();
        try {
            assertThrows(InterruptedException.class, run::awaitStop);
        } finally {
            Thread.interrupted();
        }
    }

    private void awaitCalls(String... expected) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertEquals(List.of(expected), calls));
    }

    /** Reports the node's leadership with this fencing token; 0 reports that the node does not lead, and waits until the driver has stopped. */
    private void setTakeover(long token) throws InterruptedException {
        run.tell(Optional.of(new Takeover("master", "n1", token, NOON, Optional.of("n2"), List.of("n2 is not online")))
                .filter(takeover -> takeover.token() > 0));
        if (token == 0) {
            run.awaitStop();
        }
    }

    private static Thread newDaemonThread(Runnable work) {
        var thread = new Thread(work);
        thread.setDaemon(true);
        return thread;
    }
}
