package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.log.LogDisk;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the status of the replicated log for operators. Called from the node's loop only. */
final class LogView {

    private final MachineContext context;

    LogView(MachineContext context) {
        this.context = context;
    }

    NodeSnapshot.LogSummary summary(List<LogMember> members) {
        var raft = context.raft();
        var status = new LogStatus(
                context.nameOf(context.self()),
                raft.leader().map(context::nameOf),
                raft.quorum(),
                raft.term(),
                context.epoch().number(),
                raft.commit(),
                raft.applied(),
                raft.firstIndex(),
                raft.lastIndex(),
                raft.membership().isJoint(),
                members,
                LogDisk.UNKNOWN);
        return new NodeSnapshot.LogSummary(
                status, context.tuning().votersMax(), context.tuning().raft().promoteWithin());
    }

    LogMember member(Node node) {
        NodeId id = node.id();
        boolean self = id.equals(context.self());
        Optional<Peer> peer = context.liveness().peer(id);
        OptionalLong match = match(id);
        long end =
                context.isLeader() ? context.raft().lastIndex() : context.raft().commit();
        return new LogMember(
                id,
                node.name(),
                Roles.of(context, id),
                self ? NodeState.ONLINE : peer.map(Peer::state).orElse(NodeState.UNKNOWN),
                node.votes(),
                node.witness(),
                match,
                match.isPresent() ? OptionalLong.of(Math.max(0, end - match.getAsLong())) : OptionalLong.empty(),
                self
                        ? Optional.of(Instant.ofEpochMilli(context.wallMillis()))
                        : peer.filter(p -> p.lastHeartbeatMillis() > 0)
                                .map(p -> Instant.ofEpochMilli(p.lastHeartbeatMillis())));
    }

    private OptionalLong match(NodeId id) {
        OptionalLong counted = context.raft().position(id);
        if (context.isLeader() && counted.orElse(0) > 0) {
            return counted;
        }
        if (id.equals(context.self())) {
            return OptionalLong.of(context.raft().applied());
        }
        if (!context.liveness().isMonitored(id)) {
            return OptionalLong.empty();
        }
        return context.peers()
                .factsOf(id)
                .map(facts -> OptionalLong.of(facts.applied()))
                .orElseGet(OptionalLong::empty);
    }
}
