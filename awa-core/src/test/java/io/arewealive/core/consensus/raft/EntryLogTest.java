package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryLogTest {

    private static final int WRITTEN = 300;

    /** Large entries would need more memory than the complete store. */
    @ParameterizedTest
    @CsvSource({"10, 100", "65536, 100", "1048576, 7", "2097152, 3", "16777216, 0"})
    void keepsSomeEntriesBeforeSnapshotButFewLargeOnes(int size, int kept) {
        Membership alone = Membership.of(Set.of(NodeId.random()));
        var log = new EntryLog(new SnapshotMeta(0, 0, alone), List.of());
        Bytes payload = Bytes.owning(new byte[size]);
        for (int i = 0; i < WRITTEN; i++) {
            log.append(1, Entry.Kind.COMMAND, payload);
        }

        log.compact(new SnapshotMeta(WRITTEN - 1, 1, alone), 100, Long.MAX_VALUE);

        assertEquals(WRITTEN - 1 - kept, log.baseIndex());
        assertEquals(WRITTEN, log.lastIndex());
    }
}
