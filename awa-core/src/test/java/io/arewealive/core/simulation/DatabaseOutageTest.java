package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.node.Lifetime;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Effort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications and their operators see of a database outage with the default settings, in virtual time. */
@Tag("slow")
class DatabaseOutageTest {
    private static final Duration RECOVERY = Duration.ofSeconds(30);

    private enum Outage {
        DOWN,
        HANG
    }

    @ParameterizedTest
    @CsvSource({"2, DOWN, false", "2, HANG, true", "3, DOWN, true", "3, HANG, false", "5, DOWN, true", "5, HANG, true"})
    void runningWorkAndReadsContinueDuringAShortOutage(int size, Outage outage, boolean isBusy) {
        for (int seed = 1; seed <= Effort.of(1, 20); seed++) {
            Run.of(seed, size, isBusy, List.of(Plan.Work.LEADERSHIPS), run -> {
                run.begin(outage, 7);
                run.cluster.run(Duration.ofSeconds(3));
                assertTrue(run.canRead(size));
                run.cluster.run(RECOVERY);

                assertEquals(0, run.interruptions());
                assertEquals(List.of(), run.alerts(Severity.CRITICAL));
            });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void outageOfThreeSecondsRaisesNoAlert(int size) {
        for (Outage outage : Outage.values()) {
            Run.of(1, size, true, List.of(Plan.Work.LEADERSHIPS), run -> {
                run.begin(outage, 3);
                run.cluster.run(RECOVERY);

                assertEquals(List.of(), run.world.inbox.notices);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"1, DOWN, false", "1, HANG, true", "3, DOWN, false", "3, DOWN, true", "3, HANG, false", "3, HANG, true"
    })
    void leaderTasksUsuallySurviveTenSecondsAndNobodyIsPaged(int size, Outage outage, boolean isBusy) {
        int seeds = size == 1 ? 1 : Effort.of(5, 40);
        List<Integer> interruptions = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            Run.of(seed, size, isBusy, List.of(Plan.Work.LEADERSHIPS), run -> {
                run.begin(outage, 10);
                run.cluster.run(RECOVERY);

                interruptions.add(run.interruptions());
                assertEquals(List.of(), run.alerts(Severity.CRITICAL));
                assertTrue(run.alerts(Severity.WARNING).size() <= 1);
            });
        }

        assertTrue(
                size == 1 || interruptions.stream().filter(count -> count == 0).count() > seeds / 2,
                interruptions::toString);
    }

    @ParameterizedTest
    @CsvSource({"1, DOWN", "2, HANG", "3, DOWN"})
    void longOutageStopsWorkAndRaisesOneAlertThatNamesTheDatabase(int size, Outage outage) {
        Run.of(1, size, true, List.of(Plan.Work.LEADERSHIPS, Plan.Work.JOBS, Plan.Work.LOCKS), run -> {
            run.begin(outage, 120);
            run.cluster.run(Duration.ofSeconds(15));
            long stopped = run.cluster.nanos();
            run.cluster.run(Duration.ofSeconds(104));

            assertTrue(run.simulation.work.workedNanos.values().stream().allMatch(nanos -> nanos < stopped));
            assertFalse(run.canRead(size));
            run.simulation.progress.requireWork("the outage");
            run.cluster.run(RECOVERY);
            assertEquals(List.of("raised", "cleared"), run.world.inbox.statesOf(ProblemCode.NO_QUORUM));
            assertEquals(1, run.alerts(Severity.CRITICAL).size());
            assertTrue(run.alerts(Severity.CRITICAL).get(0).message().contains("missing: the database"));
            assertEquals(List.of(), run.alerts(Severity.WARNING));
            assertEquals(1, run.cluster.host(1).epoch.number());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void voterReplacesALeaderThatAloneHasLostTheDatabase(boolean isBusy) {
        for (int seed = 1; seed <= Effort.of(2, 20); seed++) {
            Run.of(seed, 3, isBusy, List.of(Plan.Work.LEADERSHIPS), run -> {
                SimHost leader = run.leader();
                run.database.cutOff.add(leader.id);
                run.cluster.run(Duration.ofSeconds(10));

                assertNotEquals(leader, run.leader());
                run.simulation.progress.requireWork("the handover");
                assertEquals(0, run.interruptions());
            });
        }
    }

    /** The simulator checks that no work overlaps, and that no due time runs twice. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void replacementContinuesQuietlyWhileAllInstancesAreCutOff(int size) {
        Run.of(1, size, false, List.of(Plan.Work.LEADERSHIPS, Plan.Work.JOBS, Plan.Work.KEYS), run -> {
            List<SimHost> previous = run.simulation.running();
            previous.forEach(host -> run.database.cutOff.add(host.id));
            previous.forEach(host -> run.cluster.network.cut(host.number(), size + 1));
            run.simulation.add(Optional.empty());
            run.simulation.progress.requireWorkOn(List.of(run.cluster.host(size + 1)), "the partition");
            run.cluster.run(Duration.ofMinutes(Effort.of(1, 60)));
            run.cluster.network.heal();
            run.database.cutOff.clear();

            run.simulation.progress.requireWork("the end of the partition");
            assertEquals(List.of(), run.world.inbox.statesOf(ProblemCode.CLUSTER_OUTAGE));
        });
    }

    @ParameterizedTest
    @CsvSource({"21, true", "22, false"})
    void lossOfAllVotersRaisesAnAlertOnlyIfTheyMayHaveCommittedWithoutTheDatabase(int protocol, boolean mayBeLost) {
        Run.of(1, 2, false, List.of(), run -> {
            run.cluster.host(2).protocol = protocol;
            run.cluster.run(RECOVERY);
            run.simulation.faults.retire(run.simulation.running(), false);
            run.simulation.add(Optional.empty());
            run.cluster.run(RECOVERY.multipliedBy(3));

            assertEquals(
                    mayBeLost ? List.of("raised", "cleared") : List.of(),
                    run.world.inbox.statesOf(ProblemCode.CLUSTER_OUTAGE));
            assertEquals(
                    mayBeLost,
                    run.cluster
                            .host(3)
                            .snapshot()
                            .keys()
                            .view()
                            .find("awa/last-recovery")
                            .isPresent());
        });
    }

    /** A cluster that has worked for a while. */
    private static final class Run {
        final AlertWorld world;
        final Simulation simulation;
        final LocalCluster cluster;
        final SimDatabase database;
        private int earlierInterruptions;

        private Run(long seed, Plan plan) {
            world = new AlertWorld(seed, Trace.Detail.NONE, plan);
            simulation = world.simulation;
            cluster = simulation.cluster;
            database = cluster.database.orElseThrow();
            database.timeout = Duration.ofSeconds(15);
        }

        static void of(long seed, int size, boolean isBusy, List<Plan.Work> work, Consumer<Run> test) {
            var plan = new Plan(
                    size,
                    3,
                    SizeLimits.STANDARD,
                    Plan.Discovery.DATABASE,
                    false,
                    Lifetime.EPHEMERAL,
                    Protocol.VERSION,
                    work,
                    List.of(),
                    0,
                    "-",
                    QuorumSetting.MIXED,
                    false);
            var run = new Run(seed, plan);
            run.simulation.run(
                    () -> {
                        run.warmUp(isBusy);
                        test.accept(run);
                    },
                    () -> {});
        }

        private void warmUp(boolean isBusy) {
            if (isBusy) {
                var write = new Command.Write(new KvWrite.Set("busy", KvValue.of("value"), 0));
                simulation.repeat(
                        SECOND / 10,
                        () -> simulation
                                .process(simulation.any(simulation.running()))
                                .context
                                .store()
                                .submit(write, Duration.ofSeconds(5), outcome -> {}));
            }
            cluster.run(Duration.ofMillis(simulation.random.nextInt(10_000, 20_000)));
            earlierInterruptions = interruptions();
        }

        void begin(Outage outage, int seconds) {
            if (outage == Outage.HANG) {
                database.hangsUntilNanos = cluster.nanos() + seconds * SECOND;
            } else {
                database.isUnavailable = true;
                cluster.after(seconds * SECOND, () -> database.isUnavailable = false);
            }
        }

        boolean canRead(int number) {
            List<Object> answers = new ArrayList<>();
            simulation
                    .process(cluster.host(number))
                    .request(token -> new Input.ReadKey(token, "key", SECOND / 2), answers::add);
            cluster.runUntil(Duration.ofSeconds(1), "an answer", () -> !answers.isEmpty());
            return answers.get(0) instanceof Reading.Found;
        }

        SimHost leader() {
            return simulation.running().stream()
                    .filter(host -> host.raft().role() == RaftRole.LEADER)
                    .findAny()
                    .orElseThrow();
        }

        int interruptions() {
            return simulation.running().stream()
                            .mapToInt(host -> simulation.process(host).work.interruptions)
                            .sum()
                    - earlierInterruptions;
        }

        List<Problem> alerts(Severity severity) {
            return world.inbox.notices.stream()
                    .flatMap(notice -> notice.transitions().stream())
                    .filter(alert -> alert.isOpen() && alert.report().severity() == severity)
                    .distinct()
                    .map(alert -> alert.report().problem())
                    .toList();
        }
    }
}
