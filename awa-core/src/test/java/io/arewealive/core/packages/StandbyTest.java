package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens on the nodes that do not run the package. */
@Tag("R16")
class StandbyTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);
    private final SimHost holder = cluster.hosts.get(0);
    private final SimHost standby = cluster.hosts.get(1);

    StandbyTest() {
        cluster.define(Map.of("preferred_owner", "n1 n2 n3"));
        cluster.run(50);
    }

    @Test
    @Tag("slow")
    void programThatAnUpdateStartsIsFoundAndStopped() {
        standby.startByHand();

        assertNotEquals(Set.of(), alarmsWithin(100));
        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    void programIsLeftAloneInTheMaintenanceOfItsHost() {
        standby.isInMaintenance = true;
        standby.startByHand();

        assertEquals(Set.of(), alarmsWithin(28));
        assertTrue(standby.programRuns);
    }

    @Test
    @Tag("slow")
    void standbyThatLosesItsProgramIsNoCandidateUntilThatIsBack() {
        List<SimHost> standbys = cluster.hosts.subList(1, 3);
        standbys.forEach(host -> host.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.UNUSABLE));
        assertEquals(Set.of(ProblemCode.PACKAGE_UNUSABLE), alarmsWithin(40));

        holder.isInMaintenance = true;
        cluster.run(30);
        assertEquals(OptionalLong.empty(), holder.stoppedNanos);

        standby.behaviors.clear();
        cluster.run(40);
        assertEquals(List.of(standby), cluster.running());
    }

    @Test
    void missingProgramIsNoSecondRunEvenAtTheFirstSearch() {
        var fresh = new SimCluster(1, SimCluster.Fence.NONE);
        fresh.define(Map.of("preferred_owner", "n1"));
        fresh.run(12);
        fresh.hosts.get(1).behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.UNUSABLE);
        fresh.run(25);
        assertEquals(
                List.of(ProblemCode.PACKAGE_UNUSABLE),
                fresh.problems().stream().map(Problem::code).toList());
    }

    @Test
    @Tag("slow")
    void statusThatHangsIsNoSecondRunAndDelaysNoMove() {
        SimHost third = cluster.hosts.get(2);
        third.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.HANG);
        assertEquals(Set.of(), alarmsWithin(200));

        holder.killServer();
        cluster.run(30);

        assertEquals(List.of(standby), cluster.running());
    }

    @Test
    void nodeWhoseSupervisorStillStopsAnotherPackageStartsNothing() {
        standby.supervisors.get(0).endSlowly(40);
        cluster.run(1);

        holder.isInMaintenance = true;

        assertEquals(Set.of(), alarmsWithin(30));
        assertEquals(List.of(cluster.hosts.get(2)), cluster.running());
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"SUCCEED", "FAIL"})
    void statusThatSeesTheRegularRunCausesNoStop(SimHost.Behavior firstSearch) {
        var shared = new SimCluster(1, SimCluster.Fence.NONE);
        shared.hosts.forEach(host -> host.hasSharedStatus = true);
        shared.define(Map.of());

        shared.run(18);
        assertEquals(1, shared.running().size());
        shared.hosts.stream()
                .filter(host -> !host.programRuns)
                .forEach(host -> host.behaviors.put(SimHost.Word.STATUS, firstSearch));
        shared.run(40);
        shared.hosts.forEach(host -> host.behaviors.clear());
        shared.run(120);

        assertEquals(List.of(), shared.alarms());
    }

    @Test
    @Tag("slow")
    void programThatTheFirstSearchFindsIsShownAndLaterOnesAreStopped() {
        var fresh = new SimCluster(1, SimCluster.Fence.NONE);
        SimHost second = fresh.hosts.get(1);
        fresh.define(Map.of("preferred_owner", "n1"));
        fresh.run(12);
        second.startByHand();
        fresh.run(25);
        assertEquals(
                List.of(ProblemCode.PACKAGE_UNCONFIRMED),
                fresh.problems().stream().map(Problem::code).toList());
        assertTrue(second.programRuns);

        second.programRuns = false;
        fresh.run(40);
        assertEquals(List.of(), fresh.problems());

        second.startByHand();
        fresh.run(28);
        assertEquals(fresh.hosts.subList(0, 1), fresh.running());
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"25", "34"})
    void crashOfTheRegularRunDoesNotProveThatTheStatusIsLocal(String pace) {
        var shared = new SimCluster(1, SimCluster.Fence.NONE);
        shared.hosts.forEach(host -> host.hasSharedStatus = true);
        shared.define(Map.of("preferred_owner", "n1", "restarts", "1", "status_interval", pace));
        shared.run(10);

        shared.hosts.get(0).programRuns = false;
        shared.run(120);

        assertEquals(shared.hosts.subList(0, 1), shared.running());
        assertEquals(List.of(), shared.alarms());
    }

    private Set<ProblemCode> alarmsWithin(long seconds) {
        Set<ProblemCode> alarms = EnumSet.noneOf(ProblemCode.class);
        for (long end = cluster.now + seconds * SimCluster.SECOND; cluster.now < end; cluster.tick()) {
            alarms.addAll(cluster.alarms());
        }
        return alarms;
    }
}
