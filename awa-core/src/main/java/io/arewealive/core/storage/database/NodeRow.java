package io.arewealive.core.storage.database;

import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.nodetable.ChangeCodec;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

/** A row of {@code nodes}. */
@Entity(name = "NodeRow")
@Table(name = "nodes")
class NodeRow {

    @Id
    @Column(name = "id")
    String id = "";

    @Column(name = "name")
    String name = "";

    @Column(name = "host")
    String host = "";

    @Column(name = "port")
    int port;

    @Column(name = "lifetime")
    String lifetime = "";

    @Column(name = "votes")
    String votes = "";

    @Column(name = "witness")
    boolean witness;

    @Column(name = "claimed")
    boolean claimed;

    @Column(name = "pinned")
    boolean pinned;

    /** The version of the newest change to this node; 0 if that change is older than the retained changes. */
    @Column(name = "version")
    long version;

    @Column(name = "crc")
    int crc;

    NodeRow() {}

    NodeRow(Node node, long version) {
        id = node.id().toString();
        set(node, version);
    }

    final void set(Node node, long version) {
        name = node.name();
        host = node.host();
        port = node.port();
        lifetime = RowJson.word(node.lifetime());
        votes = RowJson.word(node.votes());
        witness = node.witness();
        claimed = node.claimed();
        pinned = node.pinned();
        this.version = version;
        crc = checksum(node);
    }

    /** Verifies the checksum of this row and returns its node. Throws {@link BadRow} if the row is corrupt. */
    Node verified() {
        Node node;
        try {
            node = new Node(
                    NodeId.parse(id),
                    name,
                    host,
                    port,
                    RowJson.constant(Lifetime.class, lifetime),
                    RowJson.constant(Votes.class, votes),
                    witness,
                    claimed,
                    pinned);
        } catch (RuntimeException e) {
            throw new BadRow("nodes row " + id + " does not contain a node: " + e.getMessage(), e);
        }
        if (checksum(node) != crc || !new NodeRow(node, version).columns().equals(columns())) {
            throw new BadRow("nodes row " + id + " does not match its checksum (crc)");
        }
        return node;
    }

    /** Returns all column values. Comparing them also detects altered text that still parses to the same node. */
    private List<Object> columns() {
        return List.of(id, name, host, port, lifetime, votes, witness, claimed, pinned, version, crc);
    }

    private int checksum(Node node) {
        var out = new WireWriter();
        ChangeCodec.writeNode(out, node);
        return ChangeCodec.crc(out.i64(version).toBytes());
    }
}
