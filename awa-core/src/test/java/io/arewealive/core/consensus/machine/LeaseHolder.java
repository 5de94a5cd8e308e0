package io.arewealive.core.consensus.machine;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.testkit.Revisions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Holds a lease and a key bound to it, renews it, and occasionally releases it.
 *
 * <p>The lease and the key must exist until the lease expires, counted from the start of the last grant or renewal that was acknowledged.
 * When the lease is gone, the key must be gone, too.
 */
final class LeaseHolder extends KvCaller {

    private final List<Revisions.Observation> tokens;
    private long lease;
    private long ttlMillis;
    private long renewedAt;
    private boolean bound;
    private boolean gone;
    private boolean releasing;

    /** @param tokens the fencing tokens that were granted to all holders */
    LeaseHolder(int number, LocalCluster cluster, SplittableRandom random, List<Revisions.Observation> tokens) {
        super(number, cluster, random);
        this.tokens = tokens;
    }

    String key() {
        return "lock/" + number;
    }

    @Override
    void startNext() {
        if (lease == 0) {
            write(new KvWrite.Grant(Duration.ofMillis(1_000 + random.nextInt(1_500))));
        } else if (gone) {
            read(key());
        } else if (!bound) {
            write(new KvWrite.Set(key(), KvValue.of("lease " + lease), lease));
        } else if (releasing) {
            write(random.nextInt(3) == 0 ? new KvWrite.Revoke(lease) : new KvWrite.Renew(lease));
        } else if (random.nextInt(3) == 0) {
            read(key());
        } else {
            releasing = random.nextInt(12) == 0;
            write(new KvWrite.Renew(lease));
        }
    }

    @Override
    void writeCompleted(long invoked, long returned, KvWrite write, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            if (write instanceof KvWrite.Grant grant) {
                lease = done.lease();
                ttlMillis = grant.timeToLive().toMillis();
                renewedAt = invoked;
                tokens.add(new Revisions.Observation(invoked, returned, lease, true, "a grant to caller " + number));
            } else if (write instanceof KvWrite.Renew) {
                require(done.lease() == lease, "renewed lease " + done.lease() + " instead of " + lease);
                renewedAt = Math.max(renewedAt, invoked);
            } else if (write instanceof KvWrite.Set) {
                bound = true;
            } else {
                gone = true; // the lease was revoked
            }
        } else if (outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.LEASE_GONE) {
            require(releasing || returned >= expiry(), "lease " + lease + " is gone " + earlyBy(returned));
            gone = true;
        } else if (write instanceof KvWrite.Revoke) {
            renewedAt = Long.MIN_VALUE / 2; // the revocation may still take effect at any time
        }
    }

    @Override
    void readCompleted(long invoked, long returned, String key, Reading.Found<Optional<KvEntry>> found) {
        Optional<KvEntry> mine = found.value().filter(entry -> entry.lease() == lease);
        if (gone) {
            require(mine.isEmpty(), "lease " + lease + " has ended, and " + key + " is still bound to it");
            startOver();
        } else if (bound) {
            require(
                    mine.isPresent() || returned >= expiry(),
                    key + " is gone " + earlyBy(returned) + " while it is bound to lease " + lease);
        }
    }

    private void startOver() {
        lease = 0;
        bound = false;
        gone = false;
        releasing = false;
    }

    private long expiry() {
        return renewedAt + Duration.ofMillis(ttlMillis).toNanos();
    }

    private String earlyBy(long at) {
        return (expiry() - at) / 1_000_000 + " ms before its time of " + ttlMillis + " ms is over";
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }
}
