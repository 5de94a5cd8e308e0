package io.arewealive.core.simulation;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.QuorumNeed;
import java.util.Optional;

/** Makes the messages of a simulated node look like those of an earlier version of AWA. */
final class EarlierVersions {
    private EarlierVersions() {}

    /** Returns a message as the version of a host would send it. */
    static Message asSentBy(SimHost host, Message message) {
        Message sent = host.reportsStarts ? message : withoutStarts(message);
        return host.protocol == Protocol.VERSION
                ? sent
                : inProtocol(sent.withoutEpoch(), host.protocol).inEpoch(sent.epoch());
    }

    private static Message inProtocol(Message message, int protocol) {
        if (message instanceof Message.PingReply reply) {
            return new Message.PingReply(reply.number(), inProtocol(reply.facts(), protocol), reply.starts());
        }
        if (message instanceof MonitoringMessage.Report report) {
            return new MonitoringMessage.Report(
                    report.observations(), report.factsSeen(), inProtocol(report.facts(), protocol));
        }
        return message instanceof Message.Heartbeat heartbeat
                ? new Message.Heartbeat(inProtocol(heartbeat.facts(), protocol))
                : message;
    }

    private static NodeFacts inProtocol(NodeFacts facts, int protocol) {
        return new NodeFacts(
                facts.version(),
                facts.hash(),
                facts.applied(),
                facts.last(),
                facts.term(),
                facts.role(),
                facts.synced(),
                facts.disk(),
                facts.uptimeMillis(),
                facts.pausedMillis(),
                facts.software(),
                protocol,
                facts.wallMillis(),
                facts.maxStoreBytes(),
                facts.tieBreaker(),
                facts.platform(),
                facts.writeProgress(),
                facts.isRegistered(),
                QuorumNeed.OWN_WORK,
                protocol < Protocol.DESCRIPTIONS ? 0 : facts.descriptionChanges());
    }

    private static Message withoutStarts(Message message) {
        return message.withoutEpoch() instanceof Message.PingReply answer
                ? new Message.PingReply(answer.number(), answer.facts(), Optional.empty()).inEpoch(message.epoch())
                : message;
    }
}
