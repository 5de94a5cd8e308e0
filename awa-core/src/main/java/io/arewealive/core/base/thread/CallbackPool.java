package io.arewealive.core.base.thread;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A thread pool for application callbacks, which may take microseconds or block forever. No call waits for another call
 * to finish, yet a thousand quick calls need only a few threads. To achieve this, the pool keeps adding threads while
 * calls are queued, but wakes or starts only one thread at a time.
 *
 * <p>Each user of the pool has at most one call queued or running. The number of users therefore limits both the length
 * of the queue and the number of threads. Thread-safe.
 */
public final class CallbackPool implements AutoCloseable {

    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int MAX_IDLE = 2;

    private final Threads threads;
    private final String idleName;
    private final boolean keepsThread;
    private final Consumer<Thread> starter;

    // guarded by this
    private final Queue<Call> calls = new ArrayDeque<>();
    private final Set<Thread> retired = new HashSet<>();
    private int idle;
    private boolean isThreadComing;
    private boolean isClosed;

    private record Call(
            String threadName,
            @Nullable ClassLoader loader,
            Runnable work,
            @Nullable Consumer<Throwable> onNoThread) {}

    /**
     * Creates a pool without threads.
     *
     * @param keepsThread whether the last idle thread stays alive, for calls that must run even when the process cannot
     *     start another thread
     */
    public CallbackPool(Threads threads, boolean keepsThread) {
        this(threads, keepsThread, Thread::start);
    }

    CallbackPool(Threads threads, boolean keepsThread, Consumer<Thread> starter) {
        this.threads = threads;
        this.keepsThread = keepsThread;
        this.starter = starter;
        this.idleName = "awa-callback-" + threads.node();
    }

    /** Runs a call on a pool thread, which has the given name and context class loader for the duration of the call. */
    public void execute(String threadName, @Nullable ClassLoader loader, Runnable work) {
        execute(threadName, loader, work, null);
    }

    /**
     * Runs a call, with an optional fallback for when no thread can be started.
     *
     * @param onNoThread called instead of the work if no thread can be started for it; null to keep the call queued
     */
    public void execute(
            String threadName, @Nullable ClassLoader loader, Runnable work, @Nullable Consumer<Throwable> onNoThread) {
        synchronized (this) {
            calls.add(new Call(threadName, loader, work, onNoThread));
        }
        provideThread();
    }

    /**
     * Wakes or starts a thread for the queued calls, unless a thread is already being woken or started. Call this
     * regularly, because an earlier attempt may have failed for lack of threads.
     */
    public void provideThread() {
        synchronized (this) {
            if (calls.isEmpty() || isThreadComing) {
                return;
            }
            isThreadComing = true;
            if (idle > 0) {
                notify();
                return;
            }
        }
        try {
            // Do not inherit the caller's thread locals, because the thread also serves other callers.
            starter.accept(new NodeThread(threads, idleName, threads.reportingFailures(idleName, this::work), false));
        } catch (OutOfMemoryError e) {
            arrived();
            threads.failed("the start of a thread for jobs and listeners", e);
            takeImpatient().forEach(onNoThread -> onNoThread.accept(e));
        }
    }

    private synchronized List<Consumer<Throwable>> takeImpatient() {
        List<Consumer<Throwable>> impatient = new ArrayList<>();
        calls.removeIf(call -> call.onNoThread() != null && impatient.add(call.onNoThread()));
        return impatient;
    }

    /**
     * Makes the calling thread exit after its current call, because the call may have left something bound to the
     * thread, such as a transaction.
     */
    public synchronized void retireThread() {
        retired.add(Thread.currentThread());
    }

    private synchronized void arrived() {
        isThreadComing = false;
    }

    private void work() {
        arrived();
        Thread thread = Thread.currentThread();
        for (Call call = take(); call != null; call = take()) {
            provideThread();
            thread.setName(call.threadName());
            thread.setContextClassLoader(call.loader());
            threads.reportingFailures(call.threadName(), call.work()).run();
            Threads.clearInterrupt();
        }
    }

    /** Waits for the next call. Returns null if the calling thread is no longer needed. */
    private synchronized @Nullable Call take() {
        if (retired.remove(Thread.currentThread())) {
            return null;
        }
        long endNanos = threads.nowNanos() + IDLE_NANOS;
        while (calls.isEmpty() && !isClosed && idle < MAX_IDLE) {
            long waitNanos = keepsThread && idle == 0 ? Long.MAX_VALUE : endNanos - threads.nowNanos();
            if (waitNanos <= 0) {
                break;
            }
            Thread.currentThread().setName(idleName);
            idle++;
            try {
                TimeUnit.NANOSECONDS.timedWait(this, waitNanos);
            } catch (InterruptedException e) {
                // Ignore the interrupt, which the application meant for a call that has already finished.
            } finally {
                idle--;
                arrived();
            }
        }
        return calls.poll();
    }

    /**
     * Stops the idle threads. Later calls still run, because listeners must learn that they have lost their leadership.
     */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
