package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When node 1 of two uses the long lease. */
class LeaseChoiceTest {
    private static final Optional<Duration> LONG = Optional.of(Duration.ofSeconds(10));
    private static final Optional<Duration> SHORT = Optional.empty();
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);
    private boolean isAllowed = true;
    private OptionalDouble cpuLimit = OptionalDouble.empty();

    private SimHost start(OptionalDouble initialLimit) {
        cpuLimit = initialLimit;
        cluster.useDefaultProfile(5_000);
        database.start(1);
        cluster.kill(1);
        cluster.host(1).leaseChoice = LeaseChoice.Setup.of(settings -> isAllowed, () -> cpuLimit);
        cluster.boot(cluster.host(1));
        cluster.settle(LIMIT, 1);
        database.start(2);
        cluster.settle(LIMIT, 1, 2);
        cluster.run(Duration.ofMillis(200));
        return cluster.host(1);
    }

    private SimHost startAndWarmUp() {
        SimHost host = start(OptionalDouble.empty());
        cluster.run(Duration.ofSeconds(15));
        return host;
    }

    private void overload(SimHost host, int seconds) {
        host.extraDelayNanos = Duration.ofMillis(60).toNanos();
        cluster.run(Duration.ofSeconds(seconds));
        host.extraDelayNanos = 0;
    }

    private List<String> shown(SimHost host) {
        return host.snapshot().status().problems().stream()
                .filter(problem -> problem.code() == ProblemCode.LONG_LEASE)
                .map(problem -> problem.severity() + " " + problem.message())
                .toList();
    }

    private boolean hasLongTimeoutInItsRow() {
        return database.rows
                .get(InstanceEntry.keyOf(LocalCluster.id(1)))
                .content()
                .contains("30000");
    }

    @ParameterizedTest
    @CsvSource({"0.25, true", "1, true", "1.5, false"})
    void smallCpuLimitSelectsTheLongLeaseFromTheStart(double cores, boolean isLong) {
        SimHost host = start(OptionalDouble.of(cores));

        assertEquals(isLong ? LONG : SHORT, host.snapshot().longLease());
        assertEquals(isLong, hasLongTimeoutInItsRow());
        assertEquals(SHORT, cluster.host(2).snapshot().longLease());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void workBeginsWithTheLongLeaseUnlessTheDatabaseFails(boolean isReached) {
        start(OptionalDouble.empty());
        database.start(3);
        cluster.kill(3);
        SimHost host = cluster.host(3);
        host.leaseChoice = LeaseChoice.Setup.of(settings -> true, () -> OptionalDouble.of(1));
        cluster.boot(host);
        cluster.runUntil(LIMIT, "the row", () -> database.rows.containsKey(InstanceEntry.keyOf(LocalCluster.id(3))));
        cluster.runUntil(
                LIMIT, "a contact", () -> host.snapshot().status().leader().isPresent());
        database.disconnect(3);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(false, host.snapshot().joined());

        if (isReached) {
            database.cutOff.clear();
        }
        cluster.runUntil(
                Duration.ofSeconds(3), "the join", () -> host.snapshot().joined());

        assertEquals(isReached ? LONG : SHORT, host.snapshot().longLease());
    }

    @Test
    void leaseFollowsTheLimitOfAResizedContainer() {
        SimHost host = start(OptionalDouble.of(2));

        cpuLimit = OptionalDouble.of(0.5);
        cluster.runUntil(
                LIMIT, "the long lease", () -> host.snapshot().longLease().equals(LONG));
        assertTrue(hasLongTimeoutInItsRow());

        cpuLimit = OptionalDouble.empty();
        cluster.runUntil(
                LIMIT, "the short lease", () -> host.snapshot().longLease().equals(SHORT));
    }

    @Test
    void statusNamesTheLeaseAndItsCause() {
        assertEquals(
                List.of("INFO lease extended to 10s because its CPU limit is 0.25 CPU"),
                shown(start(OptionalDouble.of(0.25))));
    }

    @Test
    void leaseOfTheSettingsIsKeptAndDelaysNoRecovery() {
        isAllowed = false;
        SimHost host = start(OptionalDouble.of(0.25));

        overload(host, 30);

        assertEquals(SHORT, host.snapshot().longLease());
        assertEquals(false, hasLongTimeoutInItsRow());
    }

    @Test
    @Tag("slow")
    void lateLoopSelectsTheLongLeaseUntilTenCalmMinutesHavePassed() {
        SimHost host = startAndWarmUp();

        overload(host, 5);
        assertEquals(LONG, host.snapshot().longLease());
        cluster.run(Duration.ofSeconds(595));
        assertEquals(LONG, host.snapshot().longLease());

        cluster.runUntil(
                Duration.ofSeconds(6), "the short lease", () -> shown(host).isEmpty());
        cluster.run(Duration.ofSeconds(25));
        assertTrue(hasLongTimeoutInItsRow(), "holders may still rely on the long lease");
        cluster.runUntil(Duration.ofSeconds(10), "the short timeout", () -> !hasLongTimeoutInItsRow());
    }

    @Test
    void startOfTheJvmAndSinglePausesAreNoCause() {
        SimHost host = start(OptionalDouble.empty());
        overload(host, 5);
        cluster.run(Duration.ofSeconds(15));

        for (int pause = 0; pause < 10; pause++) {
            host.frozen = true;
            cluster.run(Duration.ofMillis(pause == 0 ? 5_000 : 500));
            host.frozen = false;
            cluster.run(Duration.ofSeconds(4));
            assertEquals(SHORT, host.snapshot().longLease());
        }
    }

    @Test
    void leaseIsLengthenedOnlyWhenTheRowStatesItsTimeout() {
        SimHost host = startAndWarmUp();
        database.disconnect(1);

        overload(host, 10);
        assertEquals(SHORT, host.snapshot().longLease());

        database.cutOff.clear();
        cluster.runUntil(
                LIMIT, "the long lease", () -> host.snapshot().longLease().isPresent());
        assertTrue(hasLongTimeoutInItsRow());
    }

    @Test
    void nodeWithTheLongLeaseFencesItselfLaterAndTheOtherWaitsForThat() {
        database.recover = true;
        SimHost host = start(OptionalDouble.of(0.25));
        cluster.run(Duration.ofSeconds(10));

        database.disconnect(1);
        cluster.network.cut(1, 2);
        Duration fenced = cluster.runUntil(
                LIMIT,
                "self-fencing",
                () -> host.snapshot().status().problems().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.SELF_FENCED));
        Duration recovered = cluster.runUntil(
                LIMIT, "a new epoch", () -> cluster.host(2).epoch.isAfter(host.epoch));

        assertTrue(fenced.toSeconds() >= 12, fenced.toString());
        assertTrue(recovered.compareTo(LONG.orElseThrow()) > 0, recovered.toString());
    }
}
