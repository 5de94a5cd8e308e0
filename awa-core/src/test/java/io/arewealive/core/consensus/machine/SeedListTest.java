package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a majority of empty nodes forms a cluster although other nodes of their address list are missing. */
@Tag("A4")
class SeedListTest {

    private static final Duration SOON = Duration.ofSeconds(10);
    private static final Duration MOST_OF_THE_WAIT = Duration.ofSeconds(55);

    private final LocalCluster cluster = new LocalCluster(11);

    @Test
    @Tag("slow")
    void scaleOutFromThreeToSevenWaitsForTheUnreachableCluster() {
        cluster.bootstrapMembers = addresses(3);
        start(1, 2, 3);
        cluster.settle(SOON, 1, 2, 3);
        for (int member = 1; member <= 3; member++) {
            for (int added = 4; added <= 7; added++) {
                cluster.network.cut(member, added);
            }
        }

        cluster.bootstrapMembers = addresses(7);
        start(4, 5, 6, 7);
        cluster.run(MOST_OF_THE_WAIT);

        assertWaitFor("n1:7801, n2:7802, n3:7803", 4, 5, 6, 7);
        cluster.network.heal();
        cluster.settle(SOON.multipliedBy(3), 1, 2, 3, 4, 5, 6, 7);
        assertEquals(1, clusterCount());
    }

    @Test
    void majorityFormsClusterAtOnceIfTheOtherAddressRefusesConnections() {
        cluster.bootstrapMembers = addresses(3);
        start(1, 2);

        cluster.settle(SOON, 1, 2);

        assertEquals(1, clusterCount());
    }

    @Test
    @Tag("slow")
    void firstDeploymentWithOneHostDownFormsClusterAfterOneMinute() {
        cluster.bootstrapMembers = addresses(3);
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        start(1, 2);

        cluster.run(MOST_OF_THE_WAIT);
        assertWaitFor("n3:7803", 1, 2);

        cluster.settle(SOON, 1, 2);
        assertEquals(1, clusterCount());
    }

    @Test
    @Tag("slow")
    void firstDeploymentWithUnresolvedNameFormsClusterAfterOneMinute() {
        cluster.bootstrapMembers = List.of("n1:7801", "n2:7802", "unknown.invalid:7803");
        start(1, 2);

        cluster.run(MOST_OF_THE_WAIT);
        assertWaitFor("unknown.invalid:7803", 1, 2);

        cluster.settle(SOON, 1, 2);
        assertEquals(1, clusterCount());
    }

    @Test
    void waitIsOverWhenTheMissingHostStarts() {
        cluster.bootstrapMembers = addresses(3);
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        start(1, 2);
        cluster.run(SOON);
        assertWaitFor("n3:7803", 1, 2);

        cluster.network.heal();
        start(3);

        cluster.settle(SOON, 1, 2, 3);
        assertEquals(1, clusterCount());
    }

    @Test
    void greetingFromAMemberPreventsTheBootstrap() {
        cluster.bootstrapMembers = addresses(3);
        start(1);
        cluster.deliver(cluster.host(1), new Input.MemberReached(LocalCluster.id(9)));
        start(2);

        cluster.run(SOON);

        assertEquals(0, clusterCount());
    }

    private static List<String> addresses(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(SeedListTest::address).toList();
    }

    private static String address(int number) {
        return "n" + number + ":780" + number;
    }

    private void start(int... numbers) {
        for (int number : numbers) {
            cluster.deliver(cluster.start(number, false), new Input.OwnAddresses(Set.of(address(number))));
        }
    }

    private void assertWaitFor(String addresses, int... numbers) {
        for (int number : numbers) {
            var host = cluster.host(number);
            assertTrue(host.clusterId.isEmpty(), host + " belongs to a cluster");
            String problems = host.snapshot().status().problems().toString();
            assertTrue(problems.contains("waiting up to 60s for an answer from " + addresses), problems);
        }
    }

    private long clusterCount() {
        return cluster.hosts.values().stream()
                .flatMap(host -> host.clusterId.stream())
                .distinct()
                .count();
    }
}
