package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.jobs.JobEntries;
import io.arewealive.core.failover.jobs.JobWrites;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lock.SimLocks;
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

/** The exclusive work of a process. It evaluates the real rules whenever {@code NodeFailover} would. */
final class SimWork {
    private static final List<String> LEADERSHIPS = List.of("a", "b");
    private static final List<String> JOBS = List.of("job", "second job", "third job");
    private static final long MAX_STOP_NANOS = 170 * MILLI;

    final List<String> names = new ArrayList<>();
    final String exitProof;
    private final World world;
    private final SplittableRandom random;
    private final SimProcess process;
    private final ControllerContext context;
    private final LeadershipRules leaderships;
    private final ScheduleRules jobs;
    private final JobWrites jobWrites;
    private final SimLocks locks;
    private final JobOptions options;

    /** The tokens of the tasks and runs that have not stopped, and until when each leadership is certain. */
    private final Map<Long, Long> active = new HashMap<>();

    boolean isClosed;
    int interruptions;
    private final Map<String, Long> runTokens = new HashMap<>();
    private long wakeNanos = Long.MAX_VALUE;
    private int immediateEvaluations;

    SimWork(World world, SimProcess process) {
        this.world = world;
        this.random = world.random;
        this.process = process;
        context = process.context;
        locks = new SimLocks(context, () -> wakeAfter(0));
        exitProof = process.host + "/" + context.incarnation();
        leaderships = new LeadershipRules(context.incarnation(), exitProof, world.timing);
        jobs = new ScheduleRules(context.incarnation(), exitProof, world.timing);
        jobWrites = new JobWrites(this::submit, (outcome, number) -> jobs.written(number, outcome));
        options = Plan.any(random, JobOptions.DEFAULT, JobOptions.DEFAULT.withRerunIfLost());
    }

    void start() {
        if (world.has(Plan.Work.LEADERSHIPS, process.host)) {
            LEADERSHIPS.forEach(name -> leaderships.enter(name, random.nextInt(2), false));
            names.addAll(LEADERSHIPS);
        }
        if (world.has(Plan.Work.JOBS, process.host)) {
            DueTimes times = DueTimes.of(Schedule.every(Duration.ofSeconds(2)), options);
            JOBS.forEach(name -> jobs.enter(name, times, true, options, context.clusterTime()));
            names.addAll(JOBS);
        }
        if (world.has(Plan.Work.LOCKS, process.host)) {
            process.startThread(new LockClient(world, process, locks));
            names.add(SimLocks.NAME);
        }

        context.records().addListener(() -> wakeAfter(0));
        wakeAfter(0);
    }

    /** Reports that the rules have ended work before its time. */
    void interrupted(String what) {
        world.trace.reached(what + " interrupted", true);
        interruptions++;
    }

    /** Returns whether everything has been released after {@link #close}. */
    boolean isDone() {
        return leaderships.isDone() && jobs.isDone() && locks.isDone();
    }

    void snapshotChanged() {
        if (leaderships.isWaitingForTurn() || jobs.isWaitingForOthers() || locks.hasWaiters()) {
            wakeAfter(0);
        }
    }

    void resign() {
        report(0, () -> leaderships.resign(world.any(LEADERSHIPS), Duration.ZERO, now()));
    }

    void close() {
        isClosed = true;
        report(0, locks::close);
        report(0, () -> LEADERSHIPS.forEach(leaderships::withdraw));
        report(0, () -> jobs.withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT, now()));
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
        long at = world.cluster.nanos() + nanos;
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
        LeaseTiming timing = node.longLease().map(world.timing::lengthenedTo).orElse(world.timing);
        leaderships.setTiming(timing);
        jobs.setTiming(timing);
        leaderships.leasesLost(node.keys().freshness()::isLeaseLost);
        leaderships.decide(snapshot, now(), context.wall().get()).forEach(this::execute);
        jobs.leasesLostAt(node.keys().freshness().leasesLostAtNanos());
        jobs.decide(JobEntries.snapshot(records, node.status(), snapshot.quorum()), now(), context.clusterTime())
                .forEach(this::execute);
        jobWrites.flush(now());
        long jobsDue = Math.min(jobs.deadlineNanos(), jobWrites.deadlineNanos());
        long wait = Math.min(locks.tick(), Math.min(leaderships.deadlineNanos(), jobsDue)) - now();
        immediateEvaluations = wait <= 0 ? immediateEvaluations + 1 : 0;
        assertTrue(immediateEvaluations < 20, "busy loop in the rules");
        wakeAfter(process.host.trueNanos(Math.max(0, Math.min(wait, snapshot.complete() ? 10 * SECOND : 20 * MILLI))));
    }

    private void execute(LeadershipDecision decision) {
        if (decision instanceof LeadershipDecision.Lead lead) {
            world.work.reliesOn(lead.token(), process.host.trueNanos(lead.untilNanos()) + MAX_STOP_NANOS);
            begin(lead.name(), lead.token(), lead.untilNanos());
        } else if (decision instanceof LeadershipDecision.Stop stop) {
            interrupted("leader task");
            report(random.nextLong(MAX_STOP_NANOS), () -> {
                active.remove(stop.token());
                leaderships.stopped(stop.name(), stop.token(), now());
            });
        } else if (decision instanceof LeadershipDecision.Write write) {
            Consumer<Outcome> then = outcome -> report(0, () -> leaderships.written(write.number(), outcome, now()));
            context.store().submit(LeadershipCommands.command(write), write.timeout(), then);
        }
    }

    private void execute(JobDecision decision) {
        if (decision instanceof JobDecision.Begin run) {
            jobWrites.begun(run.name(), now());
            runTokens.put(run.name(), run.token());
            world.work.runs(process.host, run, options.isRerunIfLost());
            begin(run.name(), run.token(), 0);
            endRun(run.name(), !world.haveFaultsEnded() && random.nextBoolean() ? 16 * SECOND : SECOND);
        } else if (decision instanceof JobDecision.Interrupt run) {
            interrupted("run");
            endRun(run.name(), MAX_STOP_NANOS);
        } else if (decision instanceof JobDecision.Write write) {
            jobWrites.add(write, now());
        } else {
            assertInstanceOf(JobDecision.Announce.class, decision);
        }
    }

    private void submit(Command command, Consumer<Outcome> then) {
        world.trace.reached("writes of jobs shared", command instanceof Command.WriteEach);
        context.store().submit(command, JobDecision.WRITE_TIMEOUT, outcome -> report(0, () -> then.accept(outcome)));
    }

    private void begin(String name, long token, long untilNanos) {
        active.put(token, untilNanos);
        BooleanSupplier works =
                () -> active.containsKey(token) && (now() < active.get(token) || !process.wasJustPaused());
        world.work.begins(process, name, token, works);
    }

    private void endRun(String job, long withinNanos) {
        long token = runTokens.get(job);
        report(random.nextLong(withinNanos), () -> {
            if (active.remove(token) != null) {
                jobs.ended(job, Optional.empty(), context.clusterTime());
            }
        });
    }

    private long now() {
        return context.nanos().getAsLong();
    }
}
