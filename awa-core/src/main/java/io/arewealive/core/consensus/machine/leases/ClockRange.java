package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import java.util.Optional;

/**
 * The current times of the slowest and the fastest wall clock among this node and the online nodes that it monitors.
 */
record ClockRange(long earliestMillis, long latestMillis) {

    /**
     * Returns the range, which includes the errors of the measurements; empty while the clock of a voter that may be
     * running is unknown.
     */
    static Optional<ClockRange> of(MachineContext context) {
        long earliest = context.wallMillis();
        long latest = earliest;
        for (Peer peer : context.liveness().monitoredPeers()) {
            if (!peer.isExpected() && !context.isPresumedRunning(peer)) {
                continue;
            }
            RoundTrip measured = context.peers().roundTripTo(peer.id()).orElse(null);
            if (measured != null) {
                long atMost = measured.latestMillisAt(context.clock().now());
                earliest = Math.min(earliest, atMost - (long) Math.ceil(measured.latencyMillis()));
                latest = Math.max(latest, atMost);
            } else if (context.raft().membership().isVoter(peer.id())) {
                return Optional.empty();
            }
        }
        return Optional.of(new ClockRange(earliest, latest));
    }
}
