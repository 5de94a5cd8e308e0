package io.arewealive.core.consensus.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.raft.StoredLog;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The texts are those that protocols 12 and 14 store. All later versions must read them. */
class LogCodecTest {
    private static final String HEAD =
            "1 AAAAAAAAAA0AAAAAAAAADgAAAAAAAAACAAAAAAAAAA8AAAAAAAAAEAAAAAAAAAARAQAAAAAAAAABAAAAAAAAAAIAAAAAAA"
                    + "AAEgAAAAAAAAABAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAHAAAAAgAAAAAAAAADAAAAAAAAAAQAAAAAAAAAAQAAAAAAAAADAA"
                    + "AAAAAAAAQAAAAAAAAACAAAAAAAAAAJAAAAAQAAAAAAAAAJAAAAAAAAAAoBAAAAAgUGAAAAAAAAAAsAAAAAAAAACAE45dHG";
    private static final String PART =
            "AgAAAAAAAAADAAAAAAAAAAQAAAAAAAAABwAAAAAAAAAJAAAAAgAAAAAAAAABAAAAAAAAAAL//////////wAAAAAAAAACAAAA"
                    + "AgAAAAAAAAABAAAAAAAAAAL//////////wAAAAAAAAABAAAAEwAAAAIFBoUE+gQ=";
    private static final String ENTRIES =
            "AQAAAAAAAAADAAAAAAAAAAQAAAAAAAAACAAAAAAAAAAJAAAAAQAAAAAAAAAJAAAAAAAAAAoBAAAAAgUGNCqGnQ==";

    private static final String COMPRESSED_HEAD =
            "1 z =QLO4ZUAIAAAAAAAAAw//DAAAAQ2YhJJIUMwFjgTDAAYitAAAAAAAAAAJAAAAAAAAAACAAAAAAAAAQAAAAAAAAAADAAA"
                    + "AAAAAAQAAAAAAAAAAQAAAAAAAAAADAAAAAAAAAgAAAAAHAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABAAAAAAAAAgEAAAAAAAA"
                    + "AIAAAAAAAAAABAAAAAAAAAQARAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABAAAAAAAAAgDAAAAAAAAA0AAAAAAAAAA";

    private final NodeId node = new NodeId(new UUID(1, 2));
    private final LogBlock.Key key = new LogBlock.Key(3, 4);
    private final Bytes data = Bytes.owning(new byte[] {5, 6});
    private final LogBlock.Entries entries =
            new LogBlock.Entries(key, 8, 9, List.of(new Entry(9, 10, Entry.Kind.COMMAND, data)));

    @Test
    void keepsTheFormatOfTheHead() {
        var log = new StoredLog(
                Epoch.FIRST, new StoredLog.Snapshot(7, 2, key, 1), entries, Optional.empty(), 11, 8, true);
        var head =
                new LogHead(12, new UUID(13, 14), Epoch.FIRST.next(new UUID(15, 16)), 17, Optional.of(node), 18, log);

        assertEquals(HEAD, LogCodec.rowOf(head).content());
        assertEquals(head, LogCodec.headOf(new DiscoveryRow("log", 12, HEAD)));
    }

    @Test
    void keepsTheFormatOfSnapshotsAndRules() {
        var voters = new TreeSet<>(Set.of(node));
        var meta = new SnapshotMeta(7, 9, new Membership(voters, voters, QuorumRule.WHEEL, QuorumRule.DATABASE));
        var part = new LogBlock.SnapshotPart(key, meta, 19, data);

        assertEquals(PART, LogCodec.textOf(part, false));
        assertEquals(part, LogCodec.blockOf(PART));
    }

    @Test
    void keepsTheFormatOfEntries() {
        assertEquals(ENTRIES, LogCodec.textOf(entries, false));
        assertEquals(entries, LogCodec.blockOf(ENTRIES));
    }

    @Test
    void readsTheCompressedFormat() {
        LogHead head = LogCodec.headOf(new DiscoveryRow("log", 12, COMPRESSED_HEAD));

        var log = new StoredLog(
                Epoch.FIRST,
                new StoredLog.Snapshot(7, 2, key, 1),
                entries,
                head.log().compressedTail(),
                11,
                8,
                true);
        assertEquals(new LogHead(12, new UUID(13, 14), Epoch.FIRST, 17, Optional.of(node), 18, log), head);
        assertEquals(COMPRESSED_HEAD, LogCodec.rowOf(head).content());
        assertEquals(entries, LogCodec.blockOf("AwAAAB9iYAADZgjFwAKlOaA0JxAzIrFBgAskwMTKBgAAAP//W7MLOQ=="));
    }

    @Test
    void refusesChangedAndTruncatedTexts() {
        for (int at = 0; at < ENTRIES.length() - 4; at++) {
            String start = ENTRIES.substring(0, at);
            String changed = start + (ENTRIES.charAt(at) == 'x' ? 'y' : 'x') + ENTRIES.substring(at + 1);

            assertThrows(IllegalArgumentException.class, () -> LogCodec.blockOf(start));
            assertThrows(IllegalArgumentException.class, () -> LogCodec.blockOf(changed));
        }
    }
}
