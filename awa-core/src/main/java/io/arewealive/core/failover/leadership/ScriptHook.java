package io.arewealive.core.failover.leadership;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.hook.SupervisedScript;
import io.arewealive.core.failover.leadership.rules.HookHandoverRules;
import io.arewealive.core.failover.leadership.rules.HookHandoverRules.Stored;
import io.arewealive.core.failover.leadership.rules.HookRecord;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Takeover;
import io.arewealive.internal.DriverRun;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Passes a leadership on to a script hook once the {@link HookHandoverRules} allow the start, executes their writes,
 * and keeps the hook's stop supervisor informed. Each hook has its own thread, so that it delays no other work.
 * Thread-safe.
 */
final class ScriptHook implements LocalHook {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

    /** How long a closing node waits for the last write of its record, and then for this hook's thread. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final ControllerContext context;
    private final Participation part;
    private final DriverRun run;
    private final SupervisedScript script;
    private final Surroundings node;
    private final String recordName;
    private final Thread thread;
    private final Queue<Runnable> pendingFacts = new ConcurrentLinkedQueue<>();
    private volatile Optional<Problem> problem = Optional.empty();
    private volatile Optional<Long> closedNanos = Optional.empty();

    /** The leadership that this node holds; guarded by this. */
    private Optional<Takeover> leading = Optional.empty();

    /** Whether this node is the leader, and has not yet told the run. */
    private volatile boolean isWaiting;

    // used only by the hook's thread
    private final HookHandoverRules rules;
    private String writeFailure = "";

    /**
     * The facts about the node that a script hook needs.
     *
     * @param lease returns the configured lease
     * @param successors returns the nodes that can take over from this node
     */
    record Surroundings(Supplier<Duration> lease, Supplier<List<GuardEndpoint>> successors, Wording wording) {}

    ScriptHook(
            Threads threads,
            ControllerContext context,
            Participation part,
            DriverRun run,
            SupervisedScript script,
            Surroundings node) {
        this.context = context;
        this.part = part;
        this.run = run;
        this.script = script;
        this.node = node;
        this.recordName = part.name() + "/" + run.status().name();
        this.rules = new HookHandoverRules(now());
        this.thread = threads.restarting(
                "awa-hook-" + threads.node() + "-" + run.status().name(), this::work);
        context.records().addListener(this::recordsChanged);
        thread.start();
    }

    @Override
    public DriverRun run() {
        return run;
    }

    @Override
    public Optional<Problem> waitProblem() {
        return isWaiting ? problem : Optional.empty();
    }

    @Override
    public synchronized void leadershipChanging(long token, Optional<LeaderRecord> holder) {
        run.tell(Optional.empty());
        leading = DriverListener.takeover(run, token, holder);
        problem = Optional.empty();
        isWaiting = leading.isPresent();
        LockSupport.unpark(thread);
    }

    @Override
    public void changed(boolean leads, long token) {
        LocalHook.super.changed(leads, token);
        LockSupport.unpark(thread);
    }

    @Override
    public void processEnded(String exitProofDigest) {
        submit(() -> rules.processEnded(exitProofDigest));
    }

    private void submit(Runnable fact) {
        pendingFacts.add(fact);
        LockSupport.unpark(thread);
    }

    private void recordsChanged() {
        if (isWaiting || closedNanos.isPresent()) {
            LockSupport.unpark(thread);
        }
    }

    private synchronized Optional<Takeover> leading() {
        return closedNanos.isPresent() ? Optional.empty() : leading;
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    private void work() {
        while (true) {
            boolean isClosed = closedNanos.isPresent();
            Optional<Takeover> takeover = leading();
            RecordSnapshot records = context.records().snapshot();
            var stored = new Stored(
                    records.revision(LeadershipRecords.HOOKS, recordName),
                    records.find(LeadershipRecords.HOOKS, recordName));
            rules.observe(stored, takeover.map(Takeover::token).orElse(0L), now());
            for (Runnable fact = pendingFacts.poll(); fact != null; fact = pendingFacts.poll()) {
                fact.run();
            }
            script.extendPermission(this::permission, node.successors());
            NodeId self = context.snapshot().get().status().viewerId();
            boolean isStopped =
                    takeover.isEmpty() && run.status().state() == DriverState.STOPPED && !script.isSupervisorStopping();
            if (isStopped) {
                script.dismissSupervisor();
            }
            boolean isAbandoning =
                    isClosed && !isStopped && run.status().problem().isPresent();
            if (takeover.isPresent()) {
                lead(takeover.get(), self, stored);
            } else if (isAbandoning) {
                rules.abandon(self, now()).ifPresent(this::write);
            } else {
                rules.report(self, isStopped, now()).ifPresent(this::write);
            }
            boolean isRecorded = stored.of(self).isPresent();
            boolean awaitsWrite = stored.of(self)
                    .filter(own -> isStopped || (isAbandoning && !own.isAbandoned()))
                    .isPresent();
            if (isClosed && !(awaitsWrite && mayDelayClose())) {
                script.abandon();
                return;
            }
            LockSupport.parkNanos(this, (isStopped && !isRecorded ? IDLE_INTERVAL : POLL_INTERVAL).toNanos());
        }
    }

    private boolean mayDelayClose() {
        return context.hasQuorum() && now() - closedNanos.orElseThrow() < CLOSE_TIMEOUT.toNanos();
    }

    /**
     * Returns the time until the supervisor may stop the program. The supervisor waits half a lease longer than this
     * process, so that it acts only if this process hangs. Its stop still finishes within the record's stop limit.
     */
    private Optional<Duration> permission() {
        Duration left = part.left();
        return left.isZero() && leading().isPresent()
                ? Optional.empty() // the lease has expired, but the hook has not been told to stop
                : Optional.of(left.plus(node.lease().get().dividedBy(2)));
    }

    private void lead(Takeover takeover, NodeId self, Stored stored) {
        if (script.hasExpired(takeover.token())) {
            part.resign(); // the supervisor has stopped the program, and only a new leadership starts it again
            return;
        }
        String name = run.status().name();
        Duration lease = node.lease().get();
        Duration stopLimit = lease.plus(script.stopTimeout());
        boolean isOverdue = rules.isOverdue(stopLimit, lease, now());
        if (script.isSupervisorStopping()) {
            problem = Optional.of(DriverProblems.waitsForSupervisor(name, isOverdue));
            return;
        }
        var own = new HookRecord(
                self,
                takeover.node(),
                takeover.token(),
                stopLimit,
                script.supervise(takeover, this::permission),
                false);
        rules.claim(own, now()).ifPresent(this::write);
        if (rules.mayStart(own)) {
            writeFailure = "";
            start(takeover);
        } else if (stored.revision() != 0 && stored.of(self).isEmpty()) {
            String key = LeadershipRecords.HOOKS.key(recordName);
            problem = Optional.of(DriverProblems.waitsForStop(name, stored.record(), key, isOverdue, node.wording()));
        } else {
            problem = isOverdue ? Optional.of(DriverProblems.notRecorded(name, writeFailure)) : Optional.empty();
        }
    }

    private synchronized void start(Takeover takeover) {
        if (leading.equals(Optional.of(takeover))) {
            isWaiting = false;
            run.tell(leading);
        }
    }

    private void write(HookHandoverRules.Write write) {
        KvWrite change = write.record()
                .map(record -> LeadershipRecords.HOOKS.writeAt(write.revision(), recordName, record))
                .orElseGet(() -> LeadershipRecords.HOOKS.deleteAt(write.revision(), recordName));
        context.write(
                write.lease() == 0 ? change : new KvWrite.All(List.of(new KvWrite.RequireLease(write.lease()), change)),
                WRITE_TIMEOUT,
                outcome -> submit(() -> written(outcome)));
    }

    private void written(Outcome outcome) {
        if (!outcome.isDone()) {
            writeFailure = outcome.message();
            rules.writeFailed(now());
        }
    }

    @Override
    public void close() {
        leadershipChanging(0, Optional.empty());
        run.close();
        closedNanos = Optional.of(now());
        LockSupport.unpark(thread);
        Threads.join(thread, CLOSE_TIMEOUT.multipliedBy(2));
    }
}
