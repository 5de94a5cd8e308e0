package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.DatabaseVoterTest.head;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.LogDownload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader writes to the database, and what it concludes from the answers. Its log begins as in {@link DatabaseVoterTest}. */
@Tag("R2")
class DatabaseFollowerTest {
    private static final long MILLI = 1_000_000;

    private final NavigableMap<LogBlock.Key, LogBlock> blocks =
            new TreeMap<>(Comparator.comparingLong(LogBlock.Key::number));
    private final Bytes state = Bytes.owning("0123456789".repeat(1_000).getBytes(StandardCharsets.UTF_8));
    private Replica replica;
    private DatabaseFollower follower;

    @Test
    void countsOnlyTheBatchThatWasApplied() {
        lead(QuorumRule.WHEEL, head(5, 4, 2, 3));
        append(3);

        LogWrite first = send(1, false).orElseThrow();
        assertEquals(Optional.empty(), send(2, true), "one write at a time");
        answer(LogWrite.Result.UNKNOWN);
        assertEquals(List.of(0L, 0L), List.of(follower.matched(), follower.round()));
        assertEquals(Optional.empty(), send(2, true));
        replica.now += 100 * MILLI;
        assertEquals(Optional.of(first), send(2, true));
        answer(LogWrite.Result.APPLIED);

        assertEquals(
                List.of(5L, 5L, 1L, replica.now),
                List.of(follower.matched(), follower.neededIndex(), follower.round(), follower.lastResponseNanos()));
        assertEquals(
                List.of(41L, 3L),
                List.of(first.expectedRevision(), first.head().log().commit()));
        assertTrue(send(2, false).isPresent());
        answer(LogWrite.Result.CONFLICT);
        assertEquals(List.of(0L, Long.MAX_VALUE), List.of(follower.matched(), follower.neededIndex()));
    }

    /** A late write would otherwise be applied to a head that it was not made for, also after a restore. */
    @Test
    void revisionsDoNotRecur() {
        LogHead head = head(5, 4, 2, 3);
        lead(QuorumRule.WHEEL, head);

        assertEquals(
                100,
                Stream.generate(() ->
                                new LogDraft(replica, head).toWrite(5).head().revision())
                        .limit(100)
                        .distinct()
                        .count());
    }

    @Test
    void databaseIsLateAfterHalfASecondUntilItHasCaughtUp() {
        lead(QuorumRule.WHEEL, head(5, 4, 2, 3));
        assertFalse(follower.isReady());
        writeAll();
        follower.await(4);
        assertEquals(Long.MAX_VALUE, follower.deadline());
        append(2);

        follower.await(6);
        assertEquals(replica.now + 500 * MILLI, follower.deadline());
        replica.now += 499 * MILLI;
        follower.await(6);
        assertFalse(follower.isLate());
        replica.now += MILLI;
        assertEquals(Long.MAX_VALUE, follower.deadline());
        follower.await(6);

        for (int millis : new int[] {0, 501, 500}) {
            assertTrue(follower.isLate());
            replica.now += 100 * MILLI;
            assertTrue(send(0, false).isPresent());
            replica.now += millis * MILLI;
            answer(LogWrite.Result.APPLIED);
        }
        assertEquals(Long.MAX_VALUE, follower.deadline());
        replica.now += 100 * MILLI;
        assertTrue(follower.isReady());
        replica.now++;
        assertFalse(follower.isReady());
    }

    @ParameterizedTest
    @CsvSource({"99, 0, true, false", "100, 0, true, true", "0, 1, true, true", "100, 1, false, false"})
    void writesWithoutEntriesOnlyWhileTheQuorumNeedsIt(long millis, long round, boolean isNeeded, boolean writes) {
        lead(QuorumRule.WHEEL, head(5, 4, 2, 3));
        writeAll();
        replica.now += millis * MILLI;

        assertEquals(writes, send(round, isNeeded).isPresent());
    }

    @Test
    void replacesADifferentLogOnlyWhenTheNewOneIsComplete() {
        LogHead previous = head(4, 4, 3, 3);
        lead(QuorumRule.WHEEL, previous);
        append(3);

        for (LogHead head : writeAll()) {
            assertTrue(head.log().equals(previous.log()) || head.log().lastIndex() == 7, head::toString);
        }
        assertLoads(3);
    }

    @Test
    void snapshotReplacesEntriesOnlyWhenItIncludesThem() {
        lead(QuorumRule.WHEEL, DatabaseVoterTest.blank());
        append(10);
        writeAll();
        append(12);
        writeAll();
        assertLoads(3);

        replica.journal.flush(3);
        replica.journal.persisted(Long.MAX_VALUE);
        replica.commitTo(25);
        replica.apply();
        writeAll();

        assertLoads(25);
        assertTrue(blocks.size() < 8, "the replaced blocks are released");
    }

    @Test
    void logThatIsNoLongerUsedIsRemovedButStillDeniesItsVote() {
        lead(QuorumRule.MAJORITY, head(5, 2, 2, 2));

        List<LogHead> written = writeAll();

        assertEquals(1, written.size());
        assertFalse(written.get(0).holdsLog());
        assertTrue(written.get(0).log().isAfter(Epoch.FIRST, 2, 2));
        lead(QuorumRule.MAJORITY, DatabaseVoterTest.blank());
        assertEquals(List.of(), writeAll());
    }

    @Test
    void leaderOfAnEarlierTermWritesNothing() {
        lead(QuorumRule.WHEEL, head(6, 4, 2, 3));

        assertThrows(IllegalStateException.class, () -> send(0, false));
    }

    @Test
    void checkOfTheOnlyInstanceConfirmsNoRound() {
        lead(QuorumRule.DATABASE, head(5, 4, 2, 3));
        replica.database.use(new RaftInput.DatabaseUse(true, true, true, false, 0));
        writeAll();
        replica.now += 1_000 * MILLI;

        follower.send(7, true, 0);

        assertTrue(OneMachine.effects(replica.out.drain(), RaftEffect.WriteDatabase.class)
                .get(0)
                .write()
                .isCheck());
        answer(LogWrite.Result.APPLIED);
        assertEquals(List.of(0L, replica.now), List.of(follower.round(), follower.lastResponseNanos()));
        replica.now += 1_000 * MILLI;
        assertFalse(send(7, true).orElseThrow().isCheck());
    }

    private void lead(QuorumRule rule, LogHead head) {
        replica = DatabaseVoterTest.replica(rule);
        replica.restore(replica.log.snapshot(), state);
        replica.apply();
        replica.database.read(new RaftInput.DatabaseRead(Optional.of(head), true, 0));
        replica.role = RaftRole.LEADER;
        follower = new DatabaseFollower(replica);
    }

    /** Each of these entries fills a batch. */
    private void append(int count) {
        IntStream.range(0, count).forEach(each -> replica.log.append(5, Entry.Kind.COMMAND, state.slice(each, 3_000)));
    }

    private Optional<LogWrite> send(long round, boolean isNeeded) {
        follower.send(round, isNeeded, round);
        List<RaftEffect> effects = replica.out.drain();
        List<RaftEffect.EncodeSnapshot> wanted = OneMachine.effects(effects, RaftEffect.EncodeSnapshot.class);
        wanted.forEach(each -> follower.encoded(new RaftInput.SnapshotEncoded(each.meta(), state)));
        Optional<LogWrite> write = OneMachine.effects(effects, RaftEffect.WriteDatabase.class).stream()
                .map(RaftEffect.WriteDatabase::write)
                .findAny();
        return write.isEmpty() && !wanted.isEmpty() ? send(round, isNeeded) : write;
    }

    private void answer(LogWrite.Result result) {
        replica.database.written(result);
        follower.written(result);
    }

    private List<LogHead> writeAll() {
        List<LogHead> heads = new ArrayList<>();
        for (Optional<LogWrite> write = send(0, false); write.isPresent(); write = send(0, false)) {
            heads.add(write.get().head());
            assertTrue(heads.size() < 50, "the writes do not end");
            blocks.putAll(write.get().blocks());
            blocks.headMap(new LogBlock.Key(write.get().head().log().snapshot().firstNeeded(), 0))
                    .clear();
            answer(LogWrite.Result.APPLIED);
        }
        return heads;
    }

    private void assertLoads(long snapshotIndex) {
        var download = new LogDownload(replica.database.head().orElseThrow(), 0);
        download.add(blocks);
        assertEquals(Optional.empty(), download.next());
        assertEquals(state, download.result().snapshotData());
        assertEquals(
                replica.log.slice(snapshotIndex + 1, replica.log.lastIndex(), Integer.MAX_VALUE),
                download.result().entries());
        assertEquals(replica.log.lastIndex(), follower.matched());
    }
}
