package io.arewealive.test;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.failover.jobs.JobCommands;
import io.arewealive.core.failover.jobs.JobEntries;
import io.arewealive.core.failover.jobs.JobOperations;
import io.arewealive.core.failover.jobs.JobSection;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordCache;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.show.Masking;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the {@link ScheduleRules} of a real node for one job, driven by the manual clock. The job has its own key-value
 * store, so that its writes do not affect the revisions that a test sees. Callers must hold the node's monitor.
 */
final class InMemoryJob {
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(2));
    private static final Map<NodeId, JobSnapshot.Member> NODES =
            Map.of(InMemoryAwa.ID, new JobSnapshot.Member(InMemoryAwa.NODE, NodeState.ONLINE, false));

    /**
     * How far the simulated monotonic time advances each time the schedule is evaluated while the job is not running.
     * {@link ScheduleRules} waits for some time to pass after each write. Without this step, that wait would never
     * finish while the manual clock stands still.
     */
    private static final Duration EVALUATION_TIME = Duration.ofMillis(250);

    private final String name;
    private final NodeContext node;
    private final TaskThreads threads;
    private final ScheduleRules rules = new ScheduleRules(1, "", TIMING);
    private final KvState store = new KvState();
    private final RecordCache records = new RecordCache();
    private Optional<Registered> registered = Optional.empty();
    private Optional<Thread> running = Optional.empty();
    private Optional<ManualClock.Timer> timer = Optional.empty();
    private Duration stopTimeout = Duration.ZERO;
    private Instant evaluatedAt;
    private long nanos;

    /**
     * One registration of a task. The identity object distinguishes registrations, because the same task may be
     * registered again.
     */
    private record Registered(JobTask task, Object identity) {}

    InMemoryJob(String name, NodeContext node, TaskThreads threads) {
        this.name = name;
        this.node = node;
        this.threads = threads;
        this.evaluatedAt = node.clock.instant();
    }

    Registration register(DueTimes times, boolean catchesUp, JobOptions options, JobTask task) {
        var own = Optional.of(new Registered(task, new Object()));
        registered = own;
        stopTimeout = options.stopTimeout().orElse(JobOptions.DEFAULT_STOP_TIMEOUT);
        rules.enter(name, times, catchesUp, options, node.clock.instant());
        evaluate();
        return () -> node.change(() -> {
            if (registered.equals(own)) {
                registered = Optional.empty();
                rules.withdraw(name, advanceNanos());
                if (ScheduleRules.timeAfterRemoval(options).isEmpty() && isRunning()) {
                    rules.interruptedByRemoval(name);
                    interrupt();
                }
                evaluate();
            }
        });
    }

    /**
     * Removes the job because the node is stopping, and returns how long its current run may take to finish, in real
     * time.
     */
    Duration withdraw() {
        registered = Optional.empty();
        rules.withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT, advanceNanos());
        evaluate();
        return stopTimeout;
    }

    boolean isRunning() {
        return running.isPresent();
    }

    void interrupt() {
        running.ifPresent(threads::stop);
    }

    /** Reevaluates the job after a quorum change. Without a quorum, a run loses its lease immediately. */
    void quorumChanged() {
        rules.leasesLost(time -> !node.hasQuorum());
        evaluate();
    }

    /**
     * Returns the write that performs an operation.
     *
     * @throws io.arewealive.core.records.RejectedException if the operation is not possible
     */
    KvWrite writeFor(JobOperation operation) {
        return new KvWrite.All(new JobOperations(snapshot(), node.clock.instant())
                .change(operation, name, "operator")
                .writes());
    }

    void change(KvWrite write) {
        apply(write);
        evaluate();
    }

    JobSection status() {
        return JobSection.of(snapshot(), node.clock.instant());
    }

    private void evaluate() {
        List<JobDecision> decisions;
        do {
            decisions = rules.decide(snapshot(), advanceNanos(), node.clock.instant());
            decisions.forEach(this::execute);
        } while (!decisions.isEmpty() || rules.deadlineNanos() <= nanos);
        timer.ifPresent(node.clock::cancel);
        timer = Optional.of(rules.deadlineNanos())
                .filter(deadline -> deadline != Long.MAX_VALUE)
                .map(deadline -> node.clock.at(evaluatedAt.plusNanos(deadline - nanos), this::evaluate));
    }

    /**
     * Advances and returns the simulated monotonic time for {@link ScheduleRules}. While the job is running, this time
     * follows the manual clock. Otherwise, each call advances the time by {@link #EVALUATION_TIME}.
     */
    private long advanceNanos() {
        Instant now = node.clock.instant();
        nanos += (isRunning() ? Duration.between(evaluatedAt, now) : EVALUATION_TIME).toNanos();
        evaluatedAt = now;
        return nanos;
    }

    private JobSnapshot snapshot() {
        return new JobSnapshot(
                InMemoryAwa.ID,
                InMemoryAwa.NODE,
                true,
                node.hasQuorum(),
                JobEntries.of(records.snapshot()),
                NODES,
                Instant.MIN);
    }

    private void execute(JobDecision decision) {
        if (decision instanceof JobDecision.Write write) {
            rules.written(write.number(), apply(JobCommands.writeOf(write)).outcome(CommandId.madeAt(0), false));
        } else if (decision instanceof JobDecision.Begin run) {
            begin(registered.orElseThrow().task(), run);
        } else if (decision instanceof JobDecision.Interrupt) {
            interrupt();
        } else if (decision instanceof JobDecision.BrokenJob broken) {
            node.failed("the search for the next due time of the job " + name, broken.cause());
        }
    }

    private CommandResult apply(KvWrite write) {
        store.startTokensAfter(node.lastToken());
        CommandResult result = store.apply(
                write, new WriteContext("", node.clock.millis(), Store.MAX_BYTES, records::changed, lease -> {}));
        node.tokenGranted(store.totals().lastLease());
        return result;
    }

    private void begin(JobTask task, JobRun run) {
        Thread thread = threads.start(name, () -> {
            Optional<String> thrown = call(task, run);
            node.change(() -> {
                running = Optional.empty();
                rules.ended(name, thrown, node.clock.instant());
                evaluate();
            });
        });
        running = Optional.of(thread);
        threads.expectEnd(thread);
    }

    private Optional<String> call(JobTask task, JobRun run) {
        try {
            task.run(run);
            return Optional.empty();
        } catch (Throwable e) {
            node.failed("the scheduled task " + name, e);
            return Optional.of(Masking.CREDENTIALS.apply(e.toString()));
        }
    }
}
