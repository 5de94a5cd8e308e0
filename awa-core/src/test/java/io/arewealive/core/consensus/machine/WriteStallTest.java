package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.event.Event;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status of a cluster whose disks are full or slow, in virtual time. */
@Tag("slow")
class WriteStallTest {
    private static final Duration SOON = Duration.ofSeconds(5);

    private final LocalCluster cluster = new LocalCluster(1);

    /** With 30 nodes, most nodes get the leader's facts only through other nodes. */
    @ParameterizedTest
    @ValueSource(ints = {3, 9, 30})
    void allNodesReportFullDisksOfAMajorityAndKeepTheirQuorum(int size) {
        int leader = form(size);
        List<Integer> followers = followersOf(leader);
        followers.forEach(cluster::fillDisk);

        writeFor(leader, 30);

        for (int number = 1; number <= size; number++) {
            Problem stall = stall(number).orElseThrow(() -> new AssertionError(cluster.describe()));
            assertEquals(Severity.CRITICAL, stall.severity());
            assertTrue(stall.message().contains("the disk is full or hangs on n" + followers.get(0)), stall::message);
            assertEquals(stall, status(number).problems().get(0));
            assertTrue(status(number).quorum());
        }

        cluster.syncNanos = Duration.ofMillis(5).toNanos();
        cluster.repairDisk(followers.get(0));
        cluster.run(SOON);
        assertFalse(cluster.host(followers.get(0)).events.toString().contains("has not answered"));
        IntStream.rangeClosed(1, size).forEach(number -> assertEquals(Optional.empty(), stall(number)));
        assertEquals(
                List.of(Severity.CRITICAL, Severity.INFO),
                cluster.host(leader).events.stream()
                        .filter(event -> event.message().startsWith("writes "))
                        .map(Event::severity)
                        .toList());
    }

    @Test
    void idleClusterFindsTheStallWithItsOwnWrites() {
        int leader = form(3);
        List<Integer> followers = followersOf(leader);
        cluster.kill(followers.get(0));
        cluster.run(SOON);
        cluster.fillDisk(followers.get(1));

        cluster.run(Duration.ofSeconds(80));

        Problem stall = stall(leader).orElseThrow();
        assertEquals(Severity.CRITICAL, stall.severity());
        assertTrue(stall.message().contains("offline: n" + followers.get(0)), stall::message);
    }

    @Test
    void slowDisksAreOnlyInformation() {
        int leader = form(3);
        cluster.syncNanos = Duration.ofSeconds(5).toNanos();
        cluster.afterStep = (host, effects) -> assertTrue(
                host.snapshot().status().problems().stream()
                        .noneMatch(
                                each -> each.code() == ProblemCode.WRITES_STALLED && each.severity() != Severity.INFO),
                cluster::describe);

        writeFor(leader, 120);

        cluster.runUntil(Duration.ofSeconds(20), "a delay", () -> stall(leader).isPresent());
    }

    @Test
    void pauseOfAllProcessesIsNoStall() {
        int leader = form(3);
        cluster.syncNanos = Duration.ofMillis(500).toNanos();
        writeFor(leader, 1);
        write(leader);
        cluster.run(Duration.ofMillis(10));
        cluster.hosts.values().forEach(host -> host.frozen = true);
        cluster.run(Duration.ofMinutes(1));
        cluster.afterStep = (host, effects) -> assertTrue(
                host.snapshot().status().problems().stream()
                        .noneMatch(
                                each -> each.code() == ProblemCode.WRITES_STALLED && each.severity() != Severity.INFO),
                cluster::describe);

        cluster.hosts.values().forEach(host -> host.frozen = false);
        cluster.run(Duration.ofSeconds(20));

        assertEquals(Optional.empty(), stall(leader));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneFullDiskIsTheOnlyReportedCause(boolean isOnLeader) {
        int leader = form(3);
        int full = isOnLeader ? leader : followersOf(leader).get(0);
        cluster.fillDisk(full);

        writeFor(full, 40);

        for (int number = 1; number <= 3; number++) {
            List<Problem> problems = status(number).problems();
            assertEquals(
                    List.of(ProblemCode.LOG_NOT_WRITABLE),
                    problems.stream()
                            .map(Problem::code)
                            .filter(code -> code != ProblemCode.NO_REDUNDANCY)
                            .toList());
            assertTrue(problems.stream().allMatch(each -> each.remedy().contains("disk")), problems::toString);
        }
    }

    /** A deadline in the past makes the loop spin, and counts as a delay of the loop. */
    @Test
    void failingSqlStoreIsNoCpuStarvation() {
        int leader = form(3);
        SimHost host = cluster.host(leader);
        host.storeHangs = true;
        cluster.afterStep = (stepped, effects) -> {
            assertTrue(stepped.stepCount < 100_000, "the loop spins");
            if (effects.stream().anyMatch(Effect.Store.class::isInstance) && stepped == host) {
                cluster.deliver(host, new Input.StoreFailed("No space left on device", false));
            }
        };

        cluster.kill(followersOf(leader).get(0)); // an event that has to be stored
        cluster.run(Duration.ofSeconds(30));

        assertTrue(status(leader).problems().stream().anyMatch(each -> each.code() == ProblemCode.STORE_FAILED));
        assertEquals(Optional.empty(), host.snapshot().longLease());
    }

    private int form(int size) {
        cluster.useDefaultProfile(4_096);
        for (int number = 1; number <= size; number++) {
            cluster.start(number, number == 1).leaseChoice =
                    LeaseChoice.Setup.of(settings -> true, OptionalDouble::empty);
            cluster.kill(number);
            cluster.boot(cluster.host(number));
        }
        cluster.settle(Duration.ofSeconds(30), IntStream.rangeClosed(1, size).toArray());
        cluster.run(Duration.ofSeconds(20));
        return cluster.leader();
    }

    private List<Integer> followersOf(int leader) {
        return status(leader).voters().stream()
                .map(name -> Integer.parseInt(name.substring(1)))
                .filter(number -> number != leader)
                .toList();
    }

    private void writeFor(int number, int seconds) {
        for (int i = 0; i < seconds; i++) {
            write(number);
            cluster.run(Duration.ofSeconds(1));
        }
    }

    private void write(int number) {
        cluster.client.write(
                number, cluster.client.newCommandId(number), new KvWrite.Set("key", KvValue.of("value"), 0), SOON);
    }

    private Optional<Problem> stall(int number) {
        return status(number).problems().stream()
                .filter(each -> each.code() == ProblemCode.WRITES_STALLED)
                .findFirst();
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }
}
