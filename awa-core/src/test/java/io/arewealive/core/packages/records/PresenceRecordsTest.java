package io.arewealive.core.packages.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PresenceRecordsTest {
    private final KvState store = new KvState();

    @Test
    void ignoresPackagesWhoseNamesBeginWithTheName() {
        NodeId own = add("db", 1);
        add("db2", 2);
        add("db-old", 3);

        assertEquals(
                Set.of(own),
                PresenceRecords.read("db", RecordSnapshot.of(store)).keySet());
    }

    private NodeId add(String name, int number) {
        var node = new NodeId(new UUID(0, number));
        var presence = new Presence(
                new Presence.Host(node, "n" + number, "127.0.0.1", 1), Presence.State.FOUND, 0, Presence.Run.NONE);
        store.apply(
                new KvWrite.Set(
                        PresenceRecords.PRESENCES.key(PresenceRecords.nameOf(name, node)),
                        PresenceRecords.PRESENCES.write(presence),
                        0),
                new WriteContext("test", 0, 10_000, change -> {}, lease -> {}));
        return node;
    }
}
