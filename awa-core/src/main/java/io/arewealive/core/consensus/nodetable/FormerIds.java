package io.arewealive.core.consensus.nodetable;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the node ids that can no longer be used, because the node was expelled, was replaced by another node, or
 * adopted a reserved id. Above a limit, the oldest ids are forgotten. Called from the loop only.
 */
final class FormerIds {

    private static final int MAX_IDS = 10_000;

    private final Map<NodeId, RetiredId> retired = new BoundedMap<>(MAX_IDS);
    private final Map<NodeId, NodeId> adopted = new BoundedMap<>(MAX_IDS);

    /** The reason why an id was retired. */
    enum Reason {
        /** The row was deleted by force while the node was alive. An operator can admit the node again. */
        EXPELLED,
        /** Another node with the same name has replaced the node. */
        REPLACED
    }

    /** The name that the node with a retired id had, and the reason why the id was retired. */
    record RetiredId(String name, Reason reason) {}

    void retire(Node node, Reason reason) {
        retired.put(node.id(), new RetiredId(node.name(), reason));
    }

    Optional<RetiredId> retired(NodeId id) {
        return Optional.ofNullable(retired.get(id));
    }

    /**
     * Readmits the node that was most recently expelled under this name, and returns its id. Returns empty if there is
     * no such node.
     */
    Optional<NodeId> readmit(String name) {
        Optional<NodeId> last = Optional.empty();
        for (Map.Entry<NodeId, RetiredId> each : retired.entrySet()) {
            if (each.getValue().equals(new RetiredId(name, Reason.EXPELLED))) {
                last = Optional.of(each.getKey());
            }
        }
        last.ifPresent(retired::remove);
        return last;
    }

    /** Records that a node uses a reserved id instead of the one that it generated. */
    void adopt(NodeId minted, NodeId reserved) {
        adopted.put(minted, reserved);
    }

    Optional<NodeId> adopted(NodeId minted) {
        return Optional.ofNullable(adopted.get(minted));
    }

    void write(WireWriter out) {
        out.list(
                retired.entrySet(),
                (w, e) -> w.uuid(e.getKey().value())
                        .text(e.getValue().name())
                        .bool(e.getValue().reason() == Reason.EXPELLED));
        out.list(
                adopted.entrySet(),
                (w, e) -> w.uuid(e.getKey().value()).uuid(e.getValue().value()));
    }

    static FormerIds read(WireReader in) {
        var previous = new FormerIds();
        in.list(
                        MAX_IDS,
                        r -> Map.entry(
                                new NodeId(r.uuid()),
                                new RetiredId(r.text(Node.MAX_NAME), r.bool() ? Reason.EXPELLED : Reason.REPLACED)))
                .forEach(e -> previous.retired.put(e.getKey(), e.getValue()));
        in.list(MAX_IDS, r -> Map.entry(new NodeId(r.uuid()), new NodeId(r.uuid())))
                .forEach(e -> previous.adopted.put(e.getKey(), e.getValue()));
        return previous;
    }
}
