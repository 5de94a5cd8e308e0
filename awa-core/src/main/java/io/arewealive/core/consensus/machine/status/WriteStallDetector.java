package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Detects that the cluster has a quorum but commits nothing. Voters answer heartbeats without using their disks, so the
 * quorum alone does not reveal such a stall.
 *
 * <p>The Raft leader measures how long its uncommitted entries have waited without any commit, and the other nodes take
 * the result from the leader's facts. The measurement continues across leader changes, but leaves out pauses of this
 * process and periods without a quorum. Called from the node's loop only.
 */
public final class WriteStallDetector {

    /**
     * Writes count as delayed after waiting this long. The value equals the default lease duration, because by then the
     * recorded holders of leaderships may have lost their leases and stopped their work.
     */
    private static final Duration DELAY = Duration.ofSeconds(2);

    /**
     * The wait after which writes count as stalled. It exceeds the timeout for a hanging disk, so that a leader with a
     * hanging disk is replaced first.
     */
    private static final Duration STALL = Duration.ofSeconds(15);

    private final MachineContext context;
    private long commit;
    private long lastTickNanos;
    private long waitedNanos;
    private boolean wasWaiting;

    public WriteStallDetector(MachineContext context) {
        this.context = context;
    }

    /** Updates this node's view of the write progress. Returns true if it has changed. */
    public boolean tick() {
        RaftView raft = context.raft();
        boolean hasCommitted = raft.commit() != commit;
        // A leader whose database fails counts as waiting even if its log is idle, because the next write would wait.
        boolean lacksDatabase = raft.membership().usesDatabase()
                && raft.database().isLate()
                && !context.discovery().isReached();
        boolean isPending = raft.lastIndex() > raft.commit() || lacksDatabase;
        long now = context.clock().activeNanos();
        if (hasCommitted || !isPending) {
            waitedNanos = 0;
        } else if (wasWaiting) {
            waitedNanos += Math.max(0, now - lastTickNanos);
        }
        commit = raft.commit();
        lastTickNanos = now;
        wasWaiting = isPending && raft.quorum();

        WriteProgress before = context.member().writeProgress();
        WriteProgress known = hasCommitted ? WriteProgress.NORMAL : before;
        WriteProgress next;
        if (context.isLeader()) {
            next = isPending ? worse(measured(), known) : WriteProgress.NORMAL;
        } else {
            next = reportedByLeader().orElse(known);
        }
        if (next == before) {
            return false;
        }
        context.member().writeProgressChanged(next);
        context.changes().changedNow();
        if (next == WriteProgress.STALLED || before == WriteProgress.STALLED) {
            report(next == WriteProgress.STALLED);
        }
        return true;
    }

    /** Publishes a local event, which also appears in this node's log and as a JMX notification. */
    private void report(boolean isStalled) {
        if (!isStalled) {
            context.localEvents()
                    .add(EventType.DEGRADED, Severity.INFO, "cluster", "writes complete again", Map.of("over", "true"));
            return;
        }
        boolean isMuted = context.state()
                .failureDecisions()
                .maintenances()
                .ofCluster(context.wallMillis())
                .isPresent();
        String message = problem(context).orElseThrow().message();
        context.localEvents()
                .add(
                        EventType.DEGRADED,
                        isMuted ? Severity.INFO : Severity.CRITICAL,
                        "cluster",
                        message,
                        Map.of("problem", message));
    }

    private WriteProgress measured() {
        if (waitedNanos >= STALL.toNanos()) {
            return WriteProgress.STALLED;
        }
        return waitedNanos >= DELAY.toNanos() ? WriteProgress.DELAYED : WriteProgress.NORMAL;
    }

    private static WriteProgress worse(WriteProgress one, WriteProgress other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /**
     * Returns the write progress that the leader reports. A reported stall is ignored if this node has since seen a
     * later commit.
     */
    private Optional<WriteProgress> reportedByLeader() {
        if (!context.raft().quorum()) {
            return Optional.empty();
        }
        Optional<NodeFacts> facts = context.raft().leader().flatMap(context.peers()::factsOf);
        return facts.map(leader -> leader.applied() >= commit ? leader.writeProgress() : WriteProgress.NORMAL);
    }

    /**
     * Returns the problem for delayed or stalled writes. Delayed writes are only informational, and stalled writes are
     * critical.
     */
    static Optional<Problem> problem(MachineContext context) {
        WriteProgress progress = context.member().writeProgress();
        if (progress == WriteProgress.NORMAL) {
            return Optional.empty();
        }
        String disks = voters(context, voter -> !canWrite(context, voter));
        String offline = voters(context, voter -> !context.isOnline(voter));
        List<String> causes = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        if (!disks.isEmpty()) {
            causes.add("the disk is full or hangs on " + disks);
            remedies.add("free disk space on " + disks + ", or repair the disk");
        }
        if (!offline.isEmpty()) {
            causes.add("offline: " + offline);
            remedies.add("start " + offline);
        }
        if (context.raft().membership().usesDatabase()
                && context.setup().joinOptions().discovery().isPresent()
                && !context.discovery().isReached()) {
            causes.add("the database fails"
                    + context.discovery().logFailure().map(why -> ": " + why).orElse(""));
            remedies.add("repair the database");
        }
        boolean isStalled = progress == WriteProgress.STALLED;
        return Optional.of(new Problem(
                ProblemCode.WRITES_STALLED,
                isStalled ? Severity.CRITICAL : Severity.INFO,
                "cluster",
                (isStalled
                                ? "writes are stalled: none has completed for at least " + STALL.toSeconds()
                                        + " s, so leases cannot be renewed and exclusive work stops"
                                : "writes are delayed, so the state of exclusive work is unknown")
                        + causes.stream().map(cause -> "; " + cause).collect(Collectors.joining()),
                remedies.isEmpty()
                        ? "check the disks and logs of the voters, the network between them, and any database in the quorum"
                        : String.join("; or ", remedies) + "; writes then resume automatically"));
    }

    private static boolean canWrite(MachineContext context, NodeId voter) {
        return voter.equals(context.self())
                ? context.member().disk() == DiskState.WORKS
                : !context.isOnline(voter) || context.peers().canWrite(voter);
    }

    private static String voters(MachineContext context, Predicate<NodeId> isSelected) {
        return context.raft()
                .membership()
                .allVoters()
                .filter(isSelected)
                .map(context::nameOf)
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
