package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.jobs.JobCommands;
import io.arewealive.core.failover.jobs.JobEntries;
import io.arewealive.core.failover.leadership.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.leadership.SimLocks;
import io.arewealive.core.failover.rules.ClusterSnapshot;
import io.arewealive.core.failover.rules.Decision;
import io.arewealive.core.failover.rules.LeadershipRules;
import io.arewealive.core.failover.rules.LeaseTiming;
import io.arewealive.core.failover.schedule.JobDecision;
import io.arewealive.core.failover.schedule.ScheduleRules;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The exclusive work of a process. It evaluates the real rules whenever {@code LeadershipController} would. */
final class SimWork {
    private static final List<String> LEADERSHIPS = List.of("a", "b");
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(2));
    private static final long MAX_STOP_NANOS = 170 * MILLI;

    final List<String> names = new ArrayList<>();
    final String exitProof;
    private final Simulation simulation;
    private final SplittableRandom random;
    private final SimProcess process;
    private final ControllerContext context;
    private final LeadershipRules leaderships;
    private final ScheduleRules jobs;
    private final SimLocks locks;
    private final JobOptions options;

    /** The tokens of the tasks and runs that have not stopped, and until when each leadership is certain. */
    private final Map<Long, Long> active = new HashMap<>();

    private long runToken;
    private long wakeNanos = Long.MAX_VALUE;
    private int immediateEvaluations;

    SimWork(Simulation simulation, SimProcess process) {
        this.simulation = simulation;
        this.random = simulation.random;
        this.process = process;
        context = process.context;
        locks = new SimLocks(context);
        exitProof = process.host + "/" + context.incarnation();
        leaderships = new LeadershipRules(context.incarnation(), exitProof, TIMING);
        jobs = new ScheduleRules(context.incarnation(), exitProof, TIMING);
        options = Plan.any(random, JobOptions.DEFAULT, JobOptions.DEFAULT.withRerunIfLost());
    }

    void start() {
        if (simulation.has(Plan.Work.LEADERSHIPS, process.host)) {
            LEADERSHIPS.forEach(name -> leaderships.enter(name, random.nextInt(2), false));
            names.addAll(LEADERSHIPS);
        }
        if (simulation.has(Plan.Work.JOBS, process.host)) {
            DueTimes times = DueTimes.of(Schedule.every(Duration.ofSeconds(2)), options);
            jobs.enter("job", times, true, options, context.clusterTime());
            names.add("job");
        }
        if (simulation.has(Plan.Work.LOCKS, process.host)) {
            lock();
            names.add("lock");
        }
        if (process.host.runsPackages) {
            simulation.packages.add(process);
        }
        context.records().addListener(() -> wakeAfter(0));
        wakeAfter(0);
    }

    private void lock() {
        locks.attempt(Duration.ofMillis(random.nextInt(1_000, 3_000)), lock -> {
            simulation.safety.begins(process, "lock", lock.token(), lock::isHeld);
            process.after(random.nextLong(3 * SECOND), () -> lock.closeAfter(Duration.ofSeconds(random.nextInt(2))));
        });
        process.after(random.nextLong(2 * SECOND), this::lock);
    }

    void snapshotChanged() {
        if (leaderships.isWaitingForTurn() || jobs.isWaitingForOthers()) {
            wakeAfter(0);
        }
    }

    void resign() {
        report(0, () -> leaderships.resign(simulation.any(LEADERSHIPS), Duration.ZERO, now()));
    }

    void close() {
        report(0, () -> LEADERSHIPS.forEach(leaderships::withdraw));
        report(0, () -> jobs.withdrawAll(now()));
    }

    void processEnded(String proof, long delay) {
        report(delay, () -> leaderships.processEnded(proof));
        report(delay, () -> jobs.processEnded(proof));
    }

    private void report(long delay, Runnable fact) {
        process.after(delay, () -> {
            fact.run();
            wakeAfter(0);
        });
    }

    private void wakeAfter(long nanos) {
        long at = simulation.cluster.nanos() + nanos;
        if (at < wakeNanos) {
            wakeNanos = at;
            process.after(nanos + MILLI / 10, () -> {
                if (wakeNanos == at) {
                    evaluate();
                }
            });
        }
    }

    private void evaluate() {
        wakeNanos = Long.MAX_VALUE;
        RecordSnapshot records = context.records().snapshot();
        NodeSnapshot node = context.snapshot().get();
        ClusterSnapshot snapshot = LeadershipStates.snapshot(records, node);
        leaderships.leasesLost(node.keys().freshness()::isLeaseLost);
        leaderships.decide(snapshot, now(), context.wall().get()).forEach(this::execute);
        jobs.leasesLostAt(node.keys().freshness().leasesLostAtNanos());
        jobs.decide(JobEntries.snapshot(records, node.status(), snapshot.quorum()), now(), context.clusterTime())
                .forEach(this::execute);
        long wait = Math.min(leaderships.deadlineNanos(), jobs.deadlineNanos()) - now();
        immediateEvaluations = wait <= 0 ? immediateEvaluations + 1 : 0;
        assertTrue(immediateEvaluations < 20, "busy loop in the rules");
        wakeAfter(process.host.trueNanos(Math.max(0, Math.min(wait, snapshot.complete() ? 10 * SECOND : 20 * MILLI))));
    }

    private void execute(Decision decision) {
        if (decision instanceof Decision.Lead lead) {
            begin(lead.name(), lead.token(), lead.untilNanos());
        } else if (decision instanceof Decision.Stop stop) {
            report(random.nextLong(MAX_STOP_NANOS), () -> {
                active.remove(stop.token());
                leaderships.stopped(stop.name(), stop.token(), now());
            });
        } else if (decision instanceof Decision.Write write) {
            Consumer<Outcome> then = outcome -> report(0, () -> leaderships.written(write.number(), outcome, now()));
            context.store().submit(LeadershipCommands.command(write), write.timeout(), then);
        }
    }

    private void execute(JobDecision decision) {
        if (decision instanceof JobDecision.Begin run) {
            runToken = run.token();
            simulation.safety.runs(process.host, run, options.isRerunIfLost());
            begin(run.name(), run.token(), 0);
            endRun(runToken, !simulation.faults.haveEnded && random.nextInt(3) == 0 ? 12 * SECOND : SECOND);
        } else if (decision instanceof JobDecision.Interrupt) {
            simulation.trace.reached("run interrupted", true);
            endRun(runToken, MAX_STOP_NANOS);
        } else if (decision instanceof JobDecision.Write write) {
            Consumer<Outcome> then = outcome -> report(0, () -> jobs.written(write.number(), outcome));
            context.store().submit(JobCommands.of(write), JobDecision.WRITE_TIMEOUT, then);
        } else {
            assertInstanceOf(JobDecision.Announce.class, decision);
        }
    }

    private void begin(String name, long token, long untilNanos) {
        active.put(token, untilNanos);
        BooleanSupplier works =
                () -> active.containsKey(token) && (now() < active.get(token) || !process.wasJustPaused());
        simulation.safety.begins(process, name, token, works);
    }

    private void endRun(long token, long withinNanos) {
        report(random.nextLong(withinNanos), () -> {
            if (active.remove(token) != null) {
                jobs.ended("job", Optional.empty(), context.clusterTime());
            }
        });
    }

    private long now() {
        return context.nanos().getAsLong();
    }
}
