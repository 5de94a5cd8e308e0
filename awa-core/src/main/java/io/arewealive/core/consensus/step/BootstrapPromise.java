package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;

/**
 * The Paxos acceptor state of a node while the members elect the bootstrap node. It is written to disk before the node
 * replies.
 *
 * @param promised the node ignores all lower ballots
 * @param accepted the latest choice that the node accepted; empty if there is none
 */
public record BootstrapPromise(Ballot promised, Optional<Accepted> accepted) {

    /** The initial state. */
    public static final BootstrapPromise NONE =
            new BootstrapPromise(new Ballot(0, new NodeId(new UUID(0, 0))), Optional.empty());

    private static final int FORMAT = 1;

    /** A Paxos ballot. Ballots of all nodes are totally ordered. */
    public record Ballot(long round, NodeId by) implements Comparable<Ballot> {
        @Override
        public int compareTo(Ballot other) {
            int byRound = Long.compare(round, other.round);
            return byRound != 0 ? byRound : by.compareTo(other.by);
        }

        void write(WireWriter out) {
            out.i64(round).uuid(by.value());
        }

        static Ballot read(WireReader in) {
            return new Ballot(in.i64(), new NodeId(in.uuid()));
        }
    }

    /** The bootstrap node and the id of the cluster that it creates. */
    public record Choice(NodeId bootstrapNode, UUID clusterId) {

        void write(WireWriter out) {
            out.uuid(bootstrapNode.value()).uuid(clusterId);
        }

        static Choice read(WireReader in) {
            return new Choice(new NodeId(in.uuid()), in.uuid());
        }
    }

    /** An accepted choice and its ballot. */
    public record Accepted(Ballot ballot, Choice choice) {

        void write(WireWriter out) {
            ballot.write(out);
            choice.write(out);
        }

        static Accepted read(WireReader in) {
            return new Accepted(Ballot.read(in), Choice.read(in));
        }
    }

    /** Encodes the promise for the disk. */
    public Bytes encode() {
        var out = new WireWriter().u8(FORMAT);
        promised.write(out);
        out.optional(accepted, (w, each) -> each.write(w));
        return out.toBytes();
    }

    /**
     * Decodes a promise that {@link #encode} produced.
     *
     * @throws WireException if the bytes contain no promise
     */
    public static BootstrapPromise decode(Bytes bytes) {
        var in = new WireReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new WireException(
                    "unsupported promise format " + format + ": this version supports format " + FORMAT);
        }
        var promise = new BootstrapPromise(Ballot.read(in), in.optional(Accepted::read));
        in.expectEnd();
        return promise;
    }
}
