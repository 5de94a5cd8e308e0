package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.packages.SimCluster.Fence;
import io.arewealive.core.packages.SimHost.Behavior;
import io.arewealive.core.packages.SimHost.Word;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.PackageChange;
import io.arewealive.internal.show.Words;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fixed sequences of faults in a {@link SimCluster}, whose checks apply all the time. The package begins on n1. */
@Tag("R16")
class PackageScenariosTest {
    private SimCluster cluster;
    private SimHost holder;

    private void begin(Fence fence, String quorumLoss) {
        cluster = new SimCluster(1, fence);
        holder = cluster.hosts.get(0);
        cluster.define(Map.of("preferred_owner", "n1", "quorum_loss", quorumLoss));
        cluster.run(15);
        assertShown("running on n1");
    }

    private void beginBlocked(String quorumLoss) {
        begin(Fence.UNDECLARED, quorumLoss);
        cluster.hosts.forEach(host -> host.behaviors.put(Word.FENCE, Behavior.FAIL));
        holder.freeze(1_000);
        cluster.run(30);
        assertShown("blocked on n1");
    }

    private void assertShown(String regex) {
        String shown = Words.of(cluster.shown().state()) + " on "
                + cluster.shown().node().orElse("");
        assertTrue(shown.matches(regex), () -> shown + "\n" + String.join("\n", cluster.trace));
    }

    private List<String> alerts() {
        return cluster.alerts.stream().map(alert -> alert.event().message()).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 10})
    @Tag("slow")
    void previousNodeIsTheOneThatRanItAndNotOneThatTriedToFence(int seconds) {
        beginBlocked("stop");
        cluster.run(seconds);

        cluster.hosts.forEach(host -> host.behaviors.remove(Word.FENCE));
        cluster.run(15);

        assertShown("running on n[23]");
        assertEquals(
                List.of("after n1"),
                cluster.trace.stream()
                        .filter(line -> line.contains("db runs on") && line.contains("after"))
                        .map(line -> line.substring(line.indexOf("after")))
                        .toList());
    }

    @Test
    void frozenPackageIsBlockedSinceTheLossOfItsNode() {
        beginBlocked("freeze");

        assertEquals(
                cluster.view().row(holder.id).map(NodeStatus::since),
                cluster.shown().since());
    }

    @Test
    void adviceSaysThatForceNeedsAQuorum() {
        beginBlocked("freeze");
        cluster.hosts.get(2).powerOff();
        cluster.run(10);

        assertLinesMatch(
                List.of("start n1; or .* --force \\(once there is a quorum\\)"),
                PackageProblems.of(
                                List.of(cluster.shown()),
                                cluster.records(),
                                cluster.status(cluster.hosts.get(1)),
                                new Wording(RemedyStyle.COMMANDS, false))
                        .stream()
                        .map(Problem::remedy)
                        .toList());
    }

    @Test
    @Tag("slow")
    void replacedNodeIsNotMistakenForItsSuccessor() {
        beginBlocked("stop");
        cluster.replace(holder);
        cluster.run(30);
        assertLinesMatch(
                List.of(".*; fencing is not retried, because another node has its name"), cluster.criticalProblems());

        holder.powerOff();
        assertTrue(cluster.change(PackageChange.move(NAME, "n2").forced(true)));
        cluster.run(20);

        assertTrue(
                cluster.trace.stream().anyMatch(line -> line.contains("db counts as stopped on the former n1")),
                cluster.trace::toString);
    }

    @Test
    @Tag("slow")
    void reportOfTheFormerHolderEndsTheBlockAfterFailedFences() {
        beginBlocked("stop");
        cluster.hosts.get(1).killServer(); // what a node has observed does not matter
        cluster.hosts.get(1).startServer();
        cluster.run(30);
        assertShown("blocked on n1");

        holder.freeze(0);
        cluster.run(15);

        assertShown("running on n.");
        assertEquals(List.of("db is blocked on n1: its node could not be fenced: Fence failed"), alerts());
    }

    @Test
    @Tag("slow")
    void holderThatRebootsWhileNoOtherNodeMayRunThePackageIsNotFenced() {
        begin(Fence.DECLARED, "stop");
        List.of("n2", "n3").forEach(node -> cluster.change(PackageChange.ban(NAME, node, Duration.ofHours(1))));
        holder.powerOff();
        cluster.run(30);

        holder.startServer();
        cluster.run(15);

        assertShown("running on n1");
        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    void pauseBehindAPartitionRaisesNoAlertIfTheSupervisorStopsInTime() {
        begin(Fence.NONE, "stop");
        holder.cut(20);
        holder.pauseServer(25);
        cluster.run(40);

        assertShown("running on n[23]");
        assertEquals(List.of(), alerts());
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void secondRunStaysAProblemForTenMinutes(boolean isByHand) {
        begin(Fence.NONE, "stop");
        if (isByHand) {
            cluster.run(60);
            cluster.hosts.get(1).startByHand();
            cluster.change(PackageChange.move(NAME, "n3"));
        } else {
            holder.freeze(30);
        }
        cluster.run(590);

        assertShown("running on n[23]");
        assertEquals(
                List.of("it may have run on " + (isByHand ? "n2" : "n1") + " and on another node at the same time"),
                cluster.recentOverlaps().stream().map(Problem::message).toList());
        cluster.run(50);
        assertEquals(List.of(), cluster.recentOverlaps());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void takeoverAfterATimelyStopOrAPowerFailureIsNoSecondRun(boolean isCut) {
        begin(Fence.NONE, "stop");
        if (isCut) {
            holder.cut(30);
        } else {
            holder.powerOff();
            cluster.run(30);
            holder.startServer();
        }
        cluster.run(60);

        assertShown("running on n[23]");
        assertEquals(List.of(), cluster.recentOverlaps());
    }

    @Test
    @Tag("slow")
    void failedStopBehindAPartitionIsCriticalOnEachNodeThatKnows() {
        begin(Fence.NONE, "stop");
        holder.behaviors.put(Word.STOP, Behavior.FAIL);
        holder.cut(20);
        cluster.run(19);
        List<Problem> local =
                PackageProblems.unrecorded(NAME, holder.server.orElseThrow().machine, cluster.status(holder));
        assertEquals(
                List.of(Severity.CRITICAL),
                local.stream().map(Problem::severity).toList());

        cluster.run(10);

        assertShown("degraded on n[23]");
        assertLinesMatch(List.of("it runs on n[23], and may also run on n1: .*"), cluster.criticalProblems());
        assertEquals(List.of(), cluster.recentOverlaps());
        assertLinesMatch(List.of("db runs on n[23], and may also run on n1: .*"), alerts());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "stop,delete",
        "stop,rename",
        "stop,replace",
        "stop,restore",
        "freeze,delete",
        "freeze,rename",
        "freeze,replace",
        "freeze,restore"
    })
    void onlyForceEndsTheBlock(String quorumLoss, String operation) {
        beginBlocked(quorumLoss);
        switch (operation) {
            case "delete" -> holder.retire();
            case "rename" -> holder.name = "n1b";
            case "replace" -> cluster.replace(holder);
            default -> restoreOnAnotherHost();
        }
        cluster.run(60);
        assertShown("blocked on n1b?");
        assertLinesMatch(List.of("db is blocked on n1: .*"), alerts());
        assertEquals(
                !operation.equals("rename"), cluster.criticalProblems().get(0).contains("the former n1 at 127.0.0.1"));
        assertFalse(cluster.change(PackageChange.move(NAME, "n2")));
        cluster.change(PackageChange.stop(NAME));
        cluster.run(10);
        assertFalse(cluster.change(PackageChange.delete(NAME)));
        cluster.change(PackageChange.run(NAME));

        holder.powerOff();
        assertTrue(cluster.change(PackageChange.move(NAME, "n2").forced(true)));

        cluster.run(20);
        assertShown("running on n2");
    }

    /** All leases end, and a node with an empty data directory takes over the id. */
    private void restoreOnAnotherHost() {
        holder.retire();
        cluster.store.endLeases(1_000, cluster.context("restore"));
        cluster.add(holder.name, holder.id);
    }

    @ParameterizedTest
    @CsvSource({"IGNORED, running on n.", "DECLARED, blocked on n1"})
    @Tag("slow")
    void newNodeAtTheSameAddressSpeaksForTheFormerOnlyWithoutADeclaredFence(Fence fence, String shown) {
        begin(fence, "stop");
        holder.powerOff();
        cluster.store.endLeases(1_000, cluster.context("restore"));
        holder.incarnations.set(0, 1L);

        holder.startServer();
        cluster.run(20);

        assertShown(shown);
        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    @Tag("slow")
    void frozenPackageMovesAfterADeclaredFenceButNotAfterAShortAbsence() {
        begin(Fence.DECLARED, "freeze");
        holder.cut(8);
        cluster.run(12);
        holder.cut(1_000);
        cluster.run(9);
        assertEquals(List.of(), cluster.checks.fences);

        cluster.run(15);

        assertEquals(List.of("n2 fences n1"), cluster.checks.fences);
        assertShown("running on n[23]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void nodeThatCannotConfirmTheStopDelaysAMoveUntilItIsForced(boolean isMute) {
        begin(Fence.DECLARED, "stop");
        cluster.hosts.get(2).isMute = isMute;
        cluster.hosts.get(2).behaviors.put(Word.STATUS, Behavior.HANG);
        cluster.change(PackageChange.move(NAME, "n2"));
        cluster.run(30);
        assertShown("degraded on n1");
        assertLinesMatch(List.of("db runs on n1, and may also run on n3: .*"), alerts());

        assertTrue(cluster.change(PackageChange.move(NAME, "n2").forced(true)));
        cluster.run(30);

        assertShown("running on n2");
        assertEquals(List.of(), cluster.checks.fences);
    }

    /** The report is all that an earlier version leaves behind when its lease has expired. */
    @ParameterizedTest
    @CsvSource({"running, running on n[23], 1", "halted, running on n[23], 0", "blocked, blocked on n1, 0"})
    void reportOfAnEarlierVersionCounts(String state, String shown, int fences) {
        cluster = new SimCluster(1, Fence.UNDECLARED);
        cluster.hosts.get(0).powerOff();
        set(
                "awa/package/db/state",
                "{\"v\":1,\"state\":\"" + state
                        + "\",\"node\":\"n1\",\"token\":99,\"since\":\"2026-01-01T00:00:00Z\",\"why\":[]}");

        cluster.define(Map.of());
        cluster.run(20);

        assertShown(shown);
        assertEquals(fences, cluster.checks.fences.size());
    }

    @Test
    @Tag("slow")
    void unreadablePresenceBlocksUntilItsNodeReports() {
        begin(Fence.NONE, "stop");
        holder.powerOff();
        set("awa/presence/db/" + holder.id, "{\"v\":2}");
        cluster.run(30);
        assertShown("blocked on n1");

        holder.startServer();
        cluster.run(15);

        assertShown("running on n.");
    }

    @Test
    void failedStopOfTheSupervisorIsRepeatedAlthoughTheLeaseHasSurvived() {
        begin(Fence.NONE, "stop");
        String failure = cluster.view().presence(holder.id).orElseThrow().run().failureDigest();

        cluster.hosts.get(1).server.orElseThrow().receive(failure);
        cluster.run(20);

        assertShown("running on n.");
        assertLinesMatch(List.of("db is blocked on n1: .*"), alerts());
    }

    @Test
    @Tag("slow")
    void failedStopAfterTheProofOfTheSupervisorRaisesOneAlert() {
        begin(Fence.NONE, "stop");
        holder.pauseServer(15);
        cluster.run(14);

        holder.behaviors.put(Word.STATUS, Behavior.FAIL);
        cluster.run(30);

        assertLinesMatch(List.of("db runs on n[23], and may also run on n1: .*"), alerts());
    }

    @Test
    void earlierVersionEndsTheBlockAfterItsFailedStop() {
        cluster = new SimCluster(1, Fence.NONE);
        cluster.hosts.get(0).powerOff();
        String report =
                "{\"v\":1,\"state\":\"%s\",\"node\":\"n1\",\"token\":99,\"since\":\"2026-01-01T00:00:00Z\",\"trouble\":\"x\"}";
        set("awa/package/db/state", report.formatted("running"));
        cluster.hosts.get(1).server.orElseThrow().receive("x");
        cluster.hosts.get(2).server.orElseThrow().receive("x");
        cluster.define(Map.of());
        cluster.run(20);
        assertShown("blocked on n1");

        set("awa/package/db/state", report.formatted("halted"));
        cluster.run(20);

        assertShown("running on n[23]");
    }

    private void set(String key, String value) {
        cluster.apply("test", new Command.Write(new KvWrite.Set(key, KvValue.of(value), 0)));
    }
}
