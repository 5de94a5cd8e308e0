package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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

    @Test
    void replacedEntriesAndTheirVotersAreNeverReturnedAgain() {
        List<Membership> voters = IntStream.range(0, 3)
                .mapToObj(number -> Membership.of(SimCluster.idsOf(number)))
                .toList();
        var log = new EntryLog(new SnapshotMeta(0, 0, voters.get(0)), List.of());
        voters.forEach(each -> log.append(1, Entry.Kind.MEMBERSHIP, RaftCodec.encode(each)));

        log.install(new SnapshotMeta(2, 1, voters.get(1)), true);
        assertEquals(voters.subList(1, 3), List.of(log.membershipAt(2), log.membership()));
        log.slice(3, 3, 1_000);
        log.install(new SnapshotMeta(2, 2, voters.get(0)), false);

        assertEquals(List.of(log.append(2, Entry.Kind.NOOP, Bytes.EMPTY)), log.slice(3, 3, 1_000));
        assertEquals(voters.get(0), log.membership());
    }

    @Test
    void keepsEntriesForTheDatabaseUntilASecondSnapshot() {
        var log = new EntryLog(
                new SnapshotMeta(1, 1, Membership.none()), List.of(OneMachine.command(2, 1), OneMachine.command(3, 1)));

        log.compact(new SnapshotMeta(2, 1, Membership.none()), 0, 1);
        assertEquals(1, log.baseIndex());
        log.compact(new SnapshotMeta(3, 1, Membership.none()), 0, 1);
        assertEquals(3, log.baseIndex());
    }
}
