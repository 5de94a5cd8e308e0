package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.leadership.rules.Succession;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordCache;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.simulation.StoreCommands;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Effort;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of several nodes and the real store in virtual time. Writes and stops take random times. */
@Tag("slow")
class BalancingGroupTest {

    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(2));
    private static final long STEP_NANOS = Duration.ofMillis(5).toNanos();

    private final KvState store = new KvState();
    private final RecordCache records = new RecordCache();
    private final List<Instance> instances = new ArrayList<>();
    private final Map<String, Instance> leaders = new TreeMap<>();
    private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private Random random = new Random(1);
    private int partitions = 64;
    private Duration failsAfter = Duration.ofSeconds(5);
    private long nanos;
    private int elections;
    private int renewals;
    private int withdrawals;
    private int healthyStops;

    @ParameterizedTest
    @MethodSource("seeds")
    void sharesStayEvenWithTheFewestMovesWhileInstancesComeAndGo(int seed) {
        random = new Random(seed);
        partitions = seed % 8 == 0 ? 300 : 1 + random.nextInt(70);
        start();
        run(12);
        for (int change = 0; change < 8; change++) {
            int needed;
            elections = 0;
            if (instances.size() == 1 || random.nextInt(3) > 0) {
                start();
                needed = partitions / instances.size();
            } else {
                Instance leaving = instances.get(random.nextInt(instances.size()));
                needed = leaving.count();
                leaving.end(random.nextBoolean());
            }
            run(25);

            assertEven();
            assertEquals(needed, elections, "moves of change " + change);
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Effort.of(5, 100));
    }

    @ParameterizedTest
    @CsvSource({"900, 32", "60000, 0"})
    void othersWaitBrieflyForASlowInstanceWithLessThanItsShare(int busyMillis, int share) {
        Instance leaving = start();
        start();
        run(25);
        Instance slow = start();
        run(3);

        slow.busyUntilNanos = nanos + Duration.ofMillis(busyMillis).toNanos();
        leaving.end(false);

        assertEquals(share, slow.count());
        assertEquals(64, leaders.size());
        assertEquals(1, withdrawals);
    }

    @Test
    void instanceThatStaysOnlyBrieflyMovesNothing() {
        Instance first = start();
        run(1);
        Instance second = start();
        run(9);
        second.end(true);
        run(15);

        assertEquals(64, first.count());
        assertEquals(64, elections);
    }

    @Test
    void nodesInMaintenanceWithLowerPriorityWithoutTaskOrWithoutTheGroupGetNone() {
        Instance first = start();
        run(1);
        start().isInMaintenance = true;
        start().forAll((rules, name) -> rules.enter(name, -1, false));
        start().forAll((rules, name) -> rules.hasWork(name, false));
        start().forAll((rules, name) -> rules.setGroup(name, ""));
        run(25);

        assertEquals(64, first.count());
        assertEquals(64, elections);
    }

    @Test
    void eachGroupIsEvenByItself() {
        BiConsumer<LeadershipRules, String> twoGroups =
                (rules, name) -> rules.setGroup(name, name.length() == 2 ? "ten" : "rest");
        start().forAll(twoGroups);
        run(1);
        Instance second = start();
        second.forAll(twoGroups);
        run(12);

        assertEquals(32, second.count());
        assertEquals(
                5,
                IntStream.range(0, 10)
                        .filter(n -> leaders.get("p" + n) == second)
                        .count());
    }

    @Test
    void leadershipDoesNotReturnToTheNodeThatResigned() {
        start();
        start();
        run(25);
        Instance failing = leaders.get("p0");

        failing.after(0, () -> failing.rules.resign("p0", Duration.ofSeconds(1), nanos));
        run(25);

        assertNotSame(failing, leaders.get("p0"));
        assertEven();
    }

    @Test
    void predictedSuccessorsTakeOver() {
        Instance lost = start();
        start();
        start();
        run(25);
        Map<String, String> next = Succession.next(
                lost.snapshot().leadershipStates(), lost.snapshot().nodes());
        next.keySet().removeIf(name -> leaders.get(name) != lost);

        lost.end(true);
        run(1);

        assertTrue(next.size() >= 21);
        next.forEach((name, node) -> assertEquals(node, leaders.get(name).name));
    }

    @Test
    void manyLeasesShareTheirRenewals() {
        partitions = 300;
        start();
        run(5);

        renewals = 0;
        run(9);

        assertTrue(renewals <= 40, renewals + " writes in 20 intervals");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void chosenMoveKeepsTheLeaseUntilTheTaskHasEndedAndWarnsAfterAMinute(boolean isPreempted) {
        partitions = isPreempted ? 1 : 2;
        Instance slow = start();
        slow.forAll((rules, name) -> rules.enter(name, 0, isPreempted));
        slow.stopSeconds = 90;
        run(1);
        Instance second = start();
        second.forAll((rules, name) -> rules.enter(name, isPreempted ? 1 : 0, isPreempted));

        run(65);
        assertEquals(List.of(), problems());
        run(10);
        assertEquals(0, second.count());
        assertTrue(problems().get(0).remedy().matches(".*awa kv lease revoke --force \\d+"), problems()::toString);

        run(30);
        assertEquals(1, second.count());
        assertEquals(List.of(), problems());
    }

    @Test
    void forcedMoveLeavesTheOtherLeasesOfTheNode() {
        partitions = 8;
        Instance slow = start();
        slow.stopSeconds = 300;
        run(1);
        Instance second = start();
        run(75);
        String forced = problems().get(0).subject().substring("leadership ".length());

        leaders.remove(forced);
        slow.apply(new Command.Write(new KvWrite.Revoke(LeadershipController.tokenOf(forced, records.snapshot()))));
        run(10);

        assertEquals(1, second.count());
        assertEquals(3, problems().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 12, 64})
    void instanceWhoseTasksFailIsOfferedLessAndLessUntilItIsRepaired(int size) {
        partitions = size;
        start();
        start();
        run(25);
        Instance broken = start();
        broken.fails = name -> true;
        run(20);

        healthyStops = 0;
        run(50);
        assertEquals(0, healthyStops);
        run(20 * 60);
        int early = healthyStops;
        healthyStops = 0;
        run(20 * 60);
        assertTrue(early <= 10 && healthyStops < early, early + ", then " + healthyStops);

        broken.fails = name -> false;
        run(40 * 60);
        assertEven();
    }

    @Test
    void taskThatFailsEverywhereDoesNotKeepANewInstanceFromItsShare() {
        partitions = 7;
        start().fails = "p0"::equals;
        run(20);
        Instance second = start();
        second.fails = "p0"::equals;

        run(60);

        assertTrue(leaders.get("p0") == second ? second.count() >= 3 : second.count() >= 2);
    }

    @Test
    void preferredInstanceWhoseTaskFailsPreemptsLessAndLessOften() {
        partitions = 1;
        start().forAll((rules, name) -> rules.enter(name, 0, true));
        run(1);
        Instance broken = start();
        broken.forAll((rules, name) -> rules.enter(name, 1, true));
        broken.fails = name -> true;

        run(10 * 60);

        assertEquals(4, healthyStops);
    }

    @Test
    void failureOfATaskIsShownWhileItsNextAttemptMayStillFail() {
        partitions = 1;
        Instance only = start();
        only.fails = name -> true;
        run(10);
        only.fails = name -> false;

        run(9 * 60);
        assertEquals(
                List.of(ProblemCode.LEADER_TASK_FAILED),
                problems(only).stream().map(Problem::code).toList());
        run(2 * 60);
        assertEquals(List.of(), problems(only));
    }

    @Test
    void tasksThatFailEverywhereAreOneWarningUntilTheyHaveWorkedForAMinute() {
        partitions = 6;
        Instance[] all = {start(), start(), start()};
        Stream.of(all).forEach(each -> each.fails = name -> true);
        run(60);
        assertEquals(List.of(Severity.WARNING), severities(all));

        Stream.of(all).forEach(each -> each.fails = name -> false);
        run(50);
        assertEquals(List.of(Severity.WARNING), severities(all));
        run(30);
        assertEquals(List.of(Severity.INFO), severities(all));
    }

    @Test
    void taskThatFailsEveryFiveMinutesRemainsAWarning() {
        partitions = 1;
        failsAfter = Duration.ofMinutes(5);
        Instance only = start();
        only.fails = name -> true;
        run(5 * 60 + 10);

        for (int i = 0; i < 40; i++) {
            assertEquals(List.of(Severity.WARNING), severities(only), "after " + i + " half minutes");
            run(30);
        }
    }

    @Test
    void avoidedInstanceHandsOverAfterTheGracePeriodAndGetsItsShareBackWhenItIsFit() {
        partitions = 6;
        Instance sick = start();
        Instance unknown = start();
        Instance fit = start();
        fit.fitness = Fitness.FIT;
        run(30);
        assertEven();

        sick.fitness = Fitness.AVOIDED;
        run(28);
        assertEquals(2, sick.count());
        run(30);
        assertEquals(List.of(0, 3, 3), List.of(sick.count(), unknown.count(), fit.count()));

        sick.fitness = Fitness.IMPAIRED;
        run(60);
        assertEquals(0, sick.count());

        sick.fitness = Fitness.FIT;
        run(30);
        assertEven();
    }

    @Test
    void avoidedInstanceKeepsItsTasksUnlessAnotherIsKnownToBeUp() {
        partitions = 4;
        Instance sick = start();
        Instance other = start();
        run(30);
        sick.fitness = Fitness.AVOIDED;

        for (Fitness fitness : List.of(Fitness.UNKNOWN, Fitness.IMPAIRED)) {
            other.fitness = fitness;
            run(60);
            assertEquals(2, sick.count(), fitness.toString());
        }
    }

    @Test
    void flappingCheckMovesNoTask() {
        partitions = 4;
        Instance flapping = start();
        start().fitness = Fitness.FIT;
        run(30);
        int before = elections;

        for (int round = 0; round < 5; round++) {
            flapping.fitness = Fitness.AVOIDED;
            run(20);
            flapping.fitness = Fitness.IMPAIRED;
            run(5);
        }

        assertEquals(before, elections);
    }

    private List<Severity> severities(Instance... online) {
        return problems(online).stream().map(Problem::severity).toList();
    }

    /** Returns the problems that the oldest instance reports. */
    private List<Problem> problems(Instance... online) {
        List<NodeStatus> nodes = Stream.of(online)
                .map(each -> NodeStatus.COLUMNS.with(
                        Statuses.node(each.name, NodeState.ONLINE, ""), Map.of("id", each.id.toString())))
                .toList();
        ClusterStatus status = Statuses.seenBy(instances.get(0).id, nodes, true, true);
        return LeaderTaskProblems.of(records.snapshot(), status, name -> false, Wording.COMMANDS);
    }

    /** Ends a lease after its time, unless it is renewed. */
    private void expireLater(long lease) {
        var writer = new WriteContext("", 0, 1 << 20, records::changed, other -> {});
        store.term(lease)
                .ifPresent(term ->
                        at(Duration.ofMillis(term.millis()), () -> store.expire(lease, term.renewals(), writer)));
    }

    private void at(Duration delay, Runnable action) {
        agenda.computeIfAbsent(nanos + delay.toNanos(), unused -> new ArrayList<>())
                .add(action);
    }

    private void assertEven() {
        List<Integer> counts = instances.stream().map(Instance::count).toList();
        assertEquals(partitions, leaders.size());
        assertTrue(Collections.max(counts) - Collections.min(counts) <= 1, counts::toString);
    }

    private Instance start() {
        var instance = new Instance();
        instance.forAll((rules, name) -> {
            rules.enter(name, 0, false);
            rules.setGroup(name, "queue");
            rules.hasWork(name, true);
        });
        instances.add(instance);
        return instance;
    }

    private void run(int seconds) {
        for (long end = nanos + Duration.ofSeconds(seconds).toNanos(); nanos < end; nanos += STEP_NANOS) {
            while (!agenda.isEmpty() && agenda.firstKey() <= nanos) {
                agenda.pollFirstEntry().getValue().forEach(Runnable::run);
            }
            instances.forEach(Instance::decide);
        }
    }

    private final class Instance {

        final NodeId id = new NodeId(new UUID(random.nextLong(), 1));
        final String name = id.toString();
        final LeadershipRules rules = new LeadershipRules(1, name, TIMING);
        boolean isInMaintenance;
        Fitness fitness = Fitness.UNKNOWN;
        Predicate<String> fails = task -> false;
        int stopSeconds;
        long busyUntilNanos;
        long seenRevision = -1;

        void forAll(BiConsumer<LeadershipRules, String> action) {
            IntStream.range(0, partitions).forEach(number -> action.accept(rules, "p" + number));
        }

        int count() {
            return Collections.frequency(leaders.values(), this);
        }

        void end(boolean isKilled) {
            if (isKilled) {
                leaders.values().removeIf(this::equals);
                instances.forEach(other -> other.after(3, () -> other.rules.processEnded(name)));
            } else {
                after(0, () -> forAll(LeadershipRules::withdraw));
                run(2);
            }
            instances.remove(this);
        }

        ClusterSnapshot snapshot() {
            Map<NodeId, ObservedNode> nodes = new TreeMap<>();
            instances.forEach(each -> nodes.put(
                    each.id, new ObservedNode(each.name, true, false, each.isInMaintenance, false, each.fitness)));
            return new ClusterSnapshot(
                    id, name, true, LeadershipStates.of(records.snapshot()).leaderships(), nodes, true);
        }

        void decide() {
            if (nanos >= busyUntilNanos && (seenRevision != records.revision() || rules.deadlineNanos() <= nanos)) {
                seenRevision = records.revision();
                rules.decide(snapshot(), nanos, Instant.EPOCH).forEach(this::execute);
            }
        }

        void execute(LeadershipDecision decision) {
            if (decision instanceof LeadershipDecision.Lead lead) {
                Instance before = leaders.put(lead.name(), this);
                assertTrue(before == null || before == this, "two leaders");
                elections += before == null ? 1 : 0;
                if (before == null && fails.test(lead.name())) {
                    at(
                            failsAfter,
                            () -> after(
                                    0,
                                    () -> rules.taskFailed(
                                            lead.name(), "no license", failsAfter, Duration.ofSeconds(1), nanos)));
                }
            } else if (decision instanceof LeadershipDecision.Stop stop) {
                healthyStops += fails.test(stop.name()) ? 0 : 1;
                at(
                        Duration.ofSeconds(stopSeconds),
                        () -> after(20, () -> {
                            leaders.remove(stop.name());
                            rules.stopped(stop.name(), stop.token(), nanos);
                        }));
            } else if (decision instanceof LeadershipDecision.Write write) {
                renewals += write instanceof LeadershipDecision.Renew ? 1 : 0;
                withdrawals += write instanceof LeadershipDecision.Withdraw ? 1 : 0;
                after(4, () -> rules.written(write.number(), apply(LeadershipCommands.command(write)), nanos));
            }
        }

        Outcome apply(Command command) {

            var context = new WriteContext(
                    KvKeys.ownAuthor(name), 0, 1 << 20, records::changed, BalancingGroupTest.this::expireLater);
            return StoreCommands.apply(command, store, context).outcome(CommandId.madeAt(0), false);
        }

        void after(int maxSteps, Runnable action) {
            agenda.computeIfAbsent(nanos + random.nextInt(maxSteps + 1) * STEP_NANOS, unused -> new ArrayList<>())
                    .add(() -> {
                        action.run();
                        seenRevision = -1;
                    });
        }
    }
}
