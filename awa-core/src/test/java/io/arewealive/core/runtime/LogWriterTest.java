package io.arewealive.core.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Behavior of the thread that writes the log when its disk is full or does not respond. */
class LogWriterTest {

    private static final LogOptions TINY = new LogOptions(4 << 10, 4 << 10);

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));
    private final Mailbox mailbox = new Mailbox();
    private final List<Input> inputs = new ArrayList<>();

    @Test
    @Tag("slow")
    void waitsForFreeSpaceReportsOnceAndWritesInOrder() throws IOException {
        LogWriter writer = writer(disk);
        fill(writer);
        writer.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> count(Input.PersistStalled.class) == 1);
        assertFalse(inputs.contains(new Input.Persisted(2)), inputs::toString);

        disk.limit(1 << 20);
        await().atMost(Duration.ofMinutes(1)).until(() -> count(Input.PersistResumed.class) == 1);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> count(Input.Persisted.class) > 0 && inputs.contains(new Input.Persisted(2)));
        assertEquals(1, count(Input.PersistStalled.class));
        assertEquals(0, count(Input.PersistFailed.class));
        writer.close();
        writer.closed().join();

        try (FileLog log = FileLog.open(disk, TINY, () -> 0)) {
            assertEquals(2, log.recovered().entries().size());
        }
    }

    /** A confirmation covers all earlier writes, so none may follow a failure. */
    @Test
    void confirmsOnlyWhatOutlastsACrashWhicheverOperationFails() throws IOException {
        for (int operation = 0; operation < 40; operation++) {
            var failing = new SimDisk(new SplittableRandom(operation));
            LogWriter writer = writer(failing);
            writer.add(persist(1, 100));
            writer.add(new Effect.PersistSnapshot(
                    new RaftEffect.PersistSnapshot(2, new SnapshotMeta(2, 1, Membership.none()), Bytes.EMPTY, true)));
            writer.add(persist(3, 100));
            writer.add(persist(4, 100));
            failing.failAfter(operation);
            inputs.clear();

            writer.start();
            writer.close();
            writer.closed().join();

            count(Input.class);
            List<Long> confirmed = inputs.stream()
                    .filter(Input.Persisted.class::isInstance)
                    .map(input -> ((Input.Persisted) input).sequence())
                    .toList();
            assertEquals(List.of(1L, 2L, 4L).subList(0, confirmed.size()), confirmed);
            assertTrue(confirmed.size() == 3 || confirmed.size() < inputs.size(), "a failure is reported");
            failing.cancelFaults();
            failing.crash();
            try (FileLog log = FileLog.open(failing, TINY, () -> 0)) {
                long last = log.recovered().snapshot().index()
                        + log.recovered().entries().size();
                assertTrue(confirmed.stream().allMatch(index -> index <= last), inputs::toString);
            }
        }
    }

    @Test
    void closesDespiteFullDisk() {
        LogWriter writer = writer(disk);
        fill(writer);
        writer.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> count(Input.PersistStalled.class) == 1);

        writer.close();

        assertTrue(writer.closed().isDone());
        assertEquals(0, count(Input.Persisted.class), inputs::toString);
    }

    @Test
    @Tag("slow")
    void closeReturnsDuringBlockedWriteAndClosedCompletesAfterIt() {
        var armed = new AtomicBoolean();
        var stuck = new AtomicBoolean();
        var release = new CountDownLatch(1);
        LogWriter writer = writer(beforeSync(disk, () -> {
            if (armed.get()) {
                stuck.set(true);
                release.await();
            }
        }));
        armed.set(true);
        writer.add(persist(1, 100));
        writer.start();
        await().atMost(Duration.ofMinutes(1)).untilTrue(stuck);

        // close() interrupts the thread. The wait simulates a system call, which an interrupt does not end.
        long begin = System.nanoTime();
        writer.close();
        assertTrue(System.nanoTime() - begin < Duration.ofSeconds(30).toNanos());
        assertFalse(writer.closed().isDone(), "another process could already open the directory");

        release.countDown();
        await().atMost(Duration.ofMinutes(1)).until(writer.closed()::isDone);
        count(Input.class);
        assertInstanceOf(Input.Persisted.class, inputs.get(inputs.size() - 1));
    }

    @Test
    void closesWriterThatWasNeverStarted() {
        LogWriter writer = writer(disk);

        writer.close();
        writer.close();

        assertTrue(writer.closed().isDone());
    }

    /** Adds a first batch that is larger than the free space, and a small second one. */
    private void fill(LogWriter writer) {
        disk.limit(6 << 10);
        writer.add(persist(1, 8 << 10));
        writer.add(persist(2, 100));
    }

    private LogWriter writer(Disk disk) {
        try {
            return new LogWriter(
                    new Threads("test", System::nanoTime),
                    FileLog.open(disk, TINY, () -> 0),
                    mailbox,
                    (wanted, total, data) -> {},
                    new NoIdentityStore());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private interface Wait {
        void run() throws InterruptedException;
    }

    /** Returns the same disk, which runs the given wait before each sync. An interrupt does not end the wait. */
    private static Disk beforeSync(Disk disk, Wait wait) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("sync")) {
                        uninterrupted(wait);
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static void uninterrupted(Wait wait) {
        boolean interrupted = false;
        while (true) {
            try {
                wait.run();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Effect persist(long index, int bytes) {
        var entry = new Entry(index, 1, Entry.Kind.COMMAND, Bytes.owning(new byte[bytes]));
        return new Effect.Persist(new RaftEffect.Persist(
                index,
                index == 1 ? Optional.of(new HardState(1, Optional.empty())) : Optional.empty(),
                OptionalLong.empty(),
                List.of(entry),
                0));
    }

    private long count(Class<? extends Input> type) {
        try {
            mailbox.take(inputs, 1_000, 0, false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return inputs.stream().filter(type::isInstance).count();
    }

    /** An identity store without effect, because these tests do not need one. */
    private static final class NoIdentityStore implements LogWriter.IdentityStore {
        @Override
        public void joined(UUID clusterId) {}

        @Override
        public FileLog formCluster(Effect.FormCluster form) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void storePromise(BootstrapPromise promise) {}

        @Override
        public RecoveredState bootstrap(UUID clusterId) {
            return RecoveredState.empty();
        }

        @Override
        public void changeNodeId(NodeId reserved) {}

        @Override
        public void storeLineage(Lineage lineage) {}

        @Override
        public void outdated(String message) {}

        @Override
        public FileLog startEpoch(Epoch epoch) {
            throw new AssertionError(epoch);
        }
    }
}
