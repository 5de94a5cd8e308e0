package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.settings.Extensions;
import io.arewealive.internal.InterfaceWait;
import io.arewealive.spi.NodeExtension;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The management interfaces that cannot be opened yet. Reports them as problems, and retries them on a thread that
 * exists only while an interface is waiting. Thread-safe.
 */
final class DelayedInterfaces {

    private static final AsyncLogger LOG = AsyncLogger.of(DelayedInterfaces.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final StatusAssembler statusAssembler;
    private final Threads threads;
    private final InstantSource clock;
    private final Consumer<NodeExtension> retry;
    private final Map<NodeExtension, Delay> delays = new LinkedHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<Thread> thread = Optional.empty();

    private record Delay(InterfaceWait cause, Problem reported) {}

    /**
     * Creates an instance without waiting interfaces.
     *
     * @param retry tries to open an interface, and then calls {@link #add} or {@link #remove}
     */
    DelayedInterfaces(
            StatusAssembler statusAssembler, Threads threads, InstantSource clock, Consumer<NodeExtension> retry) {
        this.statusAssembler = statusAssembler;
        this.threads = threads;
        this.clock = clock;
        this.retry = retry;
    }

    /** Returns true if a failure may be temporary, so that a retry can succeed without a change to this node. */
    static boolean canPass(StartException failure) {
        return switch (failure.reason()) {
            case PORT_IN_USE, IN_USE, NOT_YET -> true;
            default -> false;
        };
    }

    /** Records a failed attempt to open an interface. */
    synchronized void add(NodeExtension extension, StartException failure) {
        Delay before = delays.get(extension);
        InterfaceWait wait = before == null ? new InterfaceWait(extension.name(), clock.instant()) : before.cause();
        Problem problem = problemOf(wait, failure);
        delays.put(extension, new Delay(wait, problem));
        statusAssembler.setProblems(reporter(extension), List.of(problem));
        if (before == null || before.reported().severity() != problem.severity()) {
            log(problem);
        }
        if (thread.isEmpty()) {
            thread = Optional.of(threads.restarting("awa-open-" + threads.node(), this::retryAll));
            thread.get().start();
        }
    }

    /**
     * Returns the problem for a failed attempt to open an interface. If this machine does not have the interface's
     * address, the problem is a warning immediately, because the address may be a configuration mistake. A port that is
     * in use is not a warning at first, because that is normal during a deployment.
     */
    private Problem problemOf(InterfaceWait wait, StartException failure) {
        String message = String.valueOf(failure.getMessage());
        return failure.reason() == StartException.Reason.NOT_YET
                ? new Problem(
                        ProblemCode.INTERFACE_FAILED,
                        Severity.WARNING,
                        wait.name(),
                        threads.node() + " cannot open this interface yet: " + message,
                        "remove the cause; the interface then opens without a restart")
                : wait.problem(threads.node(), message, clock.instant());
    }

    private static void log(Problem problem) {
        if (problem.severity() == Severity.INFO) {
            LOG.info("{}: {}", problem.subject(), problem.message());
        } else {
            LOG.warn("{}: {}", problem.subject(), problem.message());
        }
    }

    synchronized void remove(NodeExtension extension) {
        if (delays.remove(extension) != null) {
            statusAssembler.setProblems(reporter(extension), List.of());
        }
    }

    synchronized boolean contains(NodeExtension extension) {
        return delays.containsKey(extension);
    }

    /**
     * Returns the name under which the status lists the problem that an interface cannot be opened yet. The name
     * differs from the name that the interface uses for its own problems, because the interface may report problems as
     * soon as it opens.
     */
    private static String reporter(NodeExtension extension) {
        return Extensions.typeOf(extension) + " delayed";
    }

    private void retryAll() {
        try {
            while (!closed.await(InterfaceWait.RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                List<NodeExtension> waiting = waitingOrEnd();
                if (waiting.isEmpty()) {
                    return;
                }
                waiting.forEach(retry);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<NodeExtension> waitingOrEnd() {
        if (delays.isEmpty()) {
            thread = Optional.empty();
        }
        return List.copyOf(delays.keySet());
    }

    /** Stops the retries. */
    void close() {
        closed.countDown();
    }

    /** Waits a limited time for the retry thread to exit. Called after {@link #close}. */
    void awaitEnd() {
        runningThread().ifPresent(running -> Threads.join(running, CLOSE_TIMEOUT));
    }

    private synchronized Optional<Thread> runningThread() {
        return thread;
    }
}
