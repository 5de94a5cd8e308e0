package io.arewealive.core.network.frames;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * A bounded queue per destination, written in order by a pool thread.
 *
 * <p>A stalled destination delays only itself. Packets that exceed the limits are dropped and counted. After a failed
 * write, all waiting packets are dropped, because they were meant for a connection that no longer exists.
 *
 * @param <D> the type of a destination
 */
public final class SendQueues<D> {

    /** Writes packets to a destination; may block. */
    public interface Writer<D> {
        void write(D destination, List<ByteBuffer> packets) throws Exception;
    }

    /**
     * The limits of the queues.
     *
     * @param packets the maximum number of packets per destination
     * @param bytes the maximum size per destination; a single packet may be larger
     * @param destinations the number of destinations above which idle queues are removed
     */
    public record Limits(int packets, long bytes, int destinations) {}

    /**
     * Waiting packets are batched into one write up to this size, because the overhead of a write exceeds the cost of a
     * typical packet.
     */
    private static final int MAX_BATCH_BYTES = 16 << 10;

    private final Executor executor;
    private final Limits limits;
    private final Writer<D> writer;
    private final Map<D, Queue> queues = new ConcurrentHashMap<>();
    private final LongAdder dropped = new LongAdder();
    private final Consumer<D> unreachable;

    /**
     * Creates the queues.
     *
     * @param unreachable called after each failed write, on the thread that attempted it
     */
    public SendQueues(Executor executor, Limits limits, Writer<D> writer, Consumer<D> unreachable) {
        this.executor = executor;
        this.limits = limits;
        this.writer = writer;
        this.unreachable = unreachable;
    }

    /** Adds a packet to the queue, or drops it. Never blocks. Thread-safe. */
    public void offer(D destination, ByteBuffer packet) {
        Queue queue = queues.get(destination);
        if (queue == null) {
            if (queues.size() >= limits.destinations()) {
                queues.values().removeIf(Queue::isIdle);
            }
            queue = queues.computeIfAbsent(destination, Queue::new);
        }
        if (!queue.offer(packet)) {
            dropped.increment();
        }
    }

    /** Returns the number of dropped packets. */
    public long dropped() {
        return dropped.sum();
    }

    /** Returns whether no packet is waiting or being written. */
    public boolean isIdle() {
        return queues.values().stream().allMatch(Queue::isIdle);
    }

    /** Drops the waiting packets of a destination. */
    public void clear(D destination) {
        Queue queue = queues.get(destination);
        if (queue != null) {
            queue.clear();
        }
    }

    /** Drops all waiting packets. */
    public void clear() {
        queues.values().forEach(Queue::clear);
    }

    private final class Queue implements Runnable {

        private final D destination;
        private final Deque<ByteBuffer> waiting = new ArrayDeque<>();
        private long bytes;
        private boolean running;

        Queue(D destination) {
            this.destination = destination;
        }

        boolean offer(ByteBuffer packet) {
            synchronized (this) {
                if (waiting.size() >= limits.packets() || (bytes > 0 && bytes + packet.remaining() > limits.bytes())) {
                    return false;
                }
                waiting.add(packet);
                bytes += packet.remaining();
                if (running) {
                    return true;
                }
                running = true;
            }
            try {
                executor.execute(this);
                return true;
            } catch (RejectedExecutionException e) {
                release();
                return true;
            }
        }

        @Override
        public void run() {
            boolean orderly = false;
            try {
                for (List<ByteBuffer> batch = next(); !batch.isEmpty(); batch = next()) {
                    write(batch);
                }
                orderly = true;
            } finally {
                if (!orderly) {
                    release(); // Reset the queue: an Error terminates this thread, but the queue must remain usable.
                }
            }
        }

        private void write(List<ByteBuffer> batch) {
            try {
                writer.write(destination, batch);
            } catch (Exception e) {
                dropped.add(batch.size());
                clear();
                unreachable.accept(destination);
            }
        }

        private synchronized void release() {
            running = false;
            clear();
        }

        private synchronized List<ByteBuffer> next() {
            List<ByteBuffer> batch = new ArrayList<>();
            long before = bytes;
            while (!waiting.isEmpty() && before - bytes < MAX_BATCH_BYTES) {
                bytes -= waiting.element().remaining();
                batch.add(waiting.remove());
            }
            running = !batch.isEmpty();
            return batch;
        }

        synchronized boolean isIdle() {
            return !running && waiting.isEmpty();
        }

        synchronized void clear() {
            dropped.add(waiting.size());
            waiting.clear();
            bytes = 0;
        }
    }
}
