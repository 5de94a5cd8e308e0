package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Which format the log in the database gets, and how much of its head a write changes. */
class LogDraftTest {
    private final Replica replica = DatabaseVoterTest.replica(QuorumRule.DATABASE);
    private final List<Entry> inBlocks = new ArrayList<>();

    @Test
    void onlyANewLogThatAllNodesCanReadIsCompressed() {
        LogHead plain = create(DatabaseVoterTest.blank(), false);
        LogHead compressed = create(DatabaseVoterTest.blank(), true);
        var removal = new LogDraft(replica, compressed);
        removal.clear(4);

        assertFalse(append(plain, new byte[1]).log().isCompressed());
        assertFalse(create(plain, true).log().isCompressed());
        assertTrue(create(compressed, false).log().isCompressed());
        assertFalse(store(removal).log().isCompressed());
    }

    @Test
    void similarEntryChangesOnlyTheBeginningOfTheRow() {
        byte[] payload = new byte[600];
        new Random(1).nextBytes(payload);
        LogHead head = append(create(DatabaseVoterTest.blank(), true), payload);
        String before = LogCodec.rowOf(head).content();

        String after = LogCodec.rowOf(append(head, payload)).content();

        assertTrue(after.endsWith(before.substring(30)));
        assertTrue(after.length() < before.length() + 50, after);
    }

    @Test
    void writeWithoutEntriesLeavesASmallRow() {
        byte[] payload = new byte[600];
        new Random(1).nextBytes(payload);
        var draft = new LogDraft(replica, append(create(DatabaseVoterTest.blank(), true), payload));

        draft.append();

        assertEquals(List.of(), store(draft).log().tail().entries());
        assertEquals(1, inBlocks.size());
    }

    @Test
    void entriesOfAnySizeAndContentAreReadBack() {
        var random = new Random(2);
        LogHead head = create(DatabaseVoterTest.blank(), true);
        for (int i = 0; i < 1_000; i++) {
            byte[] payload = new byte[random.nextInt(1 << random.nextInt(15))];
            if (random.nextInt(1 + i / 50) == 0) {
                random.nextBytes(payload);
            }
            head = append(head, payload);
        }

        inBlocks.addAll(head.log().tail().entries());
        assertEquals(replica.log.slice(5, replica.log.lastIndex(), Integer.MAX_VALUE), inBlocks);
    }

    private LogHead create(LogHead previous, boolean mayCompress) {
        replica.database.use(new RaftInput.DatabaseUse(true, true, false, mayCompress, 0));
        var draft = new LogDraft(replica, previous);
        draft.clear(4);
        draft.append();
        draft.use(new StoredLog.Snapshot(4, 1, new LogBlock.Key(1, 1), 1));
        return store(draft);
    }

    private LogHead append(LogHead head, byte[] payload) {
        replica.log.append(5, Entry.Kind.COMMAND, Bytes.owning(payload));
        var draft = new LogDraft(replica, head);
        draft.append();
        return store(draft);
    }

    private LogHead store(LogDraft draft) {
        LogWrite write = draft.toWrite(5);
        for (LogBlock block : write.blocks().values()) {
            inBlocks.addAll(((LogBlock.Entries) LogCodec.blockOf(LogCodec.textOf(block, true))).entries());
        }
        DiscoveryRow row = LogCodec.rowOf(write.head());
        assertTrue(row.content().length() < 1_900, "PostgreSQL would compress the row");
        assertEquals(write.head(), LogCodec.headOf(row));
        return write.head();
    }
}
