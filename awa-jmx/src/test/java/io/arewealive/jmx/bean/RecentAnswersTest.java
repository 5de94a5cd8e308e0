package io.arewealive.jmx.bean;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

/** A call that is retried with the same id gets the first response. */
class RecentAnswersTest {

    private final RecentAnswers<String> answers = new RecentAnswers<>();

    @Test
    void retryReturnsTheFirstResult() {
        answers.callOnce("id", () -> "first");

        assertEquals("first", answers.callOnce("id", () -> "second"));
    }

    @Test
    void retryThrowsTheFirstException() {
        var first = assertThrows(
                IllegalArgumentException.class,
                () -> answers.callOnce("id", () -> {
                    throw new IllegalArgumentException("there is no service web");
                }));

        assertSame(first, assertThrows(RuntimeException.class, () -> answers.callOnce("id", () -> "second")));
    }
}
