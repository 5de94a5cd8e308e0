package io.arewealive.shedlock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvWrite;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs ShedLock's integration tests for lock providers. */
class AwaLockProviderIT extends AbstractLockProviderIntegrationTest {

    private static final Duration MIN_LOCK_TIME = Duration.ofSeconds(1);

    private static final int PORT = Ports.free();

    private static Awa awa;

    @BeforeAll
    static void start() throws InterruptedException {
        awa = Awa.builder()
                .cluster("locks")
                .name("web-1")
                .port(PORT)
                .set("awa.data", "memory")
                .first()
                .start();
        assertTrue(awa.awaitJoined(Duration.ofMinutes(1)));
    }

    @AfterAll
    static void stop() {
        awa.close();
    }

    @Override
    protected LockProvider getLockProvider() {
        return new AwaLockProvider(awa.failover());
    }

    @Override
    protected void assertLocked(String name) {
        assertFalse(isFree(name));
    }

    @Override
    protected void assertUnlocked(String name) {
        assertTrue(isFree(name));
    }

    @Override
    public void shouldTimeout() throws InterruptedException {
        doTestTimeout(MIN_LOCK_TIME);
    }

    @Test
    void extendsLockUntilItIsUnlocked() {
        Duration extension = Duration.ofHours(7);
        var configuration = new LockConfiguration(Instant.now(), "extended", Duration.ofMinutes(5), Duration.ZERO);

        SimpleLock extended = getLockProvider()
                .lock(configuration)
                .orElseThrow()
                .extend(extension, Duration.ZERO)
                .orElseThrow();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> awa.keyValue().leases().stream()
                        .anyMatch(lease -> lease.timeToLive().equals(extension)));
        assertLocked("extended");
        extended.unlock();
        assertUnlocked("extended");
    }

    @Test
    void lockOfMoreThanADayIsNeverShortened() {
        Duration century = KvWrite.MAX_LONG_LEASE;
        var configuration = new LockConfiguration(Instant.now(), "monthly", Duration.ofDays(27), Duration.ZERO);

        SimpleLock extended = getLockProvider()
                .lock(configuration)
                .orElseThrow()
                .extend(century, Duration.ofDays(20))
                .orElseThrow();
        awaitLeaseOf(century);
        assertLocked("monthly");
        extended.unlock();

        awaitLeaseOf(Duration.ofDays(20));
        assertLocked("monthly");
    }

    private static void awaitLeaseOf(Duration time) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> awa.keyValue().leases().stream()
                        .anyMatch(lease -> lease.timeToLive().minus(time).abs().toMinutes() < 2));
    }

    @Test
    void keepsApartNamesThatAreNotValidInAwa() {
        List<String> names = List.of(
                "Reports:nightly export",
                "Reports:nightly/export",
                "Reports_nightly_export",
                "-a",
                "..",
                "報告",
                "帳票",
                "x".repeat(64) + "1",
                "x".repeat(64) + "2");

        List<SimpleLock> locks =
                names.stream().flatMap(name -> tryLock(name).stream()).toList();

        assertEquals(names.size(), locks.size());
        names.forEach(name -> assertEquals(Optional.empty(), tryLock(name), name));
        locks.forEach(SimpleLock::unlock);
    }

    /** Instances of different releases must agree on the name. */
    @Test
    void derivesFixedNameFromInvalidOne() {
        SimpleLock lock = tryLock("Reports:nightly export").orElseThrow();

        assertLocked("Reports_nightly_export.3901fe77-ce1c-325f-a4af-365ba32092ba");
        lock.unlock();
    }

    @Test
    void countsTimeOfLockFromCreationOfItsConfiguration() {
        var configuration = new LockConfiguration(
                Instant.now().minus(Duration.ofHours(1)),
                "late",
                Duration.ofHours(1).plusSeconds(1),
                Duration.ZERO);

        assertTrue(getLockProvider().lock(configuration).isPresent());

        await().atMost(Duration.ofMinutes(1)).until(() -> isFree("late"));
    }

    private Optional<SimpleLock> tryLock(String name) {
        return getLockProvider().lock(new LockConfiguration(Instant.now(), name, Duration.ofMinutes(5), Duration.ZERO));
    }

    private static boolean isFree(String name) {
        Optional<ClusterLock> lock = awa.failover().tryLock(name, MIN_LOCK_TIME);
        lock.ifPresent(ClusterLock::close);
        return lock.isPresent();
    }

    @Test
    void releasesLockIfItsNodeStopsJustBeforeTheMinimumTimeEnds() throws InterruptedException {
        Instant atLeastUntil;
        try (Awa other = Awa.builder()
                .cluster("locks")
                .name("web-2")
                .port(Ports.free())
                .set("awa.data", "memory")
                .join("127.0.0.1:" + PORT)
                .start()) {
            assertTrue(other.awaitJoined(Duration.ofMinutes(1)));
            ClusterLock lock = other.failover()
                    .awaitLock("stopping", Duration.ofHours(1), Duration.ofMinutes(1))
                    .acquired()
                    .orElseThrow();
            var configuration =
                    new LockConfiguration(Instant.now(), "stopping", Duration.ofHours(1), Duration.ofMillis(990));
            atLeastUntil = configuration.getLockAtLeastUntil();

            new AwaLock(lock, configuration).unlock();
        }

        await().atMost(Duration.ofSeconds(20)).until(() -> isFree("stopping"));
        assertTrue(Instant.now().isAfter(atLeastUntil));
    }
}
