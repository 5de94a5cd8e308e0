package io.arewealive.core.node;

import io.arewealive.core.base.thread.AsyncLogger;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Closes resources in reverse order of their creation. A failure to close one resource does not prevent the others from
 * being closed.
 *
 * <p>If the calling thread is interrupted, as the threads of a stopping service often are, everything is still closed,
 * and the interrupt status is restored afterwards. Idempotent.
 */
final class CloseSequence implements Runnable {

    private static final AsyncLogger LOG = AsyncLogger.of(CloseSequence.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    synchronized <T extends AutoCloseable> T add(T part) {
        parts.push(part);
        return part;
    }

    @Override
    public synchronized void run() {
        boolean interrupted = false;
        while (!parts.isEmpty()) {
            AutoCloseable part = parts.pop();
            interrupted |= Thread.interrupted(); // an interrupted thread can neither write files nor wait
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("closing {} failed: {}", part.getClass().getSimpleName(), e.toString());
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
