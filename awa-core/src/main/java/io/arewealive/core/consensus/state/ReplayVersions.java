package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.Protocol;

/**
 * The {@link Protocol} versions that changed how log entries are applied. No running node has such an old version, but
 * a stored log may record one. Replaying that log must yield the state that its writers had.
 */
final class ReplayVersions {

    /** From this version on, a clean restart does not count as flapping. */
    static final int STEADY_RESTARTS = 3;

    /** From this version on, an absent node that has never reported its version does not count as an old node. */
    static final int UNKNOWN_VERSIONS = 11;

    /** From this version on, flap detection counts a quick series of stalls of one node as a single stall. */
    static final int STALL_BURSTS = 17;

    /** From this version on, a new maintenance window of a node is independent of the cluster's maintenance window. */
    static final int INDEPENDENT_MAINTENANCE = 17;

    private ReplayVersions() {}
}
