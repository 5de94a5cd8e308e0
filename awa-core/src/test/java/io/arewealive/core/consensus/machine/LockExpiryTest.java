package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks end on time while the clocks agree, and never early. Node 1 is the first Raft leader. */
class LockExpiryTest {

    private static final String KEY = "awa/lock/report:42";
    private static final Duration TIME = Duration.ofSeconds(60);
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    private final LocalCluster cluster = new LocalCluster(5);
    private long requestedNanos;

    @BeforeEach
    void start() {
        cluster.clockMillis = 10 * HOUR_MILLIS;
        cluster.snapshots = NodeSetup.Snapshots.every(50);
        for (int number = 1; number <= 3; number++) {
            cluster.start(number, number == 1);
            cluster.settle(SETTLING, IntStream.rangeClosed(1, number).toArray());
        }
        cluster.run(Duration.ofSeconds(12));
    }

    @Test
    void lockThatIsReleasedAtOnceStoresNoEnd() {
        var write = new KvWrite.All(
                List.of(new KvWrite.Grant(TIME), new KvWrite.Set(KEY, KvValue.of("n2"), KvWrite.NEW_LEASE)));
        var locked = cluster.client.writeAndWait(1, write).orElseThrow();

        var released = cluster.client
                .writeAndWait(1, new KvWrite.Revoke(locked.lease()))
                .orElseThrow();

        assertEquals(locked.number() + 1, released.number());
    }

    @Test
    @Tag("slow")
    void longLockEndsToTheSecond() {
        Duration time = Duration.ofMinutes(10);
        lock(time);

        assertEndsBetween(time, time.plusSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    @Tag("slow")
    void restartsDoNotProlongLockInLogOrSnapshot(int laterWrites) {
        lock(TIME);
        for (int i = 0; i < laterWrites; i++) {
            cluster.client.writeAndWait(1, new KvWrite.Set("key", KvValue.of("value"), 0));
        }

        for (int restart = 0; restart < 9; restart++) {
            cluster.stop(1 + restart % 3);
            cluster.boot(cluster.host(1 + restart % 3));
            cluster.run(Duration.ofSeconds(4));
        }

        assertEndsBetween(TIME, TIME.plusSeconds(1));
    }

    @Test
    void downtimeOfAllNodesCounts() {
        lock(TIME);
        restartAll();

        assertEndsBetween(TIME, TIME.plusSeconds(1));
    }

    @Test
    @Tag("slow")
    void renewedLockCountsFromItsRenewal() {
        long lease = lock(TIME);
        cluster.run(Duration.ofSeconds(20));
        requestedNanos = cluster.nanos();
        cluster.client.writeAndWait(2, new KvWrite.Renew(lease)).orElseThrow();
        restartAll();

        assertEndsBetween(TIME, TIME.plusSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void oneCorrectClockPreventsEarlyEnd(int correct) {
        lock(TIME);
        cluster.clockMillis += HOUR_MILLIS;
        cluster.host(correct).clockMillis = -HOUR_MILLIS;
        restartAll();

        assertEndsBetween(TIME, TIME.multipliedBy(2));
    }

    @Test
    void clockThatWasBehindAtTheGrantDoesNotShortenLock() {
        cluster.host(1).clockMillis = -HOUR_MILLIS;
        lock(TIME);
        cluster.host(1).clockMillis = 0;
        restartAll();

        assertEndsBetween(TIME, TIME.plusSeconds(1));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"1,false", "-1,false", "1,true", "-1,true"})
    void jumpOfAllClocksNeitherShortensLockNorKeepsItForEver(int hours, boolean isAfterRestart) {
        lock(TIME);
        if (isAfterRestart) {
            restartAll();
        }
        cluster.clockMillis += hours * HOUR_MILLIS;

        assertEndsBetween(TIME, isAfterRestart ? TIME.multipliedBy(2) : TIME.plusSeconds(1));
    }

    private long lock(Duration time) {
        requestedNanos = cluster.nanos();
        var write = new KvWrite.All(
                List.of(new KvWrite.Grant(time), new KvWrite.Set(KEY, KvValue.of("n2"), KvWrite.NEW_LEASE)));
        long lease = cluster.client.writeAndWait(2, write).orElseThrow().lease();
        cluster.run(Duration.ofMillis(100));
        return lease;
    }

    private void restartAll() {
        cluster.run(Duration.ofMillis(100));
        IntStream.rangeClosed(1, 3).forEach(cluster::kill);
        cluster.run(Duration.ofSeconds(20));
        cluster.hosts.values().forEach(cluster::boot);
        cluster.settle(SETTLING, 1, 2, 3);
    }

    private void assertEndsBetween(Duration earliest, Duration latest) {
        cluster.runUntil(
                latest.multipliedBy(2),
                "the end of the lock",
                () -> cluster.host(2).snapshot().keys().view().find(KEY).isEmpty());
        Duration lasted = Duration.ofNanos(cluster.nanos() - requestedNanos);
        assertTrue(lasted.compareTo(earliest) >= 0 && lasted.compareTo(latest) <= 0, lasted::toString);
    }
}
