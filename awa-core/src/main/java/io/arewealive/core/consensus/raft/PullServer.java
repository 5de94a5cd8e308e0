package io.arewealive.core.consensus.raft;

import io.arewealive.core.consensus.raft.RaftMessage.Pull;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Sends committed log entries to the nodes that pull them from this node with long polls. Only committed entries are
 * sent, so any node can serve pulls, including an observer.
 *
 * <p>A pull is answered immediately if there are new entries for it. Otherwise the pull is held until new entries are
 * committed, the leader changes, or the maximum waiting time has passed. Which entries trigger a reply depends on the
 * {@linkplain Pull.Mode mode} that the pulling node has chosen:
 *
 * <ul>
 *   <li>An <em>eager</em> pull is answered as soon as any entry is committed.
 *   <li>An <em>idle</em> pull comes from a node that is not waiting for any entry. Routine entries (lease renewals) are
 *       withheld from it until enough of them have accumulated, or until an entry of another kind is committed.
 * </ul>
 *
 * <p>The reply to an idle pull mainly confirms that there is still a leader: it states how long ago a leader was last
 * heard. When an observer receives such a confirmation, it immediately answers the idle pulls that are waiting on it.
 * Otherwise the confirmation would be delayed at each observer that passes it on.
 */
final class PullServer {

    /**
     * Withheld routine entries are sent to idle pulls once this many have accumulated. The limit is well below the lag
     * that is allowed for a new voter.
     */
    private static final int MAX_WITHHELD = 32;

    private static final int MAX_WAITING = 4096;

    private record Waiting(Pull pull, long since) {}

    /** The information about the leader that pulling nodes receive. */
    private record LeaderInfo(long term, boolean leader) {}

    private final Replica replica;
    private final Predicate<Entry> isRoutine;
    private final Map<NodeId, Waiting> eager = new LinkedHashMap<>();
    private final Map<NodeId, Waiting> idle = new LinkedHashMap<>();
    private long repliedCommit;
    private LeaderInfo repliedLeader = new LeaderInfo(0, false);
    private long repliedLeaderContact;

    /**
     * The commit index up to which entries have been released to idle pulls. An idle pull receives entries only if its
     * position is below this index.
     */
    private long released;

    private long releasedAt;
    private long examined;
    private long eagerUntil;
    private long idleUntil;

    PullServer(Replica replica, Predicate<Entry> isRoutine) {
        this.replica = replica;
        this.isRoutine = isRoutine;
        repliedLeaderContact = replica.now;
        releasedAt = replica.now;
        eagerUntil = replica.now;
        idleUntil = replica.now;
    }

    /** Returns when the next waiting request times out. */
    long deadline() {
        return Math.min(
                firstAfter(eager, replica.timingNanos.pullWait()), firstAfter(idle, replica.timingNanos.idleWaitMax()));
    }

    private static long firstAfter(Map<NodeId, Waiting> waiting, long nanos) {
        return waiting.isEmpty()
                ? TimingNanos.NEVER
                : waiting.values().iterator().next().since() + nanos;
    }

    /** Returns true if another node has recently sent an eager pull, and so needs all entries without delay. */
    boolean hasEagerClients() {
        return replica.now < eagerUntil;
    }

    /**
     * Returns true if entries were released to idle pulls so recently that the sender of the next idle pull may still
     * lack them. Such a pull must be handled immediately instead of waiting in the mailbox.
     */
    boolean expectsLaggingPulls() {
        return replica.now < idleUntil && replica.now - releasedAt < replica.timingNanos.idleWaitMin();
    }

    void pull(NodeId from, Pull pull, long leaderAge) {
        eager.remove(from);
        idle.remove(from);
        if (pull.mode() == Pull.Mode.EAGER) {
            eagerUntil = replica.now + replica.timingNanos.pullTimeout();
        } else {
            idleUntil = replica.now + replica.timingNanos.idleTimeout();
            release();
        }
        boolean lost = leaderAge < 0 || leaderAge > replica.timingNanos.electionMax();
        if (hasNews(pull) || lost || pull.mode() == Pull.Mode.PROBE || eager.size() + idle.size() >= MAX_WAITING) {
            reply(from, pull, leaderAge);
        } else {
            (pull.mode() == Pull.Mode.EAGER ? eager : idle).put(from, new Waiting(pull, replica.now));
        }
    }

    private boolean hasNews(Pull pull) {
        return pull.position() < (pull.mode() == Pull.Mode.EAGER ? replica.commit() : released);
    }

    /** Makes the committed entries available to idle pulls, unless the new entries are few and all routine. */
    private void release() {
        long commit = replica.commit();
        boolean isDue = commit - released >= MAX_WITHHELD || examined < replica.log.baseIndex();
        if (!isDue && examined < commit) {
            isDue = !replica.log.slice(examined + 1, commit, Integer.MAX_VALUE).stream()
                    .allMatch(isRoutine);
        }
        examined = commit;
        if (isDue) {
            released = commit;
            releasedAt = replica.now;
        }
    }

    /** Replies to the requests for which there is new information, and to those that have waited long enough. */
    void reply(long leaderAge) {
        LeaderInfo leaderInfo = new LeaderInfo(replica.term(), replica.leader.isPresent());
        boolean leaderChanged = !leaderInfo.equals(repliedLeader);
        boolean hasCommitted = replica.commit() > repliedCommit;
        repliedCommit = replica.commit();
        repliedLeader = leaderInfo;
        if (hasCommitted && replica.now < idleUntil) {
            release();
        }
        reply(eager, leaderChanged ? 0 : replica.timingNanos.pullWait(), hasCommitted, leaderAge);
        reply(idle, leaderChanged ? 0 : idleWait(leaderAge), hasCommitted, leaderAge);
    }

    /**
     * Returns how long an idle pull must have waited to be answered in this step. An observer passes on news of the
     * leader at once: the result is 0 if the observer has just learned of a new contact with the leader.
     *
     * <p>A contact counts as new only if it is at least one heartbeat interval later than the last contact that the
     * observer has passed on. This minimum is needed because transit time makes the same contact appear slightly later
     * with each hop. Observers that pull from each other would otherwise keep mistaking the same contact for a new one.
     */
    private long idleWait(long leaderAge) {
        if (replica.role != RaftRole.OBSERVER) {
            return replica.timingNanos.idleWaitMin();
        }
        long contact = replica.now - leaderAge;
        if (leaderAge < 0 || contact - repliedLeaderContact < replica.timingNanos.heartbeat()) {
            return replica.timingNanos.idleWaitMax();
        }
        repliedLeaderContact = contact;
        return 0;
    }

    private void reply(Map<NodeId, Waiting> waiting, long waitNanos, boolean hasCommitted, long leaderAge) {
        if (!hasCommitted && replica.now < firstAfter(waiting, waitNanos)) {
            return;
        }
        List<NodeId> answered = new ArrayList<>();
        waiting.forEach((node, each) -> {
            if (hasNews(each.pull()) || replica.now - each.since() >= waitNanos) {
                answered.add(node);
                reply(node, each.pull(), leaderAge);
            }
        });
        answered.forEach(waiting::remove);
    }

    private void reply(NodeId to, Pull pull, long leaderAge) {
        EntryLog log = replica.log;
        if (pull.position() < log.baseIndex()) {
            if (!replica.isInstalling()) {
                sendSnapshot(to, pull, log.snapshot());
            }
        } else if (hasNews(pull)) {
            List<Entry> entries = log.slice(pull.position() + 1, replica.commit(), replica.timing.maxBatchBytes());
            send(to, pull, leaderAge, pull.position(), log.termAt(pull.position()), entries);
        } else {
            send(to, pull, leaderAge, 0, 0, List.of());
        }
    }

    private void send(NodeId to, Pull pull, long leaderAge, long prevIndex, long prevTerm, List<Entry> entries) {
        replica.out.send(
                to,
                new RaftMessage.PullReply(
                        replica.term(),
                        pull.id(),
                        replica.leader,
                        leaderAge,
                        prevIndex,
                        prevTerm,
                        replica.commit(),
                        entries));
    }

    private void sendSnapshot(NodeId to, Pull pull, SnapshotMeta newest) {
        long offset = pull.snapshotIndex() == newest.index() ? pull.snapshotOffset() : 0;
        replica.out.sendChunk(
                new RaftEffect.SendSnapshotChunk(to, replica.term(), newest, offset, replica.timing.maxBatchBytes()));
    }
}
