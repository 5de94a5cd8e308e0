package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * The database as a passive voter: this node performs its part of an election. Every write is conditional on the head that this node knows, so
 * outdated knowledge costs only time. At most one write is pending. docs/database-quorum.md has the rules.
 *
 * <p>Each answer sets the {@link Contact}. A write with a certain result leads to {@code CURRENT}, and one without to {@code UNWRITABLE}, or to
 * {@code DOWN} if reads fail, too. A read leads to {@code CURRENT} or {@code DOWN}, except on a node that relies on its writes: there it can only
 * raise a doubt, or change between {@code UNWRITABLE} and {@code DOWN}.
 */
final class DatabaseVoter {
    private static final int MAX_TERM_STEP = 1_000;

    /** What the latest requests have shown. */
    private enum Contact {
        /** The database answers, and nothing contradicts the known head. */
        CURRENT,
        /** A read has returned another head. It may be older than the last write, so only the next write can tell. */
        DOUBTED,
        /** A read has failed. */
        UNREADABLE,
        /** The result of a write is unknown. */
        UNWRITABLE,
        /** Neither reads nor writes succeed. */
        DOWN
    }

    private final Replica replica;
    private RaftInput.DatabaseUse use = RaftInput.DatabaseUse.NONE;
    private Optional<LogHead> head = Optional.empty();

    /** The most up-to-date log that this node has seen there. The database may have gone back in time since. */
    private Optional<StoredLog> best = Optional.empty();

    private Optional<StoredLog> conflicting = Optional.empty();
    private Optional<LogWrite> pending = Optional.empty();
    private Contact contact = Contact.CURRENT;

    /** Whether the head has shown that no leader uses the database. */
    private boolean isAbandoned;

    private long ownedTerm;
    private long headSince;
    private Optional<RaftView.Silence> silence = Optional.empty();
    private long followedTerm = -1;
    private long followedAt;

    DatabaseVoter(Replica replica) {
        this.replica = replica;
    }

    RaftInput.DatabaseUse use() {
        return use;
    }

    void use(RaftInput.DatabaseUse next) {
        use = next;
    }

    /** Returns the head; empty if it has to be read. */
    Optional<LogHead> head() {
        return head;
    }

    long term() {
        return head.isPresent() ? head.get().term() : 0;
    }

    boolean isWriting() {
        return pending.isPresent();
    }

    /** Returns whether both writes and reads fail. Only the reads are repeated then: a pool tests a connection only if it has been idle. */
    boolean isDown() {
        return contact == Contact.DOWN;
    }

    /** Returns whether the last request has failed. */
    boolean isAway() {
        return contact == Contact.UNWRITABLE || contact == Contact.DOWN;
    }

    /** Returns whether only a write can show that the database still has the known head. */
    boolean isDoubted() {
        return contact != Contact.CURRENT;
    }

    /** A read can be older than the last write, so a leader relies on its writes. */
    void read(RaftInput.DatabaseRead read) {

        read.head()
                .filter(LogHead::holdsLog)
                .map(LogHead::log)
                .filter(log -> best.isEmpty()
                        || log.isAfter(
                                log.epoch(), best.get().lastIndex(), best.get().lastTerm()))
                .ifPresent(log -> best = Optional.of(log));
        if (isWriting() || (replica.isLeader() && head.isPresent())) {
            contact = afterComparing(read.head());
        } else {
            head = read.head();
            contact = head.isEmpty() ? Contact.DOWN : Contact.CURRENT;
            headSince = read.sinceNanos();
            isAbandoned = read.isAbandoned();
        }
    }

    private Contact afterComparing(Optional<LogHead> read) {
        if (isAway()) {
            return read.isEmpty() ? Contact.DOWN : Contact.UNWRITABLE;
        }
        if (read.isEmpty()) {
            return Contact.UNREADABLE;
        }
        return contact == Contact.CURRENT && read.equals(head) ? Contact.CURRENT : Contact.DOUBTED;
    }

    private Contact after(LogWrite.Result result) {
        if (result != LogWrite.Result.UNKNOWN) {
            return Contact.CURRENT;
        }
        return contact == Contact.UNREADABLE || contact == Contact.DOWN ? Contact.DOWN : Contact.UNWRITABLE;
    }

    void write(LogWrite write) {
        Invariants.require(pending.isEmpty(), "two writes to the database");
        pending = Optional.of(write);
        replica.out.add(new RaftEffect.WriteDatabase(write));
    }

    void written(LogWrite.Result result) {
        LogHead written = pending.orElseThrow().head();
        pending = Optional.empty();
        contact = after(result);
        isAbandoned &= result == LogWrite.Result.APPLIED && !replica.isLeader();
        if (result == LogWrite.Result.APPLIED) {
            head = Optional.of(written);
            ownedTerm = written.term();
            headSince = replica.now;
        } else if (result == LogWrite.Result.CONFLICT || !replica.isLeader()) {
            head = Optional.empty();
        }
    }

    void leaderContacted() {
        followedTerm = replica.term();
        followedAt = replica.now;
        isAbandoned = false;
    }

    /** Returns whether no leader uses the database, and the log of this node qualifies for its vote. */
    boolean isVacant() {
        return isAbandoned && acceptsLog();
    }

    /** Returns whether this node qualifies, and has just followed the latest leader. A partition then costs one change of the leader at most. */
    boolean maySucceed() {
        return term() <= followedTerm && replica.now - followedAt < replica.timingNanos.electionMax() && acceptsLog();
    }

    private boolean acceptsLog() {
        return head.isPresent() && !isAhead(head.get()) && !lacksCommitted();
    }

    private boolean lacksCommitted() {
        return best.filter(seen -> seen.commit() > replica.log.lastIndex() && seen.lastTerm() >= replica.log.lastTerm())
                .isPresent();
    }

    /** Returns whether there is no leader, and a loss of data in the database stands in the way of this node. */
    boolean hindersElection() {
        return isAbandoned
                && (hasForgotten() || hasOtherHistory() || (lacksCommitted() && !isAhead(head.orElseThrow())));
    }

    private boolean hasOtherHistory() {
        return head.filter(LogHead::holdsLog)
                .map(LogHead::log)
                .filter(log -> log.equals(conflicting.orElse(null))
                        || (log.lastIndex() <= replica.commit()
                                && log.lastTerm() > replica.log.termAt(replica.commit())))
                .isPresent();
    }

    /** This log could not be adopted. */
    void conflictsWith(StoredLog log) {
        conflicting = Optional.of(log);
    }

    boolean isAhead(LogHead other) {
        return other.log().isAfter(other.epoch(), replica.log.lastIndex(), replica.log.lastTerm());
    }

    /** Returns whether the database lacks entries that are committed. */
    boolean isBehind() {
        return head.filter(known -> known.holdsLog() && known.log().lastIndex() >= replica.commit())
                .isEmpty();
    }

    /**
     * Returns whether the database has certainly gone back in time, and so may have forgotten its votes. For example, entry 7 was committed while the
     * database alone decided, and its log now ends at entry 5.
     */
    boolean hasForgotten() {
        return head.filter(LogHead::holdsLog).isEmpty()
                || (isBehind() && replica.log.membershipAt(replica.commit()).isOpen());
    }

    /** Returns whether this leader has continued a log without entries that are committed here. */
    boolean showsConflict(Optional<NodeId> leader) {
        return leader.isPresent()
                && !replica.isLeader()
                && hasOtherHistory()
                && head.flatMap(LogHead::owner).equals(leader);
    }

    /** A restored database must not give out a term twice. Terms therefore follow the clock, or take random steps while they are ahead of it. */
    long nextTerm() {
        if (hasVotedAhead()) {
            return ownedTerm;
        }
        long next = Math.max(term(), replica.term()) + 1;
        return next <= use.minTerm() ? use.minTerm() : next + replica.random.nextInt(MAX_TERM_STEP);
    }

    /** Returns whether the database has voted for this node in a term that it has yet to enter. */
    boolean hasVotedAhead() {
        return ownedTerm > replica.term() && ownedTerm == term() && acceptsLog();
    }

    void requestVote(long wanted) {
        if (!isWriting() && term() < wanted && (isVacant() || maySucceed())) {
            silence = head.filter(LogHead::holdsLog)
                    .map(LogHead::log)
                    .filter(log -> log.isOpen()
                            && log.lastIndex() == replica.log.lastIndex()
                            && log.lastTerm() == replica.log.lastTerm())
                    .map(log -> new RaftView.Silence(wanted, log.lastIndex(), headSince));
            write(new LogDraft(replica, head.orElseThrow()).toWrite(wanted));
        }
    }

    boolean hasVoted() {
        return ownedTerm == replica.term();
    }

    Optional<RaftView.Silence> silence() {
        return silence.filter(each -> each.term() == replica.term());
    }
}
