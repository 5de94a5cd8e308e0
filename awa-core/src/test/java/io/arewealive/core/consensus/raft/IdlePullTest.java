package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.RaftMessage.Pull;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Observer 9 in the tiers of a large cluster: it pulls from observer 7 or 8, and serves observer 10. Node 1 is the leader. */
class IdlePullTest {
    private static final long MILLI = 1_000_000;

    private final OneMachine node =
            new OneMachine(9, OneMachine.voter(1, 2, 3), OneMachine.TIMING, entry -> entry.index() < 40);
    private RaftEffect.Send lastPull;

    IdlePullTest() {
        node.advance(100_000 * MILLI);
        assertEquals(
                "PROBE 7",
                pulls(node.run(
                        new RaftInput.Reachable(List.of(id(2))), new RaftInput.Preferred(List.of(id(7), id(8))))));
        assertEquals("IDLE 7", pulls(answer(0, 0)));
    }

    @Test
    void triesThePreferredNodesInOrderAndReturnsToTheFirst() {
        assertEquals(
                List.of("", "PROBE 8", "", "EAGER 2"),
                Stream.of(1_199, 1, 199, 1).map(millis -> pulls(pass(millis))).toList());
        assertEquals(node.now() + 700 * MILLI, node.machine().deadlineNanos());

        node.advance(30_000 * MILLI);
        assertEquals("EAGER 2", pulls(answer(0, 0)));
        node.advance(1);
        assertEquals("PROBE 7", pulls(answer(0, 0)));
        assertEquals(node.now() + 1_200 * MILLI, node.machine().deadlineNanos());
    }

    @Test
    void changesItsUpstreamOnlyForAReason() {
        assertEquals("", pulls(node.run(new RaftInput.Reachable(List.of(id(3))))));
        assertEquals("PROBE 8", pulls(node.run(new RaftInput.UpstreamLost(id(7)))));
        assertEquals("", pulls(node.run(new RaftInput.Preferred(List.of(id(7), id(8), id(6))))));
        assertEquals("", pulls(node.run(new RaftInput.Preferred(List.of(id(8), id(6))))));
        assertEquals("PROBE 6", pulls(node.run(new RaftInput.Suspect(id(8), true))));
        assertEquals("EAGER 3", pulls(node.run(new RaftInput.Preferred(List.of()))));
        assertEquals("", pulls(node.run(new RaftInput.Reachable(List.of(id(3), id(6), id(9))))));
        assertEquals("EAGER 2", pulls(node.run(new RaftInput.Reachable(List.of(id(2), id(3))))));
    }

    @Test
    void staysWithAPreferredNodeDuringAnElection() {
        for (int poll = 0; poll < 8; poll++) {
            answer(-1, 0);
            assertEquals("IDLE 7", pulls(pass(100)));
        }
        answer(-1, 0);

        assertEquals("PROBE 8", pulls(pass(100)));
    }

    @ParameterizedTest
    @CsvSource({"true, 2000", "false, 700"})
    void isEagerWhileItOrItsClientWaitsForAnEntry(boolean isOwn, long millis) {
        assertEquals("EAGER 7", pulls(isOwn ? node.run(new RaftInput.EntriesAwaited()) : serve(1, Pull.Mode.EAGER)));

        node.advance(millis * MILLI - 1);
        assertEquals("EAGER 7", pulls(answer(2_000, 0)));
        node.advance(1);
        assertEquals("IDLE 7", pulls(answer(0, 0)));
    }

    @Test
    void routineEntriesArePassedOnInBulkAndOthersAtOnce() {
        assertFalse(node.machine().awaitsMessages());
        assertEquals(List.of(0), replies(serve(1, Pull.Mode.PROBE)));
        assertEquals(List.of(), replies(serve(1, Pull.Mode.IDLE)));
        assertEquals(List.of(), replies(answer(0, 31)));
        assertEquals(List.of(32), replies(answer(0, 1)));

        serve(33, Pull.Mode.IDLE);
        assertEquals(List.of(), replies(answer(0, 6)));
        assertEquals(List.of(7), replies(answer(0, 1)));

        pass(599);
        assertTrue(node.machine().awaitsMessages());
        pass(1);
        assertFalse(node.machine().awaitsMessages());
    }

    @Test
    void idlePullIsAnsweredWithALaterContactOfTheLeaderOrAfterASecond() {
        pass(0);
        serve(1, Pull.Mode.IDLE);
        node.advance(300 * MILLI);
        assertEquals(List.of(), replies(answer(201, 0)));
        assertEquals(List.of(0), replies(answer(200, 0)));

        serve(1, Pull.Mode.IDLE);
        assertEquals(node.now() + 1_000 * MILLI, node.machine().deadlineNanos());
        assertEquals(List.of(), replies(pass(999)));
        assertEquals(List.of(0), replies(pass(1)));
    }

    @Test
    void reportsItsPositionAfterSeveralEntriesOrMinutes() {
        List<RaftEffect> few = answer(0, 5);
        assertEquals(List.of("IDLE 7", List.of()), List.of(pulls(few), sent(few, RaftMessage.Position.class)));
        assertEquals(List.of(new RaftMessage.Position(1, 7)), sent(answer(0, 1), RaftMessage.Position.class));

        node.advance(59_000 * MILLI);
        assertEquals(List.of(), sent(answer(0, 0), RaftMessage.Position.class));
        node.advance(121_000 * MILLI);
        assertEquals(1, sent(answer(0, 0), RaftMessage.Position.class).size());
    }

    private List<RaftEffect> answer(long leaderAgeMillis, int entries) {
        long last = node.view().lastIndex();
        List<RaftEffect> effects = node.run(new RaftInput.Received(
                lastPull.to(),
                new RaftMessage.PullReply(
                        1,
                        ((Pull) lastPull.message()).id(),
                        Optional.of(id(1)),
                        leaderAgeMillis * MILLI,
                        last,
                        1,
                        last + entries,
                        LongStream.rangeClosed(last + 1, last + entries)
                                .mapToObj(index -> command(index, 1))
                                .toList())));
        pulls(effects);
        return effects;
    }

    private List<RaftEffect> serve(long position, Pull.Mode mode) {
        return node.receiveAndWrite(10, new Pull(1, 1, position, position, 0, 0, mode));
    }

    private List<RaftEffect> pass(long millis) {
        node.advance(millis * MILLI);
        return node.run(new RaftInput.Tick());
    }

    /** Describes the pull among these effects, and remembers it for the next answer. */
    private String pulls(List<RaftEffect> all) {
        for (RaftEffect.Send send : effects(all, RaftEffect.Send.class)) {
            if (send.message() instanceof Pull pull) {
                lastPull = send;
                return pull.mode() + " "
                        + IntStream.range(0, 10)
                                .filter(number -> id(number).equals(send.to()))
                                .sum();
            }
        }
        return "";
    }

    /** Returns the number of entries in each reply. */
    private static List<Integer> replies(List<RaftEffect> all) {
        return sent(all, RaftMessage.PullReply.class).stream()
                .map(reply -> reply.entries().size())
                .toList();
    }
}
