package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes the peers whose protocol version is older than {@link Protocol#OLDEST_SUPPORTED}, so that their messages
 * can be refused.
 *
 * <p>Only the version that a running process reports about itself counts. The version in the log or in the discovery
 * table may date from before an upgrade. Called from the node's loop only.
 */
public final class OutdatedPeers {
    private static final int MAX_PEERS = 4_096;

    private record Outdated(long incarnation, String reason) {}

    private final Map<NodeId, Outdated> byNode = new BoundedMap<>(MAX_PEERS);

    /** Returns why the message must be refused; empty unless its sender has reported an unsupported version. */
    public Optional<String> refusal(Input.Received in) {
        factsIn(in.message().withoutEpoch()).ifPresent(facts -> reported(in, facts));
        return Optional.ofNullable(byNode.computeIfPresent(
                        in.from(), (node, known) -> known.incarnation() == in.incarnation() ? known : null))
                .map(Outdated::reason);
    }

    /**
     * Returns true if the effect is a message to a refused peer. Such a peer must not show this node as online, because
     * it cannot count on this node's vote.
     */
    public boolean isToRefusedPeer(Effect effect) {
        return effect instanceof Effect.Send send && byNode.containsKey(send.to());
    }

    private void reported(Input.Received in, NodeFacts facts) {
        if (facts.protocol() >= Protocol.OLDEST_SUPPORTED) {
            byNode.remove(in.from());
            return;
        }
        String reason = RefusalCause.OLD_VERSION.describe("it uses protocol " + facts.protocol()
                + ", but this node requires protocol " + Protocol.OLDEST_SUPPORTED + " or later");
        byNode.put(in.from(), new Outdated(in.incarnation(), reason));
    }

    private static Optional<NodeFacts> factsIn(Message message) {
        if (message instanceof Message.Heartbeat heartbeat) {
            return Optional.of(heartbeat.facts());
        }
        if (message instanceof Message.PingReply reply) {
            return Optional.of(reply.facts());
        }
        return message instanceof MonitoringMessage.Report report ? Optional.of(report.facts()) : Optional.empty();
    }
}
