package io.arewealive.core.runtime.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyHistoryTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    private final KeyHistory history = new KeyHistory();
    private final KeyWatches watches = new KeyWatches(new Threads("n", System::nanoTime), history);

    @AfterEach
    void close() {
        watches.close();
    }

    @Test
    void returnsChangesAfterRevisionWithPrefix() throws InterruptedException {
        add(1, "a/1", "b/1", "a/2", "b/2");

        assertEquals(List.of(1L, 3L), revisions(history.since("a/", 0, 10, Duration.ZERO)));
        assertEquals(List.of(3L), revisions(history.since("a/", 1, 10, Duration.ZERO)));
        var first = changes(history.since("", 0, 1, Duration.ZERO));
        assertEquals(1, first.revision(), "the next request continues where the limit ended this one");
        assertEquals(4, history.since("x", 0, 10, Duration.ZERO).revision());
        assertEquals(9, history.since("", 9, 10, Duration.ZERO).revision(), "a revision ahead of this node's");
    }

    @Test
    void readerNeverSeesAPartOfATransaction() throws Exception {
        var seen = new CompletableFuture<Long>();
        var reader = new Thread(() -> seen.complete(history.since("", 0, 10).revision()));
        history.setOwnKeyListener(() -> {
            reader.start();
            Awaitility.await().atMost(LONG).until(() -> reader.getState() != Thread.State.RUNNABLE);
        });

        history.addAll(List.of(change(1, "awa/first", 1), change(2, "second", 1)));

        assertEquals(2, seen.get(1, TimeUnit.MINUTES));
    }

    @Test
    void keepsTenThousandChangesAndFourMebibytes() throws InterruptedException {
        for (int i = 1; i <= 12_000; i++) {
            history.add(change(i, "k", 10));
        }
        assertInstanceOf(KvChanges.Compacted.class, history.since("", 1_000, 10, Duration.ZERO));
        long floor = history.floor();
        assertTrue(floor >= 2_000 && floor <= 2_002, () -> floor + "");
        assertEquals(
                12_000 - floor,
                changes(history.since("", floor, 20_000, Duration.ZERO))
                        .changes()
                        .size());

        for (int i = 12_001; i <= 12_010; i++) {
            history.add(change(i, "k", KvValue.MAX_BYTES));
        }
        assertTrue(history.floor() >= 12_006, () -> history.floor() + "");
        history.add(change(12_011, "k", KvValue.MAX_BYTES));
        assertEquals(List.of(12_011L), revisions(history.since("", 12_010, 10, Duration.ZERO)));
    }

    @Test
    void reportsChangesBeforeSnapshotAsCompacted() throws InterruptedException {
        add(1, "a", "b", "c");
        history.restored(10);
        var gone = assertInstanceOf(KvChanges.Compacted.class, history.since("", 3, 10, Duration.ZERO));
        assertEquals(10, gone.revision());
        assertEquals(10, gone.floor());
        add(11, "d");
        assertEquals(List.of(11L), revisions(history.since("", 10, 10, Duration.ZERO)));
    }

    @Test
    void wakesWaitingCallerOnFirstMatchingChange() throws Exception {
        var waiting = CompletableFuture.supplyAsync(() -> {
            try {
                return history.since("b", 0, 10, LONG);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        add(1, "a", "a");
        history.add(change(3, "b", 1));
        assertEquals(List.of(3L), revisions(waiting.get(20, TimeUnit.SECONDS)));
    }

    @Test
    void watchDeliversAllInOrderAndResumesFromRevision() {
        add(1, "a", "b", "a");
        var listener = new RecordingListener();
        var watch = watches.start("a", 0, listener);
        add(4, "a");
        await(() -> listener.revisions.equals(List.of(1L, 3L, 4L)) && watch.revision() == 4);
        watch.close();
        add(5, "a", "a");

        var resumed = new RecordingListener();
        watches.start("a", watch.revision(), resumed);
        await(() -> resumed.revisions.equals(List.of(5L, 6L)));
        assertEquals(List.of(1L, 3L, 4L), listener.revisions, "a closed watch delivers nothing");
    }

    @Test
    void slowListenerIsNotifiedOfLostChangesAndContinues() throws Exception {
        var entered = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        var listener = new RecordingListener() {
            @Override
            public void changed(KvChange change) {
                super.changed(change);
                entered.countDown();
                awaitLatch(release);
            }
        };
        add(1, "a");
        watches.start("", 0, listener);
        assertTrue(entered.await(60, TimeUnit.SECONDS));
        for (int i = 2; i <= 30_000; i++) {
            history.add(change(i, "a", 1));
        }
        release.countDown();
        await(() -> listener.lost.size() == 1);
        assertEquals("1 to 30000", listener.lost.get(0));
        add(30_001, "a");
        await(() -> listener.revisions.equals(List.of(1L, 30_001L)));
    }

    @Test
    void failingListenerReceivesNextChange() {
        var listener = new RecordingListener() {
            @Override
            public void changed(KvChange change) {
                super.changed(change);
                throw new IllegalStateException("as planned");
            }
        };
        watches.start("", 0, listener);
        add(1, "a", "a");
        await(() -> listener.revisions.equals(List.of(1L, 2L)));
    }

    @Test
    void endsWatchesWithNode() {
        watches.start("", 0, new RecordingListener());
        watches.close();
        assertThrows(IllegalStateException.class, () -> watches.start("", 0, new RecordingListener()));
        await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("awa-key-watch-n")));
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            assertTrue(latch.await(60, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void add(long first, String... keys) {
        long revision = first;
        for (String key : keys) {
            history.add(change(revision++, key, 1));
        }
    }

    private static KvChange change(long revision, String key, int bytes) {
        return new KvChange(
                revision,
                key,
                Optional.of(KvValue.of(new byte[bytes])),
                0,
                KvChange.Cause.SET,
                "operator:test",
                Instant.EPOCH);
    }

    private static KvChanges.Changes changes(KvChanges answer) {
        return assertInstanceOf(KvChanges.Changes.class, answer);
    }

    private static List<Long> revisions(KvChanges answer) {
        return changes(answer).changes().stream().map(KvChange::revision).toList();
    }

    private static void await(java.util.concurrent.Callable<Boolean> condition) {
        Awaitility.await().atMost(LONG).until(condition);
    }

    private static class RecordingListener implements KvListener {

        final List<Long> revisions = new CopyOnWriteArrayList<>();
        final List<String> lost = new CopyOnWriteArrayList<>();

        @Override
        public void changed(KvChange change) {
            revisions.add(change.revision());
        }

        @Override
        public void lost(long after, long resumed) {
            lost.add(after + " to " + resumed);
        }
    }
}
