package io.arewealive.core.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.tiebreaker.TieBreaker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("C18")
class TieBreakerCallerTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Mailbox mailbox = new Mailbox();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final CountDownLatch restored = new CountDownLatch(1);

    /** The first connection never responds, like that of a plain DataSource to a host that is down. */
    private final class HangingTieBreaker implements TieBreaker {
        private final boolean isFirst = connections.getAndIncrement() == 0;

        @Override
        public Reading read(UUID clusterId) {
            while (isFirst && restored.getCount() > 0) {
                try {
                    restored.await();
                } catch (InterruptedException e) {
                    // database drivers ignore interrupts
                }
            }
            return new Reading(Optional.empty(), 7);
        }

        @Override
        public boolean write(UUID clusterId, TieBreakerRecord next) {
            return true;
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    @Test
    void unansweredRequestDoesNotBlockLaterOnes() throws Exception {
        var memory = new TieBreakerCaller.RecordStore() {
            @Override
            public Optional<TieBreakerRecord> highest() {
                return Optional.empty();
            }

            @Override
            public void keep(TieBreakerRecord record) {}
        };
        try (var threads = new Threads("n1", System::nanoTime);
                var caller = new TieBreakerCaller(
                        threads, HangingTieBreaker::new, memory, mailbox, UnaryOperator.identity(), nanos::get)) {
            caller.ask(query(1));
            await().atMost(MINUTE).until(() -> {
                nanos.addAndGet(BlockingCalls.CALL_TIMEOUT.toNanos()
                        + 1); // advances the clock first, so that the second request is in time
                caller.ask(query(2)); // waits behind the first request, or is dropped
                return connections.get() == 2;
            });
            caller.ask(query(3));

            List<Input> answers = new ArrayList<>();
            await().atMost(MINUTE).until(() -> {
                mailbox.take(answers, 1_000, 0, false);
                return answers.stream()
                        .anyMatch(each -> each instanceof Input.TieBreakerAnswered answered
                                && answered.request() == 3
                                && answered.answer() instanceof TieBreakerAnswer.Found);
            });
            assertTrue(answers.stream().noneMatch(each -> ((Input.TieBreakerAnswered) each).request() == 1));

            restored.countDown();
            await().atMost(MINUTE).until(() -> closed.get() == 1);
        }
        assertEquals(2, closed.get());
    }

    private static Effect.QueryTieBreaker query(long number) {
        return new Effect.QueryTieBreaker(number, new UUID(1, 1), Optional.empty());
    }
}
