package io.arewealive.core.packages.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.packages.records.Definitions;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.packages.records.PlacementConstraints;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.kv.KvValue;
import io.arewealive.status.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decisions of db-1 in a cluster of three nodes. Unless a test changes that, every node can run every package. */
@Tag("R20")
class PackageRulesTest {

    private final PackageFixture cluster = new PackageFixture();

    @Test
    void leavesNodeInMaintenanceIfAnotherNodeIsAvailable() {
        cluster.holders.put("db", "db-1");
        cluster.startMaintenance("db-1", false);
        assertFalse(isCandidate("db"));

        cluster.startMaintenance("db-2", false);
        cluster.startMaintenance("db-3", false);
        assertTrue(isCandidate("db"));
    }

    @Test
    void doesNotStartOnNodeInMaintenance() {
        PackageFixture.NODES.forEach(node -> cluster.startMaintenance(node, false));

        assertFalse(isCandidate("db"));
    }

    @Test
    void staysWhileWholeClusterIsInMaintenance() {
        cluster.holders.put("db", "db-1");
        PackageFixture.NODES.forEach(node -> cluster.startMaintenance(node, true));

        assertTrue(isCandidate("db"));
    }

    @Test
    void packageInMaintenanceStaysOnItsNode() {
        var maintenance = new ResourceMaintenance(PackageFixture.NOON.plusSeconds(1), "new disk");
        cluster.desiredStates.put(
                "db", DesiredPackageState.DEFAULT.movedTo("db-2").resting(Optional.of(maintenance)));
        assertFalse(isCandidate("db"));

        cluster.holders.put("db", "db-1");
        cluster.startMaintenance("db-1", false);
        assertTrue(isCandidate("db"));
        assertEquals(Optional.empty(), rules().findMove("db"));

        cluster.desiredStates.put(
                "db",
                DesiredPackageState.DEFAULT.resting(
                        Optional.of(new ResourceMaintenance(PackageFixture.NOON, "over by now"))));
        assertFalse(isCandidate("db"));
    }

    @Test
    void startsAfterAndStopsBeforePredecessor() {
        define("db", new PlacementConstraints(List.of("web"), List.of(), List.of()));
        define("web", PlacementConstraints.NONE);
        assertFalse(isCandidate("web"));

        cluster.holders.put("db", "db-3");
        assertTrue(isCandidate("web"));
        assertFalse(rules().isNeeded("db"));

        cluster.holders.put("web", "db-2");
        assertTrue(rules().isNeeded("db"));
    }

    @Test
    void groupFollowsFirstPackageToNodeThatCanRunAll() {
        define("db", new PlacementConstraints(List.of(), List.of("web"), List.of()));
        define("web", PlacementConstraints.NONE);
        assertFalse(isCandidate("web"));
        assertTrue(isCandidate("db"));

        cluster.holders.put("db", "db-1");
        assertTrue(isCandidate("web"));

        cluster.holders.put("db", "db-2");
        assertFalse(isCandidate("web"));

        cluster.notRunnableHere.add("web");
        assertFalse(isCandidate("db"));
    }

    @Test
    void movesWholeGroupIfOnePackageFails() {
        define("db", new PlacementConstraints(List.of(), List.of("web"), List.of()));
        define("web", PlacementConstraints.NONE);
        cluster.holders.put("db", "db-1");
        assertTrue(rules().findMove("db").isEmpty());

        cluster.failedOn.put("web", "db-1");

        assertEquals("web failed here", rules().findMove("db").orElseThrow().reason());
    }

    @Test
    void newFirstPackageJoinsItsRunningGroup() {
        define("app", new PlacementConstraints(List.of(), List.of("db"), List.of()));
        cluster.holders.put("db", "db-2");
        int elsewhere = rules().options("app", false, any -> true).orElseThrow().priority();

        cluster.holders.put("db", "db-1");
        assertTrue(isCandidate("db"));
        assertTrue(rules().options("app", false, any -> true).orElseThrow().priority() > elsewhere);

        cluster.holders.put("app", "db-2");
        assertFalse(isCandidate("db"));
    }

    @Test
    void groupLeavesForAPackageWithoutAFileOnlyIfItCanGoElsewhere() {
        define("web", new PlacementConstraints(List.of(), List.of("db"), List.of()));
        cluster.holders.put("db", "db-1");
        cluster.notRunnableHere.add("web");
        assertTrue(isCandidate("db"));
        assertEquals("web cannot run here", rules().findMove("db").orElseThrow().reason());

        cluster.setState("db-2", NodeState.OFFLINE);
        cluster.setState("db-3", NodeState.OFFLINE);
        assertEquals(Optional.empty(), rules().findMove("db"));
    }

    @Test
    void packageInMaintenanceKeepsItsGroupOnANodeInMaintenance() {
        define("web", new PlacementConstraints(List.of(), List.of("db"), List.of()));
        cluster.holders.putAll(Map.of("db", "db-1", "web", "db-1"));
        cluster.desiredStates.put(
                "web",
                DesiredPackageState.DEFAULT.resting(
                        Optional.of(new ResourceMaintenance(PackageFixture.NOON.plusSeconds(1), ""))));
        cluster.startMaintenance("db-1", false);

        assertTrue(isCandidate("db"));
    }

    @Test
    void keepsPackagesApart() {
        define("db", new PlacementConstraints(List.of(), List.of(), List.of("copy")));
        define("copy", PlacementConstraints.NONE);
        cluster.holders.put("copy", "db-1");
        assertFalse(isCandidate("db"));

        cluster.holders.put("db", "db-1"); // both started at once: the first in the start order stays
        assertFalse(isCandidate("db"));
        assertTrue(isCandidate("copy"));
    }

    @Test
    void failsBackToPreferredNodeOnlyIfConfigured() {
        cluster.holders.put("db", "db-1");
        cluster.definitions.put("db", PackageVariables.definitionOf(Map.of("preferred_owner", "db-2")));
        assertTrue(rules().findMove("db").isEmpty());

        cluster.definitions.put(
                "db",
                PackageRecords.DEFINITIONS
                        .find("db", KvValue.of("{\"v\":1,\"prefer\":[\"db-2\"],\"failback\":true}"))
                        .orElseThrow());
        assertTrue(rules().findMove("db").isPresent());

        cluster.startMaintenance("db-2", false);
        assertTrue(rules().findMove("db").isEmpty());
    }

    @Test
    void strayPackageWaitsForTheProbeOfItsFollower() {
        var store = new KvState();
        define("db", new PlacementConstraints(List.of("web"), List.of(), List.of()));
        define("web", PlacementConstraints.NONE);
        cluster.definitions.forEach((name, definition) -> store.apply(
                PackageRecords.DEFINITIONS.writeAt(0, name, definition),
                new WriteContext("test", 0, 10_000, changed -> {}, lease -> {})));
        var packages = PackagesSnapshot.read(
                RecordSnapshot.of(store), cluster.snapshot().status(), Map.of(), PackageFixture.NOON);
        var rules = new PackageRules(packages, new PackageRelations(cluster.definitions), any -> true);

        assertTrue(rules.mayFollowerRunHere("db"));
        assertFalse(rules.mayFollowerRunHere("web"));
    }

    private void define(String name, PlacementConstraints constraints) {
        cluster.definitions.put(name, Definitions.placed(constraints));
    }

    private boolean isCandidate(String name) {
        return rules().options(name, false, any -> true).isPresent();
    }

    private PackageRules rules() {
        return new PackageRules(
                cluster.snapshot(),
                new PackageRelations(cluster.definitions),
                name -> !cluster.notRunnableHere.contains(name));
    }
}
