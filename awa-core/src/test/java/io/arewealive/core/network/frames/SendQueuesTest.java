package io.arewealive.core.network.frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.network.frames.SendQueues.Limits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Queues per destination, with an executor that the test runs explicitly. */
class SendQueuesTest {

    private final Deque<Runnable> threads = new ArrayDeque<>();
    private final List<String> written = new ArrayList<>();
    private final List<String> unreachable = new ArrayList<>();
    private final SendQueues<String> queues =
            new SendQueues<>(this::execute, new Limits(3, 100, 10), this::write, unreachable::add);
    private boolean noThreads;
    private int writes;

    @Test
    void keepsOrderPerDestinationWithOneThread() {
        offer("a", 1);
        offer("a", 2);
        offer("b", 3);

        assertEquals(2, threads.size());
        runAll();
        assertEquals(List.of("a 1", "a 2", "b 3"), written);
        assertEquals(2, writes, "waiting packets are written together");
        assertTrue(queues.isIdle());
    }

    @Test
    void dropsAndCountsExcessPacketsPerDestination() {
        for (int i = 1; i <= 5; i++) {
            offer("a", i);
        }
        offer("b", 1);

        runAll();

        assertEquals(List.of("a 1", "a 2", "a 3", "b 1"), written);
        assertEquals(2, queues.dropped());
    }

    @Test
    void limitsBytesButAcceptsSingleLargePacket() {
        offer("a", 101);
        offer("a", 1);

        runAll();

        assertEquals(List.of("a 101"), written);
        assertEquals(1, queues.dropped());
    }

    @Test
    void failedWriteDropsWaitingPacketsAndIsReported() {
        offer("broken", 1);
        offer("broken", 2);

        runAll();

        assertEquals(List.of("broken"), unreachable);
        assertEquals(2, queues.dropped());
        assertTrue(queues.isIdle());
    }

    @Test
    void destinationWorksAgainAfterErrorOrLackOfThreads() {
        offer("fatal", 1);
        assertThrows(StackOverflowError.class, this::runAll);
        noThreads = true;
        offer("fatal", 2);
        noThreads = false;

        offer("fatal", 3);

        assertEquals(1, threads.size());
    }

    private void offer(String to, int bytes) {
        queues.offer(to, ByteBuffer.wrap(new byte[bytes]));
    }

    private void runAll() {
        while (!threads.isEmpty()) {
            Objects.requireNonNull(threads.poll()).run();
        }
    }

    private void execute(Runnable work) {
        if (noThreads) {
            throw new RejectedExecutionException();
        }
        threads.add(work);
    }

    private void write(String to, List<ByteBuffer> packets) throws IOException {
        if (to.equals("broken")) {
            throw new IOException(to);
        }
        if (to.equals("fatal")) {
            throw new StackOverflowError();
        }
        writes++;
        packets.forEach(packet -> written.add(to + " " + packet.remaining()));
    }
}
