package io.arewealive.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.kv.ReadException;
import io.arewealive.kv.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomeTest {

    private static final CommandId ID = CommandId.madeAt(1);

    @Test
    void orElseThrowReturnsDoneOrExplainsFailure() {
        var done = new Outcome.Done(ID, 18, false, 2);
        assertSame(done, done.orElseThrow());

        for (Outcome failure : List.of(
                new Outcome.Pending(ID, "it has not caught up"),
                new Outcome.Refused(ID, Refusal.FULL, "it has not caught up"),
                new Outcome.NoQuorum(ID, "it has not caught up"),
                new Outcome.NoLeader(ID, "it has not caught up"),
                new Outcome.Unknown(ID, "it has not caught up"))) {
            var thrown = assertThrows(NotDoneException.class, failure::orElseThrow);
            assertSame(failure, thrown.outcome());
            assertTrue(thrown.getMessage().endsWith("it has not caught up"), thrown::getMessage);
        }
    }

    @Test
    void namesTheCauseOnce() {
        assertEquals("no quorum, nothing was written: 1 of 3", new Outcome.NoQuorum(ID, "1 of 3").explain());
        assertEquals("no quorum: 1 of 3", new Outcome.NoQuorum(ID, "no quorum: 1 of 3").explain());
        assertEquals("no leader: an election", new Outcome.NoLeader(ID, "no leader: an election").explain());
    }

    @Test
    void doesNotBlameTheLeaderForFaultOfTheNode() {
        String written = "nothing was written, because this node is closed; use another node";
        String read = "nothing was read, because this node is overloaded; try again";

        assertEquals(written, new Outcome.NoLeader(ID, written).explain());
        assertEquals(
                read,
                assertThrows(ReadException.class, new Reading.NoLeader<>(read)::orElseThrow)
                        .getMessage());
    }

    @Test
    void remainsUnknownAfterFailedRetry() {
        assertEquals(
                "unknown", new Outcome.NoQuorum(ID, "1 of 3").afterUnknown().word());
        assertEquals(
                "unknown",
                new Outcome.NoLeader(ID, "an election").afterUnknown().word());
        assertTrue(new Outcome.Done(ID, 18, true, 2).afterUnknown().isDone());
        assertTrue(new Outcome.Refused(ID, Refusal.FULL, "").afterUnknown().isRefused(Refusal.FULL));
        assertFalse(new Outcome.Refused(ID, Refusal.FULL, "").isRefused(Refusal.LIMIT));
    }
}
