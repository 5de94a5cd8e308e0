package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.lease.rules.LeaseTiming;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the lease timing on which a holder may rely while {@code awa.lease} changes. The holder never relies on a
 * longer lease than the store has, no matter which pending write is applied.
 *
 * <p>For a change from 2 s to 15 s, the holder first changes the lease in the store, and relies on 15 s once that
 * change is confirmed.
 *
 * <p>For a change from 15 s to 2 s, the holder immediately relies on only 2 s for further renewals. The earlier
 * renewals still let the holder act for a while. The holder waits until that time has elapsed, and only then shortens
 * the lease in the store.
 */
final class GrantedTiming {

    private LeaseTiming reliedOn;

    /** The timing of the lease in the store; empty while it is uncertain. */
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

    /**
     * Switches to the shortest lease timing that any earlier claim has requested. Called when this node finds its own
     * lease in the holder record. Any of the earlier claims may have created that lease, so only the shortest timing is
     * safe.
     */
    void found() {
        reliedOn = claims.stream().min(Comparator.comparing(LeaseTiming::lease)).orElse(reliedOn);
        stored = claims.size() == 1 ? Optional.of(reliedOn) : Optional.empty();
        lastChange = 0;
    }

    /**
     * Updates the lease timing on which the holder relies. A {@code wanted} timing with a shorter lease takes effect
     * immediately. A {@code wanted} timing with a longer lease takes effect only after the lease in the store has been
     * changed to match.
     *
     * @param untilNanos until when the holder already relies on the lease
     */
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
