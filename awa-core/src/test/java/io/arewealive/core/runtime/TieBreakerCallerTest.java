package io.arewealive.core.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.TieBreakerAnswer;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.storage.tiebreaker.TieBreaker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** The stored record is the only evidence of a restore after a restart. */
    @ParameterizedTest
    @CsvSource({
        "read, 6, Found, 6",
        "read, 5, Found, 5",
        "read, 4, Found, 5",
        "write, 6, Written, 6",
        "write, 4, Written, 5",
        "conflict, 6, Conflict, 5",
        "failure, 6, Failed, 5",
        "full disk, 6, Failed, 5"
    })
    void storesTheHighestConfirmedRecordBeforeItAnswers(String event, long number, String expected, long highest)
            throws Exception {
        var starts = new TreeMap<>(Map.of(LocalCluster.id(1), 1L, LocalCluster.id(2), 1L));
        var known = new TieBreakerRecord(5, Epoch.FIRST, starts, Optional.of(LocalCluster.id(2)));
        var next = new TieBreakerRecord(number, Epoch.FIRST, starts, Optional.empty());
        var stored = new AtomicReference<>(known);
        var memory = new TieBreakerCaller.RecordStore() {
            @Override
            public Optional<TieBreakerRecord> highest() {
                return Optional.of(stored.get());
            }

            @Override
            public void keep(TieBreakerRecord record) throws IOException {
                if (event.equals("full disk")) {
                    throw new IOException(event);
                }
                stored.set(record);
            }
        };
        var place = new TieBreaker() {
            @Override
            public Reading read(UUID clusterId) {
                return new Reading(Optional.of(next), 7);
            }

            @Override
            public boolean write(UUID clusterId, TieBreakerRecord record) {
                if (event.equals("failure")) {
                    throw new IllegalStateException(event);
                }
                return !event.equals("conflict");
            }

            @Override
            public void close() {}
        };
        List<Input> answers = new ArrayList<>();

        try (var threads = new Threads("n1", nanos::get);
                var caller = new TieBreakerCaller(
                        threads, () -> place, memory, mailbox, UnaryOperator.identity(), nanos::get)) {
            caller.ask(new Effect.QueryTieBreaker(
                    1, new UUID(1, 1), Optional.of(next).filter(any -> !event.equals("read"))));
            mailbox.take(answers, 1, MINUTE.toNanos(), false);
        }

        TieBreakerAnswer answer = ((Input.TieBreakerAnswered) answers.get(0)).answer();
        assertEquals(expected, answer.getClass().getSimpleName());
        assertEquals(highest == 5 ? known : next, stored.get());
        assertEquals(
                event.equals("read"),
                answer.equals(new TieBreakerAnswer.Found(Optional.of(next), 7, Optional.of(known))));
    }

    private static Effect.QueryTieBreaker query(long number) {
        return new Effect.QueryTieBreaker(number, new UUID(1, 1), Optional.empty());
    }
}
