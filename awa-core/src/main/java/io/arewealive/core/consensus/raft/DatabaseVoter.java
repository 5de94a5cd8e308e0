package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * Represents the database as a passive voter. The database runs no AWA code, so this node makes the voter's decisions
 * for it. Every write is conditional on the {@link LogHead} that this node knows, so an outdated head only causes a
 * delay. At most one write is pending. The rules are in docs/development/database-quorum.md.
 *
 * <p>Each response from the database updates the {@link Contact} state:
 *
 * <ul>
 *   <li>A write with a known result sets {@code CURRENT}.
 *   <li>A write with an unknown result sets {@code UNWRITABLE}, or {@code DOWN} if reads fail too.
 *   <li>A read normally sets {@code CURRENT} if it succeeds, and {@code DOWN} if it fails.
 *   <li>On a leader that knows the head, or during a write, a read never restores {@code CURRENT}. If writes are
 *       failing, the read switches between {@code UNWRITABLE} and {@code DOWN}. Otherwise a failed read sets
 *       {@code UNREADABLE}. A read that returns a different head, or succeeds after a failed read, sets
 *       {@code DOUBTED}.
 * </ul>
 */
final class DatabaseVoter {
    private static final int MAX_TERM_STEP = 1_000;

    /** The state of the database according to the latest reads and writes. */
    private enum Contact {
        /** The database answers, and nothing contradicts the known head. */
        CURRENT,
        /**
         * A read has returned a different head than the known head, or has succeeded after a failed read. The result of
         * a read may date from before the last write. Only the next write can therefore tell whether the head has
         * changed.
         */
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
    private RaftInput.EpochGuard guard = RaftInput.EpochGuard.NONE;
    private Optional<LogHead> head = Optional.empty();

    /**
     * The most up-to-date log that this node has seen in the database. The database may since have been restored to an
     * older state.
     */
    private Optional<StoredLog> best = Optional.empty();

    private Optional<StoredLog> conflicting = Optional.empty();
    private Optional<LogWrite> pending = Optional.empty();
    private Contact contact = Contact.CURRENT;

    /** Whether the latest read has shown that no leader uses the database. */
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

    void guard(RaftInput.EpochGuard next) {
        guard = next;
    }

    /** Returns until when no other node can begin a new epoch, given when the last applied write of the head was sent. */
    long guardedUntil(long headSentNanos) {
        return Math.max(headSentNanos, guard.rowSentNanos()) + guard.nanos();
    }

    /** Returns the last known head row of the database, or empty if the head must be read first. */
    Optional<LogHead> head() {
        return head;
    }

    long term() {
        return head.isPresent() ? head.get().term() : 0;
    }

    boolean isWriting() {
        return pending.isPresent();
    }

    /**
     * Returns true if both writes and reads fail. In this state, reads are retried but writes are not, so that the
     * connection becomes idle between the reads. A connection pool detects a broken connection by validating it, and
     * validates a connection only after it has been idle.
     */
    boolean isDown() {
        return contact == Contact.DOWN;
    }

    /** Returns true if the database is unwritable or down. */
    boolean isAway() {
        return contact == Contact.UNWRITABLE || contact == Contact.DOWN;
    }

    /** Returns true if a write is needed to confirm that the database still has the known head. */
    boolean isDoubted() {
        return contact != Contact.CURRENT;
    }

    /**
     * Handles the result of reading the head. A leader that knows the head, or a node with a pending write, only
     * compares the result with its known head, because a read can be older than the last write.
     */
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

    /**
     * Returns true if no leader uses the database, and this node's log is up to date enough to get the database's vote.
     */
    boolean isVacant() {
        return isAbandoned && acceptsLog();
    }

    /**
     * Returns true if this node may take over the database's vote from the latest leader. This node must have followed
     * that leader within the last election timeout, and this node's log must be up to date enough.
     *
     * <p>A partition thus causes at most one leader change. The nodes on the other side have not followed the new
     * leader in its term. They can take the vote back only if that leader stops using the database ({@link #isVacant}).
     */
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

    /** Returns true if there is no leader, and data loss in the database prevents this node from being elected. */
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

    /** Records that this node could not adopt the given log, because it conflicts with committed entries. */
    void conflictsWith(StoredLog log) {
        conflicting = Optional.of(log);
    }

    boolean isAhead(LogHead other) {
        return other.log().isAfter(other.epoch(), replica.log.lastIndex(), replica.log.lastTerm());
    }

    /** Returns true if the database lacks committed entries. */
    boolean isBehind() {
        return head.filter(known -> known.holdsLog() && known.log().lastIndex() >= replica.commit())
                .isEmpty();
    }

    /**
     * Returns true if the database has certainly lost data, as in a restore, and so may have forgotten its votes. For
     * example, entry 7 was committed while the database alone was the quorum, but the database's log now ends at entry
     * 5.
     */
    boolean hasForgotten() {
        return head.filter(LogHead::holdsLog).isEmpty()
                || (isBehind() && replica.log.membershipAt(replica.commit()).isOpen());
    }

    /**
     * Returns true if the given leader owns the log in the database, and that log conflicts with entries that are
     * committed on this node. The leader has then continued a log that lacks those entries.
     */
    boolean showsConflict(Optional<NodeId> leader) {
        return leader.isPresent()
                && !replica.isLeader()
                && hasOtherHistory()
                && head.flatMap(LogHead::owner).equals(leader);
    }

    /**
     * Returns the term for this node's next campaign. Terms are derived from the clock, because a database that was
     * restored has forgotten its votes and must not vote twice in the same term. If the latest term is already ahead of
     * the clock, the term increases by a random step instead.
     */
    long nextTerm() {
        if (hasVotedAhead()) {
            return ownedTerm;
        }
        long next = Math.max(term(), replica.term()) + 1;
        return next <= use.minTerm() ? use.minTerm() : next + replica.random.nextInt(MAX_TERM_STEP);
    }

    /** Returns true if the database has voted for this node in a term that this node has not entered yet. */
    boolean hasVotedAhead() {
        return ownedTerm > replica.term() && ownedTerm == term() && acceptsLog();
    }

    /** Returns true if the known head permits a vote in this term, or if the head is being read again. */
    boolean mayStillVote(long wanted) {
        return head.isEmpty() ? contact == Contact.CURRENT : permitsVote(wanted);
    }

    private boolean permitsVote(long wanted) {
        return term() < wanted && (isVacant() || maySucceed());
    }

    void requestVote(long wanted) {
        if (!isWriting() && permitsVote(wanted)) {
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
