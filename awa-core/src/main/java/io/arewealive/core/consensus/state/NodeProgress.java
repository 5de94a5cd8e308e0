package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;

/**
 * The progress of a node, as recorded in the log.
 *
 * @param incarnation the incarnation of the node's last startup; 0 if unknown
 * @param applied the highest index up to which the node's log is known to contain the committed entries; the node keeps
 *     these entries for the rest of the epoch
 */
public record NodeProgress(long incarnation, long applied) {

    public static final NodeProgress NONE = new NodeProgress(0, 0);

    public NodeProgress merge(NodeProgress other) {
        return new NodeProgress(Math.max(incarnation, other.incarnation), Math.max(applied, other.applied));
    }

    void write(WireWriter out) {
        out.i64(incarnation).i64(applied);
    }

    static NodeProgress read(WireReader in) {
        return new NodeProgress(in.i64(), in.i64());
    }
}
