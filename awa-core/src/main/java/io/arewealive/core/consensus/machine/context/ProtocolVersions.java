package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import java.util.Optional;

/** Determines which features other nodes support. */
public final class ProtocolVersions {
    private final MachineContext context;

    ProtocolVersions(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns the protocol version of a node: the version that it has reported, or else the version last recorded in
     * the replicated state.
     */
    public int of(NodeId id) {
        if (id.equals(context.self())) {
            return Protocol.VERSION;
        }
        return context.peers()
                .factsOf(id)
                .map(NodeFacts::protocol)
                .orElseGet(() -> context.state().protocol(id));
    }

    /** Returns true if a node has reported its protocol version, or the replicated state records one. */
    public boolean isKnown(NodeId id) {
        return of(id) > Protocol.FIRST;
    }

    /** Returns true if a node is known to run a protocol version older than the given version. */
    public boolean isKnownToLack(NodeId id, int version) {
        return isKnown(id) && of(id) < version;
    }

    /**
     * Returns why a feature cannot be used yet, if a node in the node table is known not to support it. A node whose
     * version is unknown does not count, because a node that crashes while it joins would otherwise block the feature
     * forever.
     *
     * @param version the {@link Protocol} version that introduced the feature
     */
    public Optional<String> incompatibility(int version) {
        return version == Protocol.FIRST
                ? Optional.empty()
                : context.state().table().view().nodes().stream()
                        .filter(node -> isKnownToLack(node.id(), version))
                        .findFirst()
                        .map(node -> node.name()
                                + " runs an older version of AWA, which does not support this yet; upgrade"
                                + " all nodes first, or delete a node that does not return");
    }
}
