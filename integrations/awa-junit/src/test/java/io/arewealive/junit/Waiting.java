package io.arewealive.junit;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits with the deadline of all tests. */
final class Waiting {

    static final Duration LIMIT = Duration.ofMinutes(1);

    private Waiting() {}

    static ConditionFactory awaiting() {
        return Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(5));
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T element = queue.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(element, "nothing arrived in time");
        return element;
    }
}
