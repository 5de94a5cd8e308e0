package io.arewealive.core.network.peers;

import io.arewealive.core.base.values.BoundedMap;
import java.util.Map;
import org.jgroups.PhysicalAddress;
import org.jspecify.annotations.Nullable;

/**
 * Backs off the discovery requests to addresses that have never responded, such as the addresses of nodes that were
 * never started.
 *
 * <p>Such an address is contacted after 1, 2, 4 … searches, up to every {@value #MAX_ATTEMPTS} searches. An address
 * that has responded once is contacted in each search, so that a cluster recovers quickly from a network failure.
 * Thread-safe.
 */
final class SilentAddresses {

    /**
     * The maximum number of searches between two requests to a silent address. That many searches usually take about
     * one minute. The delay is acceptable because a starting node contacts the other nodes itself.
     */
    static final int MAX_ATTEMPTS = 64;

    private static final int MAX_ENTRIES = 4_096;

    private final Map<PhysicalAddress, Silence> all = new BoundedMap<>(MAX_ENTRIES);

    private static final class Silence {
        private boolean hasResponded;
        private int interval = 1;
        private int skipsLeft;
    }

    synchronized void responded(@Nullable PhysicalAddress address) {
        if (address != null) {
            of(address).hasResponded = true;
        }
    }

    /** Returns whether to contact the address in this search. */
    synchronized boolean isDue(PhysicalAddress address) {
        Silence silence = of(address);
        if (silence.hasResponded) {
            return true;
        }
        if (silence.skipsLeft > 0) {
            silence.skipsLeft--;
            return false;
        }
        silence.skipsLeft = silence.interval - 1;
        silence.interval = Math.min(MAX_ATTEMPTS, silence.interval * 2);
        return true;
    }

    private Silence of(PhysicalAddress address) {
        return all.computeIfAbsent(address, unused -> new Silence());
    }
}
