package io.arewealive.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.Input;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A caller must not conclude that nothing was written once the loop has its request. */
class PendingCallsTest {
    private final Mailbox mailbox = new Mailbox();
    private final PendingCalls calls = new PendingCalls(mailbox);
    private final List<Boolean> mayHaveEffect = new ArrayList<>();

    @Test
    void outcomeIsUnknownAfterAnInterruptionOrATimeout() {
        Thread.currentThread().interrupt();
        assertTrue(calls.ask(Boolean.class, Duration.ofMinutes(1), Input.TakeSnapshot::new, NoReply::mayHaveEffect));
        assertTrue(Thread.interrupted());

        assertTrue(calls.ask(Boolean.class, Duration.ofSeconds(-2), Input.TakeSnapshot::new, NoReply::mayHaveEffect));
    }

    @Test
    void onlyRequestsThatNeverReachedTheLoopHaveNoEffect() {
        askAsync();
        mailbox.close();
        askAsync();
        calls.close();
        askAsync();

        assertEquals(List.of(false, true, false), mayHaveEffect);
    }

    private void askAsync() {
        calls.askAsync(Boolean.class, Input.TakeSnapshot::new, NoReply::mayHaveEffect, mayHaveEffect::add);
    }
}
