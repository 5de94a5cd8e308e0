package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.lease.rules.LeaseTiming;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The timing on which the holder of one lease may rely while {@code awa.lease} changes. It is never longer than the lease in the store, whichever
 * pending write is applied.
 *
 * <p>From 2 s to 15 s, the holder first changes the lease, and relies on 15 s when that is confirmed. From 15 s to 2 s, it relies on 2 s for further
 * renewals at once, and changes the lease when the time of the former ones is over.
 */
final class GrantedTiming {

    private LeaseTiming reliedOn;

    /** Empty while it is uncertain. */
    private Optional<LeaseTiming> stored = Optional.empty();

    private final Set<LeaseTiming> claims = new HashSet<>();
    private long notBeforeNanos;
    private long lastChange;

    GrantedTiming(LeaseTiming initial) {
        reliedOn = initial;
    }

    LeaseTiming timing() {
        return reliedOn;
    }

    void claimed(LeaseTiming timing, long nowNanos) {
        claims.add(timing);
        reliedOn = timing;
        stored = Optional.of(timing);
        notBeforeNanos = nowNanos;
        lastChange = 0;
    }

    /** The lease was found in the record, so it may be that of any earlier claim. */
    void found() {
        reliedOn = claims.stream().min(Comparator.comparing(LeaseTiming::lease)).orElse(reliedOn);
        stored = claims.size() == 1 ? Optional.of(reliedOn) : Optional.empty();
        lastChange = 0;
    }

    /** @param untilNanos until when the holder already relies on the lease */
    void follow(LeaseTiming wanted, long untilNanos) {
        if (wanted.lease().compareTo(reliedOn.lease()) < 0) {
            reliedOn = wanted;
            notBeforeNanos = untilNanos;
        } else if (stored.equals(Optional.of(wanted))) {
            reliedOn = wanted;
        }
    }

    boolean isChangeDue(LeaseTiming wanted, long nowNanos) {
        return !stored.equals(Optional.of(wanted)) && nowNanos - notBeforeNanos >= 0;
    }

    void changeSent(long number, long nowNanos) {
        stored = Optional.empty();
        lastChange = number;
        notBeforeNanos = nowNanos + LeadershipWrites.TIMEOUT.toNanos();
    }

    void changeConfirmed(long number, LeaseTiming timing) {
        if (number == lastChange) {
            stored = Optional.of(timing);
        }
    }
}
