package io.arewealive.test;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/** The threads of leader tasks and jobs. Thread-safe. */
final class TaskThreads {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Set<Thread> stopped = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final NodeContext node;

    /** The threads that are expected to exit: job threads, and the threads of interrupted leader tasks. */
    private final Set<Thread> ending = new HashSet<>();

    TaskThreads(NodeContext node) {
        this.node = node;
    }

    Thread start(String name, Runnable work) {
        var thread = new Thread(work, "awa-task-" + InMemoryAwa.NODE + "-" + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Makes {@link #awaitIdle} wait for this thread. */
    synchronized void expectEnd(Thread thread) {
        ending.add(thread);
    }

    /**
     * Waits until all notifications are delivered and all threads that are expected to exit have exited, except for the
     * calling thread.
     */
    void awaitIdle() {
        boolean wasInterrupted = Thread.interrupted(); // a stopping application often interrupts this thread
        try {
            for (Optional<Thread> next = nextEnding(); next.isPresent(); next = nextEnding()) {
                join(next.get());
            }
            if (!node.await(node::isDelivered, TIMEOUT)) {
                throw new IllegalStateException(
                        "a listener has not returned within " + TIMEOUT.toSeconds() + " s; listeners must not block");
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
            throw new IllegalStateException("interrupted while waiting for jobs, leader tasks and listeners", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized Optional<Thread> nextEnding() {
        ending.removeIf(thread -> !thread.isAlive());
        return ending.stream()
                .filter(thread -> !thread.equals(Thread.currentThread()))
                .findAny();
    }

    static void join(Thread thread) throws InterruptedException {
        thread.join(TIMEOUT.toMillis());
        if (thread.isAlive()) {
            var failure = new IllegalStateException(thread.getName() + " has not ended within " + TIMEOUT.toSeconds()
                    + " s; a job must return, and a leader task must end when it is interrupted");
            var position = new Throwable("current position of " + thread.getName());
            position.setStackTrace(thread.getStackTrace());
            failure.addSuppressed(position);
            throw failure;
        }
    }

    /** Interrupts a task and marks it as stopped, because its leadership is lost or its job run must stop. */
    void stop(Thread thread) {
        stopped.add(thread);
        thread.interrupt();
    }

    /**
     * Interrupts the calling thread again if {@link #stop} was called for it. When a task has lost its lock,
     * {@link Locks#endTask} clears the thread's interrupt status. Without this method, the interrupt from {@code stop}
     * would be lost too.
     */
    void restoreStop() {
        if (stopped.contains(Thread.currentThread())) {
            Thread.currentThread().interrupt();
        }
    }
}
