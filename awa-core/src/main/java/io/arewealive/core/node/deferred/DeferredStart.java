package io.arewealive.core.node.deferred;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.node.api.CoreAwa;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts a node on its own thread when it is first needed, and then replays the calls that were queued for it.
 * Thread-safe.
 */
public final class DeferredStart {

    /**
     * The node starts after this time even if nothing has asked for it. The application's startup may be waiting for a
     * job or a listener that it has registered.
     */
    public static final Duration MAX_DELAY = Duration.ofSeconds(20);

    /** A caller that finds this many calls in the queue waits for the node instead. */
    private static final int MAX_QUEUED = 10_000;

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private final Threads threads;
    private final Supplier<CoreAwa> assembly;
    private final Runnable closing;
    private final Thread thread;
    private final CountDownLatch wanted = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final List<Consumer<CoreAwa>> queued = new ArrayList<>();
    private volatile Optional<CoreAwa> node = Optional.empty();
    private volatile Optional<StartException> failure = Optional.empty();
    private volatile boolean isClosed;

    /**
     * Creates the thread, without starting it.
     *
     * @param assembly creates and starts the node
     * @param closing closes all that the node has opened so far; idempotent
     */
    public DeferredStart(Threads threads, Duration maxDelay, Supplier<CoreAwa> assembly, Runnable closing) {
        this.threads = threads;
        this.assembly = assembly;
        this.closing = closing;
        this.thread = threads.single("awa-start-" + threads.node(), () -> run(maxDelay));
    }

    /** Starts the thread, which waits until the node is wanted. */
    public void arm() {
        thread.start();
    }

    /** Lets the node start, and returns immediately. */
    public void begin() {
        wanted.countDown();
    }

    private void run(Duration maxDelay) {
        try {
            boolean unused = wanted.await(maxDelay.toNanos(), TimeUnit.NANOSECONDS);
            if (!isClosed) {
                replayOn(assembly.get());
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            fail(e);
        } finally {
            ended.complete(true);
        }
    }

    private synchronized void replayOn(CoreAwa started) {
        node = Optional.of(started);
        queued.forEach(
                call -> threads.reportingFailures("a call from the application's startup", () -> call.accept(started))
                        .run());
        queued.clear();
    }

    private void fail(Throwable cause) {
        StartException explained = cause instanceof StartException known
                ? known
                : new StartException(StartException.Reason.INCOMPLETE, cause.toString(), cause);
        LOG.error(
                "node={} cannot start, so this instance runs no jobs or leader tasks until it is restarted: {}",
                threads.node(),
                explained.getMessage(),
                cause);
        closing.run();
        failure = Optional.of(explained);
    }

    /** Returns the node if it has started. Does not start it. */
    Optional<CoreAwa> ifStarted() {
        return node;
    }

    /** Returns the node if it has started, and otherwise lets it start. For callers that must not block. */
    Optional<CoreAwa> poll() {
        begin();
        return node;
    }

    Optional<StartException> failure() {
        return failure;
    }

    /** Returns whether the node was closed before it had started. */
    boolean isCanceled() {
        return isClosed && node.isEmpty();
    }

    /**
     * Starts the node and waits for it. Like a node that starts at once, it ignores an interrupt.
     *
     * @throws StartException if the node cannot start
     * @throws IllegalStateException if the node was closed before it started
     */
    CoreAwa await() {
        begin();
        ended.join();
        return node.orElseThrow(() -> failure.<RuntimeException>map(
                        cause -> new StartException(cause.reason(), String.valueOf(cause.getMessage()), cause))
                .orElseGet(DeferredStart::closed));
    }

    /** Starts the node, waits up to the timeout, and returns the remaining time. Returns empty if the time ran out. */
    Optional<Duration> awaitEnd(Duration timeout) throws InterruptedException {
        begin();
        long fromNanos = threads.nowNanos();
        try {
            ended.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return Optional.empty();
        }
        return Optional.of(Collections.max(List.of(Duration.ZERO, timeout.minusNanos(threads.nowNanos() - fromNanos))));
    }

    /** Makes a call now if the node has started, and otherwise queues it. Drops it if the node will never start. */
    void whenStarted(Consumer<CoreAwa> call) {
        if (!enqueue(call)) {
            call.accept(await());
        }
    }

    private synchronized boolean enqueue(Consumer<CoreAwa> call) {
        if (node.isPresent()) {
            return false;
        }
        if (ended.isDone()) {
            return true;
        }
        return queued.size() < MAX_QUEUED && queued.add(withCallersLoader(call));
    }

    /** Tasks and listeners run with the context class loader of the thread that registered them. */
    private Consumer<CoreAwa> withCallersLoader(Consumer<CoreAwa> call) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return started -> {
            thread.setContextClassLoader(loader);
            call.accept(started);
        };
    }

    /** Like {@link #whenStarted}, for a call that can be undone. */
    Registration register(Function<CoreAwa, Registration> call) {
        requireOpen();
        var actual = new AtomicReference<Registration>(() -> {});
        whenStarted(started -> actual.set(call.apply(started)));
        return () -> whenStarted(started -> Objects.requireNonNull(actual.get()).close());
    }

    /** Throws if the node will never start because it is closed. A node that has started checks this itself. */
    void requireOpen() {
        if (isCanceled()) {
            throw closed();
        }
    }

    private static IllegalStateException closed() {
        return new IllegalStateException("this node is closed");
    }

    /** Cancels the startup, or waits for it if it has begun, and closes the node. */
    void close() {
        isClosed = true;
        begin();
        ended.join();
        Threads.join(thread, Duration.ofSeconds(1));
        closing.run();
    }
}
