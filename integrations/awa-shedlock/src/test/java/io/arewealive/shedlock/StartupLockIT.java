package io.arewealive.shedlock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.spi.ApplicationLifecycle;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An instance asks for a lock before its cluster has formed. */
class StartupLockIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration AT_MOST = Duration.ofMinutes(10);

    /** Longer than {@code tryLock} waits by itself. */
    private static final Duration FORMATION_TIME = Duration.ofSeconds(7);

    private final int firstPort = Ports.free();

    @AutoClose
    private final Awa starting =
            node("web-2", Ports.free()).join("127.0.0.1:" + firstPort).start();

    private static AwaBuilder node(String name, int port) {
        return Awa.builder().cluster("locks").name(name).port(port).inMemory();
    }

    private static Optional<SimpleLock> lock(LockProvider provider, String name) {
        return provider.lock(new LockConfiguration(Instant.now(), name, AT_MOST, FORMATION_TIME));
    }

    @Test
    void waitsForTheClusterWithoutShorteningTheLock() throws Exception {
        LockProvider strict = AwaLockProvider.strict(starting.failover());
        var ofDefault = CompletableFuture.supplyAsync(
                () -> lock(new AwaLockProvider(starting.failover()), "default"), task -> new Thread(task).start());
        var ofStrict = CompletableFuture.supplyAsync(() -> lock(strict, "strict"), task -> new Thread(task).start());
        await().during(FORMATION_TIME).atMost(TIMEOUT).until(() -> !ofDefault.isDone() && !ofStrict.isDone());

        try (Awa first = node("web-1", firstPort).first().start()) {
            List<SimpleLock> locks = List.of(
                    ofDefault.get(1, TimeUnit.MINUTES).orElseThrow(),
                    ofStrict.get(1, TimeUnit.MINUTES).orElseThrow());

            await().atMost(TIMEOUT)
                    .until(() -> first.keyValue().leases().stream()
                                    .filter(lease -> AT_MOST.minus(lease.timeToLive())
                                                    .abs()
                                                    .compareTo(FORMATION_TIME)
                                            < 0)
                                    .count()
                            == 2);
            locks.forEach(SimpleLock::unlock);
            assertEquals(Optional.empty(), lock(strict, "default"), "lockAtLeastFor has not passed");
            assertEquals(Optional.empty(), lock(strict, "strict"), "lockAtLeastFor has not passed");
        }
    }

    /** Asks for a lock on another thread, and returns when that thread waits. */
    private static CompletableFuture<Optional<SimpleLock>> lockInBackground(LockProvider provider, String name) {
        var call = new CompletableFuture<Optional<SimpleLock>>();
        var thread = new Thread(() -> call.completeAsync(
                () -> provider.lock(new LockConfiguration(Instant.now(), name, AT_MOST, Duration.ZERO)),
                Runnable::run));
        thread.start();
        await().atMost(TIMEOUT).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return call;
    }

    @Test
    void skipsATaskThatAnotherInstanceHasRunDuringTheWait() throws Exception {
        var ofDefault = lockInBackground(new AwaLockProvider(starting.failover()), "report");
        var ofStrict = lockInBackground(AwaLockProvider.strict(starting.failover()), "report");
        var ofFreeLock = lockInBackground(AwaLockProvider.strict(starting.failover()), "report-2");

        int activePort = Ports.free();
        try (Awa active = node("web-1", activePort).first().start()) {
            assertTrue(active.awaitJoined(TIMEOUT));
            active.failover().tryLock("report", AT_MOST).orElseThrow().close();
            await().atMost(TIMEOUT).until(() -> active.keyValue().leases().isEmpty());

            // The waiting node reaches the cluster only through this one.
            try (Awa contact =
                    node("web-3", firstPort).join("127.0.0.1:" + activePort).start()) {
                assertTrue(contact.awaitJoined(TIMEOUT));
                assertEquals(Optional.empty(), ofDefault.get(1, TimeUnit.MINUTES));
                assertEquals(Optional.empty(), ofStrict.get(1, TimeUnit.MINUTES));
                assertTrue(ofFreeLock.get(1, TimeUnit.MINUTES).isPresent());
                assertTrue(lock(AwaLockProvider.strict(starting.failover()), "report")
                        .isPresent());
            }
        }
    }

    @Test
    void shutdownEndsTheWait() throws Exception {
        var call = lockInBackground(new AwaLockProvider(starting.failover()), "report");

        CompletableFuture.runAsync(
                        ((ApplicationLifecycle) starting.failover())::callerShutsDown, task -> new Thread(task).start())
                .join();

        assertEquals(Optional.empty(), call.get(20, TimeUnit.SECONDS));
    }

    @Test
    @Tag("long")
    void clusterThatDoesNotFormCausesAnExceptionOrAProblem() throws InterruptedException {
        String message = assertThrows(
                        LockException.class, () -> lock(AwaLockProvider.strict(starting.failover()), "migration"))
                .getMessage();
        assertTrue(message.contains("migration") && message.contains("not joined"), message);
        assertFalse(reportsSkippedLock());

        var provider = new AwaLockProvider(starting.failover());
        assertEquals(Optional.empty(), lock(provider, "migration"));
        await().atMost(TIMEOUT).until(this::reportsSkippedLock);

        try (Awa first = node("web-1", firstPort).first().start()) {
            assertTrue(first.awaitJoined(TIMEOUT) && starting.awaitJoined(TIMEOUT));
            assertTrue(reportsSkippedLock());

            await().atMost(TIMEOUT).until(() -> lock(provider, "migration").isPresent());
            await().atMost(TIMEOUT).until(() -> !reportsSkippedLock());
        }
    }

    private boolean reportsSkippedLock() {
        return starting.status().problems().stream().anyMatch(problem -> problem.code() == ProblemCode.LOCK_SKIPPED);
    }
}
