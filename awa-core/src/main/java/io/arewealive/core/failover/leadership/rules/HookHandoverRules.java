package io.arewealive.core.failover.leadership.rules;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a leader may start a script hook, so that the hook's program does not run on two nodes:
 *
 * <ol>
 *   <li>The leader writes the {@link HookRecord} before it starts the hook. The node deletes the record after the
 *       hook's stop has succeeded.
 *   <li>Until then, a node that has lost the leadership rewrites its record periodically. It never recreates the
 *       record, so an operator can release the hook by deleting the record.
 *   <li>A leader replaces another node's record only if that node's stop supervisor has proved the stop, or if the
 *       record has not changed for its {@linkplain HookRecord#stopLimit stop limit}. The second case covers every node
 *       that cannot report: it may be offline or deleted, or may have restarted without the hook or with an older
 *       version of AWA.
 *   <li>A node that shuts down after a failed stop marks its record as {@linkplain HookRecord#isAbandoned abandoned}.
 *       The stop limit does not apply to such a record.
 * </ol>
 *
 * <p>Does no I/O: the record and the time are the input, and writes are the output. Not thread-safe.
 */
public final class HookHandoverRules {
    private static final int REWRITES_PER_LIMIT = 4;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private Stored stored = new Stored(0, Optional.empty());
    private long token;
    private long leaderSinceNanos;
    private long silentSinceNanos;
    private long rewriteNanos;
    private String provenDigest = "";
    private Optional<Write> lastWrite = Optional.empty();
    private long lastWriteNanos;

    /**
     * The stored record.
     *
     * @param revision its revision; 0 if there is no record
     * @param record its content; empty if there is no record, or if it cannot be read
     */
    public record Stored(long revision, Optional<HookRecord> record) {

        /** Returns the record if it names this node. */
        public Optional<HookRecord> of(NodeId node) {
            return record.filter(each -> each.node().equals(node));
        }
    }

    /**
     * A write that applies only if the record still has this revision.
     *
     * @param record the new content; empty to delete the record
     * @param lease the lease that must still exist; 0 for none
     */
    public record Write(long revision, Optional<HookRecord> record, long lease) {}

    public HookHandoverRules(long nanos) {
        this.rewriteNanos = nanos;
    }

    /** Reports the stored record and this node's fencing token, which is 0 if this node is not the leader. */
    public void observe(Stored now, long currentToken, long nanos) {
        if (currentToken != token) {
            leaderSinceNanos = nanos;
        }
        if (currentToken != token || now.revision() != stored.revision()) {
            silentSinceNanos = nanos;
        }
        stored = now;
        token = currentToken;
    }

    /** Reports an exit proof from any process in the cluster. */
    public void processEnded(String exitProofDigest) {
        if (hasDigest(exitProofDigest)) {
            provenDigest = exitProofDigest;
        }
    }

    private boolean hasDigest(String digest) {
        return !digest.isEmpty()
                && stored.record()
                        .filter(each -> each.exitProofDigest().equals(digest))
                        .isPresent();
    }

    /** Reports that a write has failed. The other node may be unable to write too, so its silence proves nothing. */
    public void writeFailed(long nanos) {
        silentSinceNanos = nanos;
    }

    /** Returns whether the leader may start the hook. */
    public boolean mayStart(HookRecord own) {
        return stored.record().equals(Optional.of(own));
    }

    /** Returns the write with which the leader takes the hook over; empty if none is needed or allowed now. */
    public Optional<Write> claim(HookRecord own, long nanos) {
        rewriteNanos = nextRewrite(own, nanos);
        boolean isFree = stored.revision() == 0
                || stored.of(own.node()).isPresent()
                || hasDigest(provenDigest)
                || (!isAbandoned()
                        && nanos - silentSinceNanos
                                >= stopLimit(own.stopLimit()).toNanos());
        return isFree && !mayStart(own)
                ? unlessJustSent(new Write(stored.revision(), Optional.of(own), own.token()), nanos)
                : Optional.empty();
    }

    /**
     * Returns the write with which a node that is not the leader reports the state of its stop.
     *
     * @param isStopped whether a stop has succeeded since the last start, or since this process started
     */
    public Optional<Write> report(NodeId self, boolean isStopped, long nanos) {
        Optional<HookRecord> own = stored.of(self);
        if (own.isEmpty() || (!isStopped && nanos - rewriteNanos < 0)) {
            return Optional.empty();
        }
        rewriteNanos = nextRewrite(own.get(), nanos);
        return unlessJustSent(new Write(stored.revision(), isStopped ? Optional.empty() : own, 0), nanos);
    }

    /** Returns the write with which a node that shuts down reports that its stop has failed. */
    public Optional<Write> abandon(NodeId self, long nanos) {
        return stored.of(self)
                .filter(own -> !own.isAbandoned())
                .flatMap(own -> unlessJustSent(new Write(stored.revision(), Optional.of(own.abandoned()), 0), nanos));
    }

    private boolean isAbandoned() {
        return stored.record().filter(HookRecord::isAbandoned).isPresent();
    }

    /** Returns whether the leader has been waiting for longer than a takeover from an offline node needs. */
    public boolean isOverdue(Duration ownLimit, Duration lease, long nanos) {
        return nanos - leaderSinceNanos > stopLimit(ownLimit).plus(lease).toNanos();
    }

    private Duration stopLimit(Duration ownLimit) {
        return stored.record().map(HookRecord::stopLimit).orElse(ownLimit);
    }

    private static long nextRewrite(HookRecord own, long nanos) {
        return nanos + own.stopLimit().toNanos() / REWRITES_PER_LIMIT;
    }

    private Optional<Write> unlessJustSent(Write write, long nanos) {
        if (lastWrite.equals(Optional.of(write)) && nanos - lastWriteNanos < RETRY_DELAY.toNanos()) {
            return Optional.empty();
        }
        lastWrite = Optional.of(write);
        lastWriteNanos = nanos;
        return lastWrite;
    }
}
