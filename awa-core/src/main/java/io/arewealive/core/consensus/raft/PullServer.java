package io.arewealive.core.consensus.raft;

import io.arewealive.core.consensus.raft.RaftMessage.Pull;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Serves the nodes that pull committed entries with long polls. A pull is answered immediately if there are new
 * entries. Otherwise it is answered when an entry is committed, the leader changes or the pull has waited long enough.
 * Only committed entries are sent, so any node can serve pulls, including an observer.
 *
 * <p>An idle pull receives routine entries (lease renewals) only when enough of them have accumulated or another entry
 * follows. The reply to an idle pull mainly confirms that there is still a leader. An observer forwards this
 * confirmation as soon as it arrives, so that its age does not grow with each hop.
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
     * Returns true if entries were released so recently that the next idle pull may still lack them. Such a pull must
     * be handled immediately instead of waiting in the mailbox.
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
     * Returns how long an idle pull must have waited to be answered in this step. An observer answers immediately when
     * it has learned of a new contact with the leader.
     *
     * <p>A contact counts as new only if it is at least a heartbeat interval later than the previous contact. Transit
     * time makes the same contact appear later with each hop, so observers that pull from each other would otherwise
     * keep mistaking it for a new contact.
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
