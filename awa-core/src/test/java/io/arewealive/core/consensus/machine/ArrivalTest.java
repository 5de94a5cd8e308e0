package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How nodes join a cluster, which id they get, and which nodes are rejected. */
class ArrivalTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(11);

    @Test
    @Tag("A4")
    void emptyNodesBootstrapOneClusterAndFourthJoins() {
        cluster.bootstrapMembers = List.of("n1:7801", "n2:7802", "n3:7803");
        for (int i = 1; i <= 3; i++) {
            var host = cluster.start(i, false);
            cluster.deliver(host, new Input.OwnAddresses(Set.of("n" + i + ":780" + i)));
        }
        cluster.start(4, false);

        cluster.settle(SOON, 1, 2, 3, 4);

        long clusters = cluster.hosts.values().stream()
                .map(host -> host.clusterId)
                .distinct()
                .count();
        assertEquals(1, clusters);
    }

    @Test
    @Tag("A4")
    void joiningNodesAskClusterMembersFirst() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        for (int i = 2; i <= 8; i++) {
            cluster.start(i, false);
        }

        cluster.settle(Duration.ofMillis(1_500), 1, 2, 3, 4, 5, 6, 7, 8);

        assertEquals(8, cluster.host(1).snapshot().status().nodes().size());
    }

    @Test
    void lossOfTheOnlyVoterDuringAChangeOfVotersIsExplained() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.runUntil(
                SOON,
                "a joint membership",
                () -> cluster.entries(2).stream().anyMatch(entry -> entry.kind() == Entry.Kind.MEMBERSHIP));

        cluster.kill(1);
        cluster.run(SOON);

        String message = cluster.host(2).snapshot().status().problems().get(0).message();
        assertEquals("no quorum: 0 of 1 voters can be reached, 1 required; missing: n1", message);
    }

    /** The service unit still starts the node with {@code --first}, and the other nodes contact it while it waits. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 400, 900, 1_050})
    @Tag("A4")
    @Tag("slow")
    void firstNodeThatLostItsDataBootstrapsNoSecondCluster(long millisUntilContact) {
        startThree();
        cluster.kill(1);
        cluster.network.cut(4, 2);
        cluster.network.cut(4, 3);
        var wiped = cluster.startFirst(named(4, "n1", 7801), Duration.ofMillis(1_200));
        cluster.run(Duration.ofMillis(millisUntilContact));

        cluster.network.heal();
        cluster.runUntil(
                SOON,
                "the node is refused",
                () -> wiped.published.flatMap(NodeSnapshot::refusal).isPresent());

        String why = wiped.snapshot().refusal().orElseThrow();
        assertTrue(
                why.matches(".* already exists at 127.0.0.1:780[23], .* --replace --join 127.0.0.1:780[23] .*"), why);
        cluster.run(SOON);
        assertTrue(wiped.clusterId.isEmpty());

        cluster.kill(4);
        var again = cluster.join(named(5, "n1", 7801), true);
        cluster.settle(SOON, 2, 3, 5);
        assertEquals(Optional.of(LocalCluster.CLUSTER), again.clusterId, "the remedy helps");
    }

    @ParameterizedTest
    @CsvSource({"-1, 0, 500", "0, 0, 2000", "450, 0, 2000", "-1, 3000, 3000"})
    @Tag("A4")
    void firstNodeWaitsLongerAfterConnectionOrOwnPause(long connectedAtMillis, long pausedMillis, long waitMillis) {
        var wait = new NodeSetup.FirstWait(Duration.ofMillis(500), Duration.ofSeconds(2));
        var first = cluster.startFirst(named(1, "n1", 7801), wait);
        long elapsed = Math.max(10, connectedAtMillis);
        cluster.run(Duration.ofMillis(elapsed));
        if (connectedAtMillis >= 0) {
            cluster.deliver(first, new Input.ConnectionAccepted());
        }
        first.frozen = true;
        cluster.run(Duration.ofMillis(pausedMillis));
        first.frozen = false;

        cluster.run(Duration.ofMillis(pausedMillis == 0 ? waitMillis - elapsed - 20 : 200));
        assertTrue(first.clusterId.isEmpty(), "bootstrapped too early");

        cluster.run(Duration.ofMillis(pausedMillis == 0 ? 100 : 400));
        assertTrue(first.clusterId.isPresent());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10, 50, 100, 200, 400})
    void secondNodeWithTheSameNameDoesNotReplaceOneThatHasJustStarted(long delayMillis) {
        Node first = LocalCluster.node(1, Lifetime.EPHEMERAL);
        var host = cluster.start(first, true);
        cluster.runUntil(
                SOON,
                "the first row",
                () -> host.published.filter(NodeSnapshot::joined).isPresent());
        cluster.run(Duration.ofMillis(delayMillis));

        var second = cluster.join(
                new Node(
                        LocalCluster.id(2),
                        "n1",
                        "127.0.0.1",
                        7802,
                        Lifetime.EPHEMERAL,
                        Votes.AUTO,
                        false,
                        true,
                        false),
                false);
        cluster.run(Duration.ofSeconds(3));

        assertEquals(List.of(first), host.snapshot().table().nodes());
        assertTrue(second.snapshot().refusal().isPresent());
    }

    @Test
    @Tag("A4")
    void firstNodeBootstrapsWithoutContactAndOthersJoin() {
        var first = cluster.startFirst(named(1, "n1", 7801), Duration.ofMillis(1_200));
        cluster.start(2, false);
        long edit =
                cluster.client.edit(1, cluster.client.newCommandId(1), new TableEdit.Add(named(9, "n9", 7809)), SOON);
        cluster.run(Duration.ofMillis(1_100));
        assertTrue(first.clusterId.isEmpty(), "bootstrapped too early");

        cluster.settle(Duration.ofSeconds(2), 1, 2);
        assertInstanceOf(
                Outcome.Done.class,
                cluster.client.await(1, edit),
                "a command submitted before the bootstrap is executed after it");
    }

    @Test
    @Tag("A4")
    void reportsMissingNodesWithoutBootstrapQuorum() {
        cluster.bootstrapMembers = List.of("n1:7801", "n2:7802", "n3:7803");
        var host = cluster.start(1, false);
        cluster.deliver(host, new Input.OwnAddresses(Set.of("n1:7801")));

        cluster.run(SOON);

        assertTrue(host.clusterId.isEmpty());
        String problem = host.snapshot().status().problems().get(0).message();
        assertTrue(problem.contains("1 of the 3") && problem.contains("n2:7802, n3:7803"), problem);
    }

    @Test
    @Tag("A4")
    void logsJoinStatusAfterDelayAndWhenItChanges() {
        cluster.bootstrapMembers = List.of("n1:7801", "n2:7802", "n3:7803");
        var host = cluster.start(1, false);
        cluster.deliver(host, new Input.OwnAddresses(Set.of("n1:7801")));
        cluster.deliver(host, new Input.UnresolvedNames(Set.of("n3:7803")));

        cluster.run(Duration.ofSeconds(4));
        assertEquals(List.of(), host.logLines);

        cluster.run(Duration.ofSeconds(60));
        assertEquals(
                List.of("has not joined a cluster yet: 1 of the 3 nodes in awa.join are up, 2 required to form the"
                        + " cluster; missing: n2:7802, n3:7803; names that cannot be resolved: n3:7803"),
                host.logLines);

        cluster.deliver(host, new Input.UnresolvedNames(Set.of()));
        cluster.run(Duration.ofSeconds(60));
        assertEquals(2, host.logLines.size(), host.logLines::toString);
    }

    @Test
    @Tag("A20")
    void problemOfMissingKeysNamesKeystoreSetting() {
        cluster.bootstrapMembers = List.of("n1:7801", "n2:7802");
        var host = cluster.start(1, false);
        cluster.deliver(host, new Input.OwnAddresses(Set.of("n1:7801")));
        cluster.deliver(host, new Input.Refused("n2:7802", "no keys: it speaks TLS"));

        cluster.run(Duration.ofSeconds(2));

        var problem = host.snapshot().status().problems().stream()
                .filter(each -> each.message().contains("not joined"))
                .findFirst()
                .orElseThrow();
        assertTrue(
                problem.message().contains("missing: n2:7802; cannot communicate with n2: no keys"), problem::message);
        assertTrue(problem.remedy().contains("awa.security.keystore"), problem::remedy);
    }

    @Test
    @Tag("A14")
    void joiningNodeAdoptsReservedRowAndItsHistory() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        var reserved = new Node(
                LocalCluster.id(9), "web", "127.0.0.1", 7900, Lifetime.PERMANENT, Votes.AUTO, false, false, false);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Add(reserved)));
        long before = cluster.host(1).snapshot().table().version();

        cluster.join(named(5, "web", 7905), false);
        cluster.runUntil(SOON, "the reserved id", () -> cluster.hosts.containsKey(LocalCluster.id(9)));
        cluster.settle(SOON, 1, 9);

        var rows = cluster.host(1).snapshot().table().nodes();
        assertEquals(2, rows.size());
        Node row = cluster.host(1).snapshot().table().find("web").orElseThrow();
        assertEquals(LocalCluster.id(9), row.id());
        assertTrue(row.claimed());
        assertEquals("127.0.0.1:7905", row.address());
        assertEquals(before + 1, cluster.host(1).snapshot().table().version(), "one change");

        cluster.kill(9);
        cluster.boot(cluster.host(9));
        cluster.settle(SOON, 1, 9);
        assertEquals(before + 1, cluster.host(1).snapshot().table().version());
    }

    @Test
    void rejectsInvalidNodeNamesAndHosts() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        var invalidHost =
                new Node(LocalCluster.id(9), "web", "%s%n", 7900, Lifetime.PERMANENT, Votes.AUTO, false, false, false);

        var added =
                assertInstanceOf(Outcome.Refused.class, cluster.client.editAndWait(1, new TableEdit.Add(invalidHost)));
        var joining = cluster.join(named(5, "-exec", 7905), false);
        cluster.runUntil(
                SOON,
                "the node is refused",
                () -> joining.published.isPresent()
                        && joining.snapshot().refusal().isPresent());

        assertEquals(Refusal.INVALID, added.reason());
        String why = joining.snapshot().refusal().orElseThrow();
        assertTrue(why.contains("\"-exec\" must have"), why);
        assertEquals(1, cluster.host(1).snapshot().table().nodes().size());
    }

    @Test
    void reservedIdIsAdoptedOnlyOnce() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        var reserved = new Node(
                LocalCluster.id(9), "web", "127.0.0.1", 7900, Lifetime.PERMANENT, Votes.AUTO, false, false, false);
        cluster.client.editAndWait(1, new TableEdit.Add(reserved));

        var a = cluster.join(named(5, "web", 7905), false);
        var b = cluster.join(named(6, "web", 7906), false);
        cluster.runUntil(
                SOON,
                "one node joined, one refused",
                () -> Set.of(a, b).stream()
                                .anyMatch(h ->
                                        h.published.isPresent() && h.snapshot().joined())
                        && Set.of(a, b).stream()
                                .anyMatch(h -> h.published.isPresent()
                                        && h.snapshot().refusal().isPresent()));

        var refused = a.snapshot().refusal().isPresent() ? a : b;
        String why = refused.snapshot().refusal().orElseThrow();
        assertTrue(why.contains("127.0.0.1:7905") && why.contains("127.0.0.1:7906"), why);
        assertTrue(why.contains("--replace"), why);
    }

    @Test
    void replacesOfflineNodeAndRejectsItOnReturn() {
        startThree();
        cluster.kill(3);
        var replacement = cluster.join(named(6, "n3", 7906), true);
        cluster.runUntil(
                SOON,
                "the replacement has joined",
                () -> replacement.published.isPresent()
                        && replacement.snapshot().joined());

        cluster.settle(SOON, 1, 2, 6);
        assertEquals(
                LocalCluster.id(6),
                cluster.host(1).snapshot().table().find("n3").orElseThrow().id());

        var previous = cluster.host(3);
        cluster.boot(previous);
        cluster.runUntil(
                SOON,
                "the former node is rejected",
                () -> previous.published.isPresent()
                        && previous.snapshot().refusal().isPresent());
        assertTrue(previous.snapshot().refusal().orElseThrow().contains("replaced"));
        cluster.run(SOON);
        assertEquals(3, cluster.host(1).snapshot().table().nodes().size());
    }

    @Test
    void doesNotReplaceOnlineNode() {
        startThree();

        var second = cluster.join(named(6, "n3", 7906), true);
        cluster.runUntil(
                SOON,
                "refused",
                () -> second.published.isPresent()
                        && second.snapshot().refusal().isPresent());

        String why = second.snapshot().refusal().orElseThrow();
        assertTrue(why.contains("127.0.0.1:7803") && why.contains("127.0.0.1:7906"), why);
        assertEquals(
                LocalCluster.id(3),
                cluster.host(1).snapshot().table().find("n3").orElseThrow().id());
    }

    @Test
    void expelledNodeIsRejectedUntilAddedAgain() {
        startThree();
        int leader = cluster.leader();

        var outcome = cluster.client.editAndWait(leader % 3 + 1, new TableEdit.Delete(LocalCluster.id(leader), true));
        assertInstanceOf(Outcome.Done.class, outcome);
        var expelled = cluster.host(leader);
        cluster.runUntil(
                SOON,
                "the expelled node reports it",
                () -> expelled.snapshot().refusal().isPresent());
        int a = leader % 3 + 1;
        int b = a % 3 + 1;
        cluster.settle(SOON, a, b);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(a, update(a)), "the other nodes continue");

        cluster.kill(leader);
        cluster.boot(expelled);
        cluster.runUntil(
                SOON,
                "the expelled node is rejected",
                () -> expelled.published.flatMap(NodeSnapshot::refusal).isPresent());

        cluster.kill(leader);
        var added = new Node(
                new NodeId(new UUID(1, 1)),
                "n" + leader,
                "127.0.0.1",
                7800 + leader,
                Lifetime.PERMANENT,
                Votes.AUTO,
                false,
                false,
                false);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(a, new TableEdit.Add(added)));
        cluster.boot(expelled);
        cluster.settle(SOON, 1, 2, 3);
        assertEquals(
                expelled.id,
                cluster.host(a)
                        .snapshot()
                        .table()
                        .find("n" + leader)
                        .orElseThrow()
                        .id());
    }

    @Test
    void expelledSoleVoterTransfersItsVoteFirst() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        cluster.start(2, false);
        cluster.settle(SOON, 1, 2);
        int leader = cluster.leader();
        int other = 3 - leader;

        cluster.client.editAndWait(other, new TableEdit.Delete(LocalCluster.id(leader), true));

        cluster.runUntil(
                SOON,
                "expelled",
                () -> cluster.host(leader).snapshot().refusal().isPresent());
        cluster.runUntil(
                SOON,
                "the other node is the leader",
                () -> cluster.host(other).snapshot().status().leader().equals(Optional.of("n" + other)));
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(other, update(other)));
    }

    private static TableEdit update(int number) {
        return new TableEdit.Update(LocalCluster.id(number), NodeEdit.none().withHost("127.0.0.9"));
    }

    private static Node named(int number, String name, int port) {
        return new Node(
                LocalCluster.id(number), name, "127.0.0.1", port, Lifetime.PERMANENT, Votes.AUTO, false, true, false);
    }

    private void startThree() {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(SOON, 1, 2, 3);
        cluster.runUntil(
                SOON,
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
    }
}
