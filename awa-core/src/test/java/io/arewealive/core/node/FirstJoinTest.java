package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.node.FirstJoin.Progress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FirstJoinTest {

    private static final Progress UNANSWERED = new Progress(false, false, false, false);
    private static final Progress ANSWERED = new Progress(false, false, false, true);
    private static final Progress OBSERVER = new Progress(true, true, false, true);
    private static final Progress VOTER = new Progress(true, true, true, true);
    private static final Progress MEMBER_WITHOUT_QUORUM = new Progress(true, false, true, false);

    private FirstJoin join = new FirstJoin(false, 0);

    @Test
    void endsWhenTheNodeHasCaughtUpAndVotesAndDoesNotBeginAgain() {
        assertTrue(isPending(ANSWERED, 1));
        assertTrue(isPending(new Progress(true, false, true, true), 2));
        assertTrue(isPending(OBSERVER, 3));
        assertFalse(isPending(VOTER, 4));
        assertFalse(isPending(UNANSWERED, 5));
    }

    @Test
    void endsTenSecondsAfterCatchingUpWithoutVote() {
        assertTrue(isPending(OBSERVER, 20));
        assertTrue(isPending(OBSERVER, 29));
        assertFalse(isPending(OBSERVER, 30));
    }

    @Test
    void endsAfterFiveMinutesWithoutAnswer() {
        assertTrue(isPending(UNANSWERED, 299));
        assertFalse(isPending(UNANSWERED, 300));
        assertFalse(isPending(ANSWERED, 301));
    }

    @Test
    void lastsAsLongAsAQuorumAnswers() {
        assertTrue(isPending(ANSWERED, 1_000));
        assertTrue(isPending(UNANSWERED, 1_299));
        assertFalse(isPending(UNANSWERED, 1_300));
    }

    @Test
    void endsAtOnceForMemberThatHasKeptItsData() {
        join = new FirstJoin(true, 0);

        assertFalse(isPending(MEMBER_WITHOUT_QUORUM, 0));
    }

    @Test
    void continuesAfterRestartInTheMiddleOfCatchingUp() {
        join = new FirstJoin(true, 0);

        assertTrue(isPending(ANSWERED, 1));
    }

    private boolean isPending(Progress progress, long second) {
        join.update(progress, Duration.ofSeconds(second).toNanos());
        return join.isPending();
    }
}
