package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.util.List;

/** A message that informs the nodes of a large cluster about the nodes that they do not monitor themselves. */
public sealed interface MonitoringMessage extends Message {
    /** Writes the binary form, beginning with the number of the variant. */
    void write(WireWriter out);

    /**
     * A node's report to the leader. It replaces the sender's previous report.
     *
     * @param observations the monitored nodes whose state, as observed by the sender, differs from the failure decision
     *     in the log
     * @param factsSeen the last {@link FactsUpdate} that the sender has received
     * @param facts the status of the sender
     */
    record Report(List<Observation> observations, FactsCursor factsSeen, NodeFacts facts) implements MonitoringMessage {
        /** Copies the list. */
        public Report {
            observations = List.copyOf(observations);
        }

        @Override
        public void write(WireWriter out) {
            out.u8(1).list(observations, (w, each) -> each.write(w));
            factsSeen.write(out);
            facts.write(out);
        }
    }

    /**
     * The leader's reply to a {@link Report}. It is sent if the facts of any node have changed since the last update
     * that the reporting node has seen.
     */
    record FactsUpdate(FactsCursor cursor, List<ReportedFacts> changed) implements MonitoringMessage {
        /** Copies the list. */
        public FactsUpdate {
            changed = List.copyOf(changed);
        }

        @Override
        public void write(WireWriter out) {
            cursor.write(out.u8(2));
            out.list(changed, (w, each) -> each.write(w));
        }
    }

    /**
     * Observations that a node without a quorum forwards to a neighbor.
     *
     * @param asksForAll whether the receiver must reply with all observations that it knows
     */
    record Relay(List<RelayedObservation> observations, boolean asksForAll) implements MonitoringMessage {
        /** Copies the list. */
        public Relay {
            observations = List.copyOf(observations);
        }

        @Override
        public void write(WireWriter out) {
            out.u8(3).list(observations, (w, each) -> each.write(w)).bool(asksForAll);
        }
    }

    /** The leader's notice to an observer that the node from which it pulls the log is lost. */
    record UpstreamLost(NodeId upstream) implements MonitoringMessage {

        @Override
        public void write(WireWriter out) {
            out.u8(4).uuid(upstream.value());
        }
    }

    /**
     * Reads a message.
     *
     * @throws WireException if the bytes contain no valid message
     */
    static MonitoringMessage read(WireReader in) {
        int number = in.u8();
        return switch (number) {
            case 1 ->
                new Report(
                        in.list(NodeTableState.MAX_NODES, Observation::read), FactsCursor.read(in), NodeFacts.read(in));
            case 2 -> new FactsUpdate(FactsCursor.read(in), in.list(NodeTableState.MAX_NODES, ReportedFacts::read));
            case 3 -> new Relay(in.list(NodeTableState.MAX_NODES, RelayedObservation::read), in.bool());
            case 4 -> new UpstreamLost(new NodeId(in.uuid()));
            default -> throw new WireException("unknown number of a monitoring message: " + number);
        };
    }

    /** The state of a node as observed by another node. */
    record Observation(NodeId node, NodeState state, String reason) {
        void write(WireWriter out) {
            out.uuid(node.value()).text(state.word()).text(reason);
        }

        static Observation read(WireReader in) {
            return new Observation(new NodeId(in.uuid()), Command.readState(in), in.text(Command.MAX_REASON));
        }
    }

    /**
     * An observation together with the node that made it.
     *
     * @param stamp orders the observations about one node. It is the observing node's wall clock in milliseconds,
     *     raised if necessary above any stamp that it already knew for the observed node
     */
    record RelayedObservation(Observation observation, NodeId observer, long stamp) {
        void write(WireWriter out) {
            observation.write(out);
            out.uuid(observer.value()).i64(stamp);
        }

        static RelayedObservation read(WireReader in) {
            return new RelayedObservation(Observation.read(in), new NodeId(in.uuid()), in.i64());
        }
    }

    /**
     * A position in the sequence of changes to the node facts. The leader of each term numbers these changes
     * separately.
     */
    record FactsCursor(long term, long change) {
        /** The position before all changes. */
        public static final FactsCursor START = new FactsCursor(0, 0);

        void write(WireWriter out) {
            out.i64(term).i64(change);
        }

        static FactsCursor read(WireReader in) {
            return new FactsCursor(in.i64(), in.i64());
        }
    }

    /**
     * The facts of a node as the leader received them.
     *
     * @param ageMillis how long ago the leader received them
     * @param lag the number of changes by which the node's table was behind the leader's table at that time
     */
    record ReportedFacts(NodeId node, long ageMillis, long lag, NodeFacts facts) {
        private static final int MAX_FACTS_BYTES = 4096;

        /** Writes the binary form. The facts are prefixed with their length, because later versions may extend them. */
        void write(WireWriter out) {
            var encoded = new WireWriter();
            facts.write(encoded);
            out.uuid(node.value()).i64(ageMillis).i64(lag).bytes(encoded.toBytes());
        }

        static ReportedFacts read(WireReader in) {
            return new ReportedFacts(
                    new NodeId(in.uuid()),
                    in.i64(),
                    in.i64(),
                    NodeFacts.read(new WireReader(in.bytes(MAX_FACTS_BYTES))));
        }
    }
}
