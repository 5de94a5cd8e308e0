package io.arewealive.core.failover.leadership.rules;

import io.arewealive.node.NodeId;
import java.time.Duration;

/**
 * States that the program of a script hook may be running on a node.
 *
 * @param node the id of the node
 * @param name the name of the node
 * @param token the fencing token with which the node starts the hook
 * @param stopLimit the lease plus the hook's timeout. A node that is silent for this long counts as stopped
 * @param exitProofDigest the digest of the secret that the hook's stop supervisor sends after it has stopped the
 *     program; empty if the hook has no supervisor
 * @param isAbandoned whether the node has shut down after a failed stop. Its silence then does not count as a stop
 */
public record HookRecord(
        NodeId node, String name, long token, Duration stopLimit, String exitProofDigest, boolean isAbandoned) {
    HookRecord abandoned() {
        return new HookRecord(node, name, token, stopLimit, exitProofDigest, true);
    }
}
