package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.values.Invariants;
import java.util.Optional;

/**
 * Replicates the leader's log to the database during one term. New entries are only appended to the database's log. If
 * that log is not a prefix of the leader's log, it is replaced as a whole.
 */
final class DatabaseFollower {
    /** A snapshot is written when the stored entries outgrow both the previous snapshot and this many batches. */
    private static final int MIN_BATCHES = 8;

    /**
     * A write whose result is not known yet. A retry repeats the same write, so that failed attempts leave no orphaned
     * blocks in the database.
     */
    private record Attempt(LogWrite write, long round, long lastIndex, long at) {}

    private final Replica replica;
    private final DatabaseVoter database;
    private Optional<Attempt> attempt = Optional.empty();
    private Optional<SnapshotUpload> upload = Optional.empty();
    private boolean ownsHead;
    private long matched;
    private long round;
    private long lastResponse;
    private long lastWriteSent;
    private long retryAt;
    private boolean isLagging;
    private long awaitedIndex;
    private long awaitedUntil;

    DatabaseFollower(Replica replica) {
        this.replica = replica;
        database = replica.database;
        lastResponse = replica.now;
        lastWriteSent = replica.now;
        retryAt = replica.now;
    }

    long matched() {
        return matched;
    }

    long round() {
        return round;
    }

    long lastResponseNanos() {
        return lastResponse;
    }

    /**
     * Returns until when the voters may confirm reads and lease renewals without the database. After that time, nodes
     * that reach only the database may begin a new epoch.
     */
    long guardedUntil() {
        return database.guardedUntil(lastWriteSent);
    }

    /** Returns true if the database is failing, or needs much longer than the voters to store entries. */
    boolean isLate() {
        return isLagging || database.isAway();
    }

    /**
     * Returns true if the database holds the leader's log, keeps up with it, and has responded within the last
     * heartbeat interval.
     */
    boolean isReady() {
        return !isLate() && matched > 0 && replica.now - lastResponse <= replica.timingNanos.heartbeat();
    }

    /**
     * Returns the index after which the leader must keep its entries in memory, because the database still needs them.
     */
    long neededIndex() {
        return matched > 0 ? matched : upload.map(SnapshotUpload::index).orElse(Long.MAX_VALUE);
    }

    long deadline() {
        return !isLate() && awaitedIndex > matched && awaitedUntil > replica.now ? awaitedUntil : TimingNanos.NEVER;
    }

    /** Measures how long a commit waits for the database, given that a quorum has stored the log up to this index. */
    void await(long index) {
        if (index <= Math.max(matched, replica.commit()) || isLate()) {
            awaitedIndex = 0;
            return;
        }
        if (matched >= awaitedIndex) {
            awaitedIndex = index;
            awaitedUntil = replica.now + maxWait();
        }
        isLagging = replica.now >= awaitedUntil;
    }

    private long maxWait() {
        return replica.timingNanos.electionMin() / 2;
    }

    void encoded(RaftInput.SnapshotEncoded encoded) {
        upload.ifPresent(each -> each.encoded(encoded));
    }

    void written(LogWrite.Result result) {
        if (result == LogWrite.Result.UNKNOWN) {
            retryAt = replica.now + replica.timingNanos.heartbeat();
        } else if (result == LogWrite.Result.CONFLICT) {
            attempt = Optional.empty();
            upload = Optional.empty();
            ownsHead = false;
            matched = 0;
        } else {
            attempt.ifPresent(this::applied);
        }
    }

    private void applied(Attempt done) {
        LogHead head = done.write().head();
        attempt = Optional.empty();
        ownsHead = true;
        round = done.round();
        lastResponse = replica.now;
        lastWriteSent = done.write().isCheck() ? lastWriteSent : done.at();
        matched = canContinue(head) ? head.log().lastIndex() : 0;
        isLagging &= matched < done.lastIndex() || replica.now - done.at() > maxWait();
    }

    private boolean canContinue(LogHead head) {
        return head.holdsLog()
                && replica.log.matches(head.log().lastIndex(), head.log().lastTerm());
    }

    /**
     * Starts the next write if one is due.
     *
     * @param isNeeded true if the voters are not a quorum without the database. The leader then writes regularly, which
     *     also shows other nodes that there is a leader
     * @param readRound the latest heartbeat round that a linearizable read is waiting for
     */
    void send(long currentRound, boolean isNeeded, long readRound) {
        if (database.head().isEmpty() || database.isWriting() || database.isDown() || replica.now < retryAt) {
            return;
        }
        LogHead head = database.head().get();
        Invariants.require(head.term() <= replica.term(), "the term of the database decreases");
        boolean isSilent = replica.now - lastResponse >= replica.timingNanos.heartbeat();
        boolean onlyChecks = database.use().isAlone() && replica.membership().isOpen() && !isLagging;
        boolean isDue = (isNeeded && readRound > round)
                || ((isNeeded || isLagging) && isSilent && !onlyChecks)
                || !ownsHead
                || database.isDoubted();
        attempt = attempt.or(() -> (isUsed() ? continuation(head, isDue) : removal(head))
                .map(draft -> new Attempt(
                        draft.toWrite(replica.term()), currentRound, replica.log.lastIndex(), replica.now)));
        if (attempt.isEmpty() && isSilent && onlyChecks) {
            // Only check that the head is unchanged, without writing. A check must not confirm a lease renewal, because
            // the next leader concludes from an unchanged head that no lease was renewed. The check therefore carries
            // the last confirmed heartbeat round instead of the current round.
            attempt = Optional.of(new Attempt(LogWrite.checkOf(head), round, matched, replica.now));
        }
        attempt.map(Attempt::write).ifPresent(database::write);
    }

    private boolean isUsed() {
        return database.use().storesLog()
                || replica.membership().usesDatabase()
                || replica.log.membershipAt(replica.commit()).usesDatabase();
    }

    /**
     * Returns a write that clears the database's log, or empty if there is nothing to clear. A log that is no longer
     * updated is removed so that no node loads it months later.
     */
    private Optional<LogDraft> removal(LogHead head) {
        upload = Optional.empty();
        if (!head.log().hasContent() && (head.owner().isPresent() || head.lastBlock() == 0)) {
            return Optional.empty();
        }
        var draft = new LogDraft(replica, head);
        draft.clear(replica.commit());
        return Optional.of(draft);
    }

    private Optional<LogDraft> continuation(LogHead head, boolean isDue) {
        boolean continues = canContinue(head);
        updateUpload(head, continues);
        Optional<SnapshotUpload> ready = upload.filter(SnapshotUpload::isReady);
        if (!isDue && ready.isEmpty() && !(continues && head.log().lastIndex() < replica.log.lastIndex())) {
            return Optional.empty();
        }
        var draft = new LogDraft(replica, head);
        if (continues) {
            draft.append();
        }
        if (ready.isPresent() && ready.get().addTo(draft, continues)) {
            upload = Optional.empty();
        }
        return Optional.of(draft);
    }

    private void updateUpload(LogHead head, boolean continues) {
        upload = upload.filter(each -> continues || each.index() >= replica.log.baseIndex());
        long maxBytes = Math.max(head.log().snapshot().bytes(), (long) MIN_BATCHES * replica.timing.maxBatchBytes());
        if (upload.isEmpty() && ownsHead && (!continues || head.log().entryBytes() > maxBytes)) {
            upload = Optional.of(
                    new SnapshotUpload(replica, head, continues ? head.log().lastIndex() : 0));
        }
        upload.ifPresent(SnapshotUpload::prepare);
    }
}
