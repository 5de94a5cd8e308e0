package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.NAME;
import static io.arewealive.core.packages.SimCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.packages.SimHost.Behavior;
import io.arewealive.core.packages.SimHost.Word;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.PackageDecision.Check;
import io.arewealive.core.packages.rules.PackageDecision.FindStray;
import io.arewealive.core.packages.rules.PackageDecision.Probe;
import io.arewealive.core.packages.rules.PackageDecision.Start;
import io.arewealive.core.packages.rules.PackageDecision.Stop;
import io.arewealive.core.packages.rules.PackageDecision.StopStray;
import io.arewealive.core.packages.rules.PackageDecision.Warn;
import io.arewealive.core.packages.rules.PackageMachine;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commands of a package each state of its resources leads to, and how often. The package begins on n1. */
@Tag("R16")
class PackageCallsTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);
    private final SimHost holder = cluster.hosts.get(0);
    private final SimHost standby = cluster.hosts.get(1);

    private void begin(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(Map.of("preferred_owner", "n1 n2 n3"));
        all.putAll(variables);
        assertTrue(cluster.define(all));
        awaitState(PackageState.RUNNING);
        assertEquals(List.of(holder), cluster.running());
        forgetCalls();
    }

    private void forgetCalls() {
        cluster.hosts.forEach(host -> host.decisions.clear());
    }

    private static <T> List<T> calls(SimHost host, Class<T> kind) {
        return host.decisions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private void await(int earliest, int latest, BooleanSupplier condition) {
        long begin = cluster.now;
        while (!condition.getAsBoolean()) {
            assertTrue(cluster.now - begin < latest * SECOND, () -> "not within " + latest + " s: " + cluster.shown());
            cluster.tick();
        }
        assertTrue(cluster.now - begin >= earliest * SECOND, "already after " + (cluster.now - begin) / SECOND + " s");
    }

    private void awaitState(PackageState state) {
        await(0, 30, () -> cluster.shown().state() == state);
    }

    private void awaitCall(int earliest, int latest, SimHost host, Class<?> kind) {
        int before = calls(host, kind).size();
        await(earliest, latest, () -> calls(host, kind).size() > before);
    }

    private void crash() {
        cluster.running().get(0).programRuns = false;
        await(0, 30, () -> !cluster.running().isEmpty());
        awaitState(PackageState.RUNNING);
    }

    private List<String> alarmingEvents() {
        return cluster.alerts.stream()
                .map(each -> each.event().severity().word() + " " + each.event().message())
                .toList();
    }

    @Test
    void holderChecksAtItsIntervalAndAStandbyEveryTwentySeconds() {
        begin(Map.of("status_interval", "7"));
        awaitCall(0, 8, holder, Check.class);
        awaitCall(7, 8, holder, Check.class);
        awaitCall(1, 21, standby, FindStray.class);
        awaitCall(20, 21, standby, FindStray.class);
        assertEquals(List.of(), calls(standby, Probe.class));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @Tag("slow")
    void restartsOnItsNodeUpToTheLimitAndCountsAgainAfterItsReturn(int restarts) {
        begin(Map.of("restarts", String.valueOf(restarts)));
        for (int tenure = 0; tenure < 2; tenure++) {
            forgetCalls();
            IntStream.rangeClosed(0, restarts).forEach(any -> crash());

            assertEquals(
                    IntStream.rangeClosed(1, restarts).boxed().toList(),
                    calls(holder, Start.class).stream().map(Start::attempt).toList());
            assertEquals(restarts + 1, calls(holder, Stop.class).size());
            assertTrue(calls(holder, Start.class).stream()
                    .noneMatch(each -> each.before().equals(Optional.of("n1"))));
            assertEquals(List.of(standby), cluster.running());
            cluster.change(PackageChange.move(NAME, "n1"));
            await(40, 90, () -> holder.programRuns);
            awaitState(PackageState.RUNNING);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, n2", "30, n1"})
    @Tag("slow")
    void runThatOutlastsTheExpiryEarnsItsRestartsBack(int seconds, String node) {
        begin(Map.of("restarts", "1", "restart_expiry", "30"));
        cluster.run(30);
        crash();
        cluster.run(seconds);
        crash();
        assertEquals(Optional.of(node), cluster.shown().node());
    }

    @Test
    void onlyNodeTriesAgainAMinuteAfterAFailure() {
        begin(Map.of("preferred_owner", "n1"));
        cluster.hosts.subList(1, 3).forEach(host -> host.hasControl = false);
        holder.programRuns = false;
        awaitCall(0, 5, holder, Stop.class);
        awaitCall(60, 70, holder, Start.class);
        assertEquals(List.of("warning db has failed on n1: Check failed"), alarmingEvents());
    }

    @ParameterizedTest
    @CsvSource({"5, true", "65, false"})
    @Tag("slow")
    void crashCountsAsAFailedStartOnlyInTheFirstMinuteAndUntilANewDefinition(int seconds, boolean counts) {
        BooleanSupplier hasFailedStart = () -> cluster.view()
                .presence(holder.id)
                .orElseThrow()
                .host()
                .facts()
                .history()
                .hasFailedStart();
        cluster.run(60);
        begin(Map.of());
        cluster.run(seconds);
        crash();
        assertEquals(counts, hasFailedStart.getAsBoolean());

        cluster.define(Map.of("status_interval", "3"));
        await(0, 10, () -> !hasFailedStart.getAsBoolean());
    }

    @Test
    void restartThatPassesItsCheckIsNoFailedStart() {
        begin(Map.of("restarts", "1"));
        crash();
        cluster.run(6);
        assertFalse(cluster.view()
                .presence(holder.id)
                .orElseThrow()
                .host()
                .facts()
                .history()
                .hasFailedStart());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void degradedOrUnknownStateIsOneWarningAndNoStop(boolean isKnown) {
        begin(Map.of());
        holder.reportedState =
                Optional.of(isKnown ? new ResourceState.Degraded("slow") : new ResourceState.Unknown("slow"));
        cluster.run(20);
        assertEquals(List.of(ProblemCode.PACKAGE_FAILED), cluster.alarms());

        holder.reportedState = Optional.empty();
        awaitState(PackageState.RUNNING);
        assertEquals(List.of(), cluster.alarms());
        assertEquals(List.of(), calls(holder, Stop.class));
        assertEquals(List.of("warning db is degraded on n1: slow"), alarmingEvents());
    }

    @Test
    void maintenanceEndsAllCallsAndDiscardsTheCheckInProgress() {
        begin(Map.of());
        holder.behaviors.put(Word.STATUS, Behavior.HANG);
        awaitCall(0, 5, holder, Check.class);
        cluster.beginMaintenance(45);
        forgetCalls();
        cluster.run(44);

        cluster.hosts.forEach(host -> assertEquals(List.of(), calls(host, PackageDecision.Call.class)));
        holder.behaviors.clear();
        awaitCall(0, 3, holder, Check.class);
    }

    @Test
    void failedStopIsRepeatedEveryFiveSecondsAndBlocksUntilItSucceeds() {
        begin(Map.of());
        holder.behaviors.put(Word.STOP, Behavior.FAIL);
        cluster.change(PackageChange.move(NAME, "n2"));
        awaitCall(0, 20, holder, Stop.class);
        awaitCall(5, 7, holder, Stop.class);
        awaitCall(5, 7, holder, Stop.class);
        assertEquals(List.of(ProblemCode.PACKAGE_NOT_STOPPED), cluster.alarms());

        holder.behaviors.clear();
        awaitCall(5, 20, standby, Start.class);
        assertEquals(List.of("critical db is blocked on n1: Stop failed"), alarmingEvents());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void successorLearnsItsPredecessorAndWhetherThatHasConfirmedItsStop(boolean isLost) {
        begin(Map.of("restarts", "2"));
        if (isLost) {
            holder.powerOff();
        } else {
            cluster.change(PackageChange.move(NAME, "n2"));
        }
        awaitCall(0, 30, standby, Start.class);

        Start start = calls(standby, Start.class).get(0);
        assertEquals(
                List.of(Optional.of("n1"), isLost, 0),
                List.of(start.before(), start.isPreviousSilent(), start.attempt()));
        assertEquals(List.of(), calls(holder, Start.class));
    }

    @Test
    void newDefinitionAppliesFromTheNextStart() {
        begin(Map.of("restarts", "1"));
        cluster.define(Map.of("preferred_owner", "n1", "status_interval", "15"));
        cluster.run(10);
        awaitCall(0, 3, holder, Check.class);
        assertEquals(List.of(), calls(holder, Stop.class));

        cluster.change(PackageChange.stop(NAME));
        awaitState(PackageState.HALTED);
        cluster.change(PackageChange.run(NAME));
        awaitCall(0, 20, holder, Check.class);
        awaitCall(15, 16, holder, Check.class);
    }

    @Test
    void programOfAStoppedPackageIsLeftAloneUntilThePackageIsToRun() {
        begin(Map.of());
        cluster.change(PackageChange.stop(NAME));
        cluster.run(10);
        standby.startByHand();
        cluster.run(25);
        assertTrue(standby.programRuns);

        cluster.change(PackageChange.run(NAME));
        awaitState(PackageState.RUNNING);
        assertEquals(1, calls(standby, StopStray.class).size());
        assertLinesMatch(List.of("warning db is not stopped on n2, .*"), alarmingEvents());
        assertEquals(List.of(), cluster.recentOverlaps());
    }

    @Test
    void endOfTheMaintenanceOfAStandbyIsFollowedByAProbe() {
        begin(Map.of());
        standby.isInMaintenance = true;
        cluster.run(25);
        assertEquals(List.of(), calls(standby, PackageDecision.Call.class));
        standby.isInMaintenance = false;
        awaitCall(0, 1, standby, Probe.class);
        cluster.run(10);
        assertEquals(1, calls(standby, Probe.class).size());
    }

    @Test
    @Tag("slow")
    void eachStrayProgramGetsTheWholeTimeForItsStop() {
        begin(Map.of("stop_timeout", "12"));
        PackageMachine machine = standby.server.orElseThrow().machine;
        for (int stray = 0; stray < 2; stray++) {
            standby.behaviors.put(Word.STOP, Behavior.FAIL);
            standby.startByHand();
            machine.resourcesChanged();
            awaitCall(0, 2, standby, StopStray.class);
            await(12, 24, () -> machine.stopProblem().isPresent());
            assertEquals(List.of(ProblemCode.PACKAGE_RUNS_TWICE), cluster.alarms());

            standby.behaviors.clear();
            await(0, 30, () -> cluster.alarms().isEmpty());
            assertEquals(stray + 1, calls(standby, Warn.class).size());
        }
        assertEquals(List.of(), calls(holder, Stop.class));
    }

    @Test
    void strayProgramIsOnlyWatchedDuringAMaintenance() {
        beginWithStrayProgram();
        cluster.beginMaintenance(40);
        cluster.run(10);
        forgetCalls();
        awaitCall(0, 7, standby, Probe.class);
        awaitCall(5, 7, standby, Probe.class);
        assertEquals(List.of(), calls(standby, StopStray.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void strayProgramIsNotForgottenWithItsStatusCommandOrItsFile(boolean hasFile) {
        beginWithStrayProgram();
        standby.behaviors.put(Word.STATUS, Behavior.UNUSABLE);
        standby.hasControl = hasFile;
        cluster.run(20);
        assertTrue(cluster.view().presence(standby.id).orElseThrow().isStray());
        awaitCall(0, 3, holder, Check.class);
        assertEquals(hasFile, calls(standby, StopStray.class).size() > 2);
    }

    private void beginWithStrayProgram() {
        begin(Map.of());
        standby.behaviors.put(Word.STOP, Behavior.FAIL);
        standby.startByHand();
        standby.server.orElseThrow().machine.resourcesChanged();
        awaitCall(0, 2, standby, StopStray.class);
    }

    @Test
    void statusThatCannotRunIsRepeatedEveryFiveSecondsWithOneWarningAndNoStop() {
        standby.behaviors.put(Word.STATUS, Behavior.UNUSABLE);
        begin(Map.of());
        awaitCall(0, 6, standby, Probe.class);
        awaitCall(5, 6, standby, Probe.class);
        assertEquals(List.of(), calls(standby, Warn.class));
        assertEquals(List.of(), calls(standby, StopStray.class));
        assertEquals(List.of(ProblemCode.PACKAGE_UNUSABLE), cluster.alarms());

        standby.behaviors.clear();
        await(0, 12, () -> cluster.alarms().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void returnsToThePreferredNodeOnlyWithFailbackAndAfterTenSeconds(boolean failsBack) {
        begin(Map.of("failback", failsBack ? "yes" : "no"));
        holder.powerOff();
        cluster.run(25);
        holder.startServer();
        cluster.run(9);
        assertEquals(List.of(), calls(standby, Stop.class));
        cluster.run(20);
        assertEquals(List.of(failsBack ? holder : standby), cluster.running());
    }

    @Test
    @Tag("slow")
    void banMovesThePackageCancelsABindingAndEndsOnTime() {
        begin(Map.of("failback", "yes"));
        cluster.change(PackageChange.move(NAME, "n1"));
        cluster.change(PackageChange.ban(NAME, "n1", Duration.ofSeconds(30)));
        assertEquals(Optional.empty(), cluster.view().desired().move());
        awaitCall(30, 55, holder, Start.class);
        assertEquals(1, calls(standby, Start.class).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void moveOrUnbanLiftsOnlyTheBanOfItsNode(boolean isMove) {
        begin(Map.of());
        List.of("n2", "n3").forEach(node -> cluster.change(PackageChange.ban(NAME, node, Duration.ofHours(1))));
        cluster.change(isMove ? PackageChange.move(NAME, "n3") : PackageChange.unban(NAME, "n3"));
        assertEquals(Set.of("n2"), cluster.view().desired().ban().keySet());
    }

    @Test
    void runOutlastsAnUnreadableFileButNotAStopDuringItsMaintenance() {
        begin(Map.of());
        holder.hasControl = false;
        cluster.run(10);
        assertEquals(List.of(), calls(holder, Stop.class));
        cluster.beginMaintenance(600);
        cluster.change(PackageChange.stop(NAME));
        awaitCall(0, 3, holder, Stop.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void moveOrStopWaitsForThePackageThatStartsAfterIt(boolean isMove) {
        cluster.operate(operations -> operations.define("web", Map.of()));
        begin(Map.of("before", "web"));
        KvEntry held =
                cluster.store.withPrefix(KvKeys.OWN + KvState.LEADERSHIPS).get(0);
        String follower = held.key().replace(NAME, "web");
        cluster.operate(any -> new Change(new KvWrite.Set(follower, held.value(), held.lease())));

        cluster.change(isMove ? PackageChange.move(NAME, "n2") : PackageChange.stop(NAME));
        cluster.run(20);
        assertEquals(PackageState.HALTING, cluster.shown().state());
        assertEquals(List.of(), calls(holder, Stop.class));

        cluster.operate(any -> new Change(new KvWrite.Unset(follower)));
        awaitCall(0, 3, holder, Stop.class);
    }
}
