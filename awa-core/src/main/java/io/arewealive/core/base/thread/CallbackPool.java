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
 * Runs code of the application, which may take microseconds or block for ever. No call waits for another, yet a thousand quick ones need only a
 * few threads: while calls are queued, one further thread is always on its way to them.
 *
 * <p>Each user has at most one call queued or running, which limits the queue and the threads. Thread-safe.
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
     * @param keepsThread whether its last idle thread stays, for calls that must also run when the process can start no further one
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

    /** Runs a call on a thread that has this name and this context class loader meanwhile. */
    public void execute(String threadName, @Nullable ClassLoader loader, Runnable work) {
        execute(threadName, loader, work, null);
    }

    /**
     * Runs a call that need not wait for a thread.
     *
     * @param onNoThread is called in place of the work if no thread can be started for it; null to wait for one
     */
    public void execute(
            String threadName, @Nullable ClassLoader loader, Runnable work, @Nullable Consumer<Throwable> onNoThread) {
        synchronized (this) {
            calls.add(new Call(threadName, loader, work, onNoThread));
        }
        provideThread();
    }

    /** Sends a thread to the queued calls, unless one is on its way. Call it regularly, because the process may have been out of threads. */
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
            // The thread also serves others than this caller, so it inherits none of its thread locals.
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

    /** Ends the thread of the current call after it, because the call may have left something bound to it, such as a transaction. */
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

    /** Returns null if the thread is no longer needed. */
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
                // The application meant a call that has ended.
            } finally {
                idle--;
                arrived();
            }
        }
        return calls.poll();
    }

    /** Ends the idle threads. Later calls still run, because listeners must learn of the end of their leadership. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
