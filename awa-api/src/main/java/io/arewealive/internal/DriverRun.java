package io.arewealive.internal;

import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Takeover;
import io.arewealive.internal.show.FailureText;
import io.arewealive.internal.show.Masking;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Starts a driver while its node is the leader, stops it otherwise, and retries calls that fail.
 *
 * <p>For code that already knows whether the node is the leader. A control thread makes one call at a time, each on a
 * thread of its own, because a driver may ignore its interruption. Thread-safe.
 */
public final class DriverRun implements AutoCloseable {

    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration REPORTER_CLOSE_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration FAILED_START_SHOWN = Duration.ofMinutes(10);
    private static final int MAX_MESSAGE_LENGTH = 1_000;

    private final String name;
    private final String leadership;
    private final String node;
    private final Driver driver;
    private final ThreadFactory threads;
    private final Supplier<Instant> wall;
    private final Predicate<Duration> resign;
    private final UnaryOperator<String> masking;
    private final Thread controlThread;
    private final HookRules rules = new HookRules();
    private Optional<Takeover> takeover = Optional.empty();
    private Optional<Thread> startThread = Optional.empty();
    private Takeover lastTakeover;
    private volatile DriverStatus status;
    private volatile Optional<FailedStart> failedStart = Optional.empty();

    private record FailedStart(String problem, long nanos) {}

    /** Creates a run that knows no secrets, and masks only recognizable credentials in failure messages. */
    public DriverRun(
            String name,
            String leadership,
            String node,
            Driver driver,
            ThreadFactory threads,
            Supplier<Instant> wall,
            Predicate<Duration> resign) {
        this(name, leadership, node, driver, threads, wall, resign, Masking.CREDENTIALS::apply);
    }

    /**
     * Creates the run. It calls the driver after the first {@link #tell}.
     *
     * @param name the name of the driver
     * @param leadership the leadership that the driver follows
     * @param node the name of the node
     * @param threads creates daemon threads
     * @param wall the wall clock
     * @param resign gives up the leadership when the driver cannot be started, and does not apply for it again for the
     *     given time. Returns false if it does not give up the leadership; the driver is then started again on this
     *     node
     * @param masking masks the secrets in a failure message; called on a thread from {@code threads}
     */
    public DriverRun(
            String name,
            String leadership,
            String node,
            Driver driver,
            ThreadFactory threads,
            Supplier<Instant> wall,
            Predicate<Duration> resign,
            UnaryOperator<String> masking) {
        this.name = name;
        this.leadership = leadership;
        this.node = node;
        this.driver = driver;
        this.threads = threads;
        this.wall = wall;
        this.resign = resign;
        this.masking = masking;
        this.lastTakeover = new Takeover(leadership, node, 0, wall.get(), Optional.empty(), List.of());
        this.status = new DriverStatus(
                name, leadership, DriverState.STOPPING, OptionalLong.empty(), wall.get(), Optional.empty());
        this.controlThread = threads.newThread(this::run);
        controlThread.setName("awa-driver-" + node + "-" + name);
        controlThread.start();
    }

    /** Returns the current status of the driver. */
    public DriverStatus status() {
        return status;
    }

    /**
     * Returns why the last start has failed. That ends after some minutes, because this node may not get another
     * attempt.
     */
    public Optional<String> startFailure() {
        return failedStart
                .filter(last -> System.nanoTime() - last.nanos() < FAILED_START_SHOWN.toNanos())
                .map(FailedStart::problem);
    }

    /** Returns whether the driver only reports the leader; see {@link Driver#isNotification}. */
    public boolean isNotification() {
        return driver.isNotification();
    }

    /**
     * Sets the name of the node, for callers that learn it after construction. Has no effect once the node has been the
     * leader.
     */
    public synchronized void isOn(String nodeName) {
        if (lastTakeover.token() == 0) {
            lastTakeover = new Takeover(leadership, nodeName, 0, lastTakeover.since(), Optional.empty(), List.of());
        }
    }

    /**
     * Reports whether the node is the leader. Returns immediately.
     *
     * @param now the leadership that the node holds; empty if it is not the leader
     */
    public synchronized void tell(Optional<Takeover> now) {
        if (rules.setToken(now.map(Takeover::token).orElse(0L))) {
            takeover = now;
            startThread.ifPresent(Thread::interrupt);
            notifyAll();
        }
    }

    /**
     * After the node has lost the leadership, waits until the driver's {@code stop} has returned or failed once; does
     * not wait for retries.
     */
    public synchronized void awaitStop() throws InterruptedException {
        while (rules.isStopPending() && !driver.isNotification()) {
            wait();
        }
    }

    private void run() {
        try {
            for (Optional<Attempt> next = awaitNext(); next.isPresent(); next = awaitNext()) {
                returned(next.get(), awaitResult(next.get()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A call of the driver; the worker is empty if no thread could be started. */
    private record Attempt(boolean isStart, Optional<Thread> worker, CompletableFuture<Void> result) {}

    /** Waits until a call is due, and begins it. Returns empty at the end of the run. */
    private synchronized Optional<Attempt> awaitNext() throws InterruptedException {
        while (!rules.isDone()) {
            Optional<Duration> delay = rules.delay(System.nanoTime());
            if (delay.isEmpty()) {
                wait();
            } else if (delay.get().isZero()) {
                return Optional.of(begin(rules.begin() == HookRules.Call.START));
            } else {
                TimeUnit.NANOSECONDS.timedWait(this, delay.get().toNanos());
            }
        }
        return Optional.empty();
    }

    private Attempt begin(boolean isStart) {
        if (isStart) {
            lastTakeover = takeover.orElseThrow();
            publish(DriverState.STARTING, startFailure());
        } else {
            publish(DriverState.STOPPING, status.state() == DriverState.STOPPING ? status.problem() : Optional.empty());
        }
        Takeover argument = lastTakeover;
        var result = new CompletableFuture<Void>();
        try {
            Thread worker = threads.newThread(() -> call(isStart, argument, result));
            worker.setName("awa-drive-" + node + "-" + name);
            worker.start();
            startThread = isStart ? Optional.of(worker) : Optional.empty();
            return new Attempt(isStart, Optional.of(worker), result);
        } catch (RuntimeException | OutOfMemoryError e) {
            return new Attempt(isStart, Optional.empty(), CompletableFuture.failedFuture(e));
        }
    }

    private void call(boolean isStart, Takeover argument, CompletableFuture<Void> result) {
        try {
            if (isStart) {
                driver.start(argument);
            } else {
                driver.stop(argument);
            }
            result.complete(null);
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
    }

    /** Returns the problem, if the call fails or takes too long. */
    private Optional<String> awaitResult(Attempt attempt) throws InterruptedException {
        try {
            Void unused = attempt.result().get(driver.timeout().toNanos(), TimeUnit.NANOSECONDS);
            return Optional.empty();
        } catch (ExecutionException | CancellationException e) {
            return Optional.of(truncated(masking.apply(FailureText.of(Objects.requireNonNullElse(e.getCause(), e)))));
        } catch (TimeoutException e) {
            Thread worker = attempt.worker().orElseThrow();
            worker.interrupt();
            worker.join(INTERRUPT_TIMEOUT.toMillis());
            return Optional.of("it took longer than " + driver.timeout().toMillis() + " ms"
                    + (worker.isAlive() ? " and ignores its interruption" : ""));
        }
    }

    private static String truncated(String text) {
        return text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "…";
    }

    private synchronized void returned(Attempt attempt, Optional<String> problem) {
        startThread = Optional.empty();
        rules.returned(problem.isEmpty(), System.nanoTime());
        if (!attempt.isStart()) {
            publish(problem.isEmpty() ? DriverState.STOPPED : DriverState.STOPPING, problem);
        } else if (lastTakeover.token() == rules.token()) {
            failedStart = problem.map(text -> new FailedStart(text, System.nanoTime()));
            publish(problem.isEmpty() ? DriverState.STARTED : DriverState.STARTING, problem);
        }
        if (attempt.isStart() && !attempt.result().isDone()) {
            rules.startAbandoned();
            var unused = attempt.result().whenComplete((result, failure) -> abandonedStartEnded());
        }
        if (!driver.isNotification() && rules.resignation().filter(resign).isPresent()) {
            rules.resigned();
        }
        notifyAll();
    }

    private synchronized void abandonedStartEnded() {
        rules.abandonedStartEnded();
        notifyAll();
    }

    private synchronized void publish(DriverState state, Optional<String> problem) {
        status = new DriverStatus(
                name,
                leadership,
                state,
                rules.token() > 0 ? OptionalLong.of(rules.token()) : OptionalLong.empty(),
                state == status.state() ? status.since() : wall.get(),
                problem);
    }

    /**
     * How long {@link #close} waits. The limit is shorter for drivers that only report the leader, so that an
     * unreachable receiver does not delay the shutdown.
     */
    Duration closeTimeout() {
        return driver.isNotification()
                ? REPORTER_CLOSE_TIMEOUT
                : driver.timeout().plus(INTERRUPT_TIMEOUT).plus(INTERRUPT_TIMEOUT);
    }

    /**
     * Stops the driver and waits for its {@code stop} call: up to 2 s longer than {@link Driver#timeout}, or 4 s for a
     * driver that only reports the leader. A start that is in progress gets the same time before. Idempotent.
     */
    @Override
    public void close() {
        int calls;
        synchronized (this) {
            calls = startThread.isPresent() && !driver.isNotification() ? 2 : 1;
            tell(Optional.empty());
            rules.close();
            notifyAll();
        }
        try {
            controlThread.join(closeTimeout().multipliedBy(calls).toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (driver.isNotification()) { // otherwise the thread still owes a stop, and ends after it
            controlThread.interrupt();
        }
    }
}
