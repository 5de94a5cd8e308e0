package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.internal.StopTimeouts;
import io.arewealive.part.Registration;
import io.arewealive.spi.LeaderCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's participation in the election for one leadership. The clock alone determines whether the node is the
 * leader: the node leads until the deadline that the last confirmed claim or renewal has set.
 *
 * <p>One thread at a time notifies the listeners. After a loss, the lease is released only when all listeners have
 * handled the loss and all {@linkplain LeaderCalls calls} have returned.
 */
public final class Participation implements Leadership, LeaderCalls {

    private static final long NOT_NOTIFIED = -1;

    private final String name;
    private final LeadershipController controller;
    private final Threads threads;
    private final LongSupplier nanos;
    private final Map<LeadershipListener, Long> listeners = new LinkedHashMap<>();
    private final Set<LeadershipListener> expected = new HashSet<>();
    /** The listeners that were last told to start their work. */
    private final Set<StoppableListener> working = new HashSet<>();
    /**
     * The listeners that {@link #lost} has told to stop directly, and that the notification thread has not yet notified
     * of the loss.
     */
    private final Set<StoppableListener> stopping = new HashSet<>();

    private Optional<LeadershipOptions> options = Optional.empty();
    private boolean isNotifying;
    private Optional<ListenerCall> call = Optional.empty();

    /**
     * The context class loader for listeners and tasks, taken from the thread that added the first listener or task.
     */
    private @Nullable ClassLoader loader;

    /** The {@linkplain LeaderCalls calls} in progress. */
    private final Set<Object> runningCalls = new HashSet<>();

    /** Whether the application has ever added a task or listener, or begun a call. Empty while nothing was added. */
    private Optional<Boolean> hasApplicationWork = Optional.empty();

    private boolean hasWork;
    private List<String> hooks = List.of();
    private long currentToken;
    private volatile long endingToken;
    private long closedNanos;
    private volatile long lostNanos;

    /** How long a shutdown waits for the tasks, counted from when this participation was closed. */
    private Optional<Duration> shutdownWait = Optional.empty();

    private Optional<LeaderRecord> holder = Optional.empty();
    private volatile boolean closed;
    private volatile long lapsedToken;
    private volatile LocalTenure held = new LocalTenure(0, 0);

    /** The fencing token, and the time until which it is valid; the token is 0 if this node does not lead. */
    private record LocalTenure(long token, long untilNanos) {}

    Participation(String name, LeadershipController controller, Threads threads, LongSupplier nanos) {
        this.name = name;
        this.controller = controller;
        this.threads = threads;
        this.nanos = nanos;
    }

    synchronized Optional<LeadershipOptions> options() {
        return options;
    }

    synchronized void take(LeadershipOptions now) {
        options = Optional.of(now);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public OptionalLong token() {
        LocalTenure now = held;
        if (closed || now.token() == 0) {
            return OptionalLong.empty();
        }
        if (nanos.getAsLong() - now.untilNanos() >= 0) {
            lapsedToken = now.token();
            return OptionalLong.empty();
        }
        return OptionalLong.of(now.token());
    }

    @Override
    public synchronized boolean awaitLeadership(Duration timeout) throws InterruptedException {
        long deadlineNanos = nanos.getAsLong() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        while (!isLeader()) {
            long remainingNanos = deadlineNanos - nanos.getAsLong();
            if (closed || remainingNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
        }
        return true;
    }

    /** Returns how much longer this node is certain to be the leader. */
    Duration left() {
        LocalTenure now = held;
        return Duration.ofNanos(now.token() == 0 ? 0 : Math.max(0, now.untilNanos() - nanos.getAsLong()));
    }

    /**
     * Records that this node is the leader until the given time. Called by the controller after a claim or a renewal.
     */
    void acquired(long token, long untilNanos, LeaderRecord now) {
        LocalTenure previous = held;
        held = new LocalTenure(token, untilNanos);
        synchronized (this) {
            if (currentToken != token) {
                currentToken = token;
                holder = Optional.of(now);
                notifySoon();
                notifyAll();
            } else if (nanos.getAsLong() - previous.untilNanos() >= 0) {
                notifyAll(); // wake callers that began to wait after the previous deadline had passed
            }
            if (call.isPresent() && isWorkWaiting()) {
                Optional<TimeoutException> overdue = call.get().takeReport(nanos.getAsLong());
                overdue.ifPresent(report -> threads.failed("listener of " + name, report));
            }
        }
    }

    synchronized boolean hasWork() {
        return hasWork;
    }

    private boolean isWorkWaiting() {
        return listeners.entrySet().stream().anyMatch(each -> isWork(each.getKey()) && each.getValue() != currentToken);
    }

    private static boolean isWork(LeadershipListener listener) {
        return listener instanceof StoppableListener stoppable && stoppable.isWork();
    }

    /**
     * Returns the fencing token of the lost leadership if its tasks or listeners have been stopping for at least the
     * given time; otherwise 0.
     */
    long stoppingFor(Duration time) {
        long token = endingToken;
        return token != 0 && nanos.getAsLong() - lostNanos >= time.toNanos() ? token : 0;
    }

    /** Interrupts the application listener that is being called, when a closing node cannot wait for it any longer. */
    synchronized void interruptListener() {
        call.ifPresent(ListenerCall::interrupt);
    }

    /** Records that this node has lost the leadership, and tells the listeners to stop. Called by the controller. */
    void lost(long token) {
        held = new LocalTenure(0, 0);
        synchronized (this) {
            currentToken = 0;
            holder = Optional.empty();
            lostNanos = nanos.getAsLong();
            endingToken = token;
            // Tell the listeners with running work to stop, directly from this thread. The notification thread may be
            // blocked in another listener.
            working.forEach(listener -> announce(listener, 0));
            stopping.addAll(working);
            working.clear();
            notifySoon();
            reportIfStopped();
        }
    }

    /** Tells the controller that the work has stopped after a loss, unless a listener or a call is still running. */
    private void reportIfStopped() {
        if (endingToken != 0 && !isNotifying && runningCalls.isEmpty()) {
            controller.stopped(this, endingToken);
            endingToken = 0;
            notifyAll();
        }
    }

    @Override
    public synchronized Optional<Registration> beginCall() {
        if (!isLeader()) {
            return Optional.empty();
        }
        noteWork(true);
        var running = new Object();
        runningCalls.add(running);
        return Optional.of(() -> endCall(running));
    }

    private synchronized void endCall(Object running) {
        runningCalls.remove(running);
        reportIfStopped();
    }

    /**
     * Tells the controller whether hooks and packages are the only work. Application code counts from its first use,
     * because a listener that was removed may still be running.
     */
    private void noteWork(boolean isApplicationWork) {
        boolean now = isApplicationWork || hasApplicationWork.orElse(false);
        if (!hasApplicationWork.equals(Optional.of(now))) {
            hasApplicationWork = Optional.of(now);
            controller.setOnlyHooks(name, !now);
        }
    }

    /**
     * Marks a listener as about to be added. A later call of {@link #admit} adds the listener, unless it has been
     * removed in the meantime.
     */
    synchronized void expect(LeadershipListener listener) {
        expected.add(listener);
    }

    /**
     * Adds a listener that was passed to {@link #expect}, unless it has been removed or this participation is closed.
     */
    synchronized void admit(LeadershipListener listener) {
        if (expected.remove(listener) && !closed) {
            addListener(listener);
        }
    }

    @Override
    public synchronized void addListener(LeadershipListener listener) {
        Objects.requireNonNull(listener, "listener");
        if (closed) {
            throw closed(name);
        }
        listeners.put(listener, NOT_NOTIFIED);
        noteWork(listener instanceof LeaderTaskRun || !(listener instanceof StoppableListener));
        notifyWork();
        if (loader == null) {
            loader = Thread.currentThread().getContextClassLoader();
        }
        notifySoon();
    }

    /** Returns the error for the use of a closed leadership. */
    public static IllegalStateException closed(String name) {
        return new IllegalStateException("the leadership object for " + name + " is closed; request a new one");
    }

    private void notifySoon() {
        if (!isNotifying && !listeners.isEmpty()) {

            controller
                    .callbacks()
                    .execute(
                            "awa-leader-" + threads.node() + "-" + name,
                            loader,
                            threads.restarted("the notifications of " + name, this::notifyListeners));
            isNotifying = true;
        }
    }

    @Override
    public synchronized void removeListener(LeadershipListener listener) {
        expected.remove(listener);
        listeners.remove(listener);
        working.remove(listener);
        stopping.remove(listener);
        notifyWork();
    }

    /**
     * Tells the controller whether a task or a driver on this node needs the leadership. Elections prefer such a node
     * to nodes where a program only listens or polls. Also tells the controller the names of the hooks that start work
     * when this node becomes the leader.
     */
    private void notifyWork() {
        boolean now = listeners.keySet().stream().anyMatch(Participation::isWork);
        if (now != hasWork) {
            hasWork = now;
            controller.hasWork(name, now);
        }
        List<String> names = listeners.keySet().stream()
                .filter(Participation::isWork)
                .flatMap(listener -> ((StoppableListener) listener).hook().stream())
                .sorted()
                .toList();
        if (!names.equals(hooks)) {
            hooks = names;
            controller.setHooks(name, names);
        }
    }

    @Override
    public void whileLeader(LeaderTask task) {
        Objects.requireNonNull(task, "task");
        addListener(new LeaderTaskRun(this, task, threads));
    }

    void runTask(Runnable task) {
        controller.runTask(this, task);
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Returns true if a caller has checked the leadership with this token, and found that its deadline had passed. The
     * result stays true even if a late renewal has extended the leadership since.
     */
    boolean hasLapsed(long token) {
        return lapsedToken == token;
    }

    /**
     * Reports a failed task. This node releases the leadership, and does not claim it again until the pause is over.
     */
    void taskFailed(String failure, Duration ranFor, Duration pause) {
        controller.taskFailed(name, failure, ranFor, pause);
    }

    private void notifyListeners() {
        while (notifyOnce()) {
            // Repeat, because the state may have changed while the listeners were being called.
        }
    }

    /** Notifies the listeners that have not seen the current state. Returns false if there were none. */
    private boolean notifyOnce() {
        long token;
        List<LeadershipListener> behind = new ArrayList<>();
        synchronized (this) {
            token = currentToken;
            listeners.forEach((listener, last) -> {
                if (last != token) {
                    behind.add(listener);
                }
            });
            if (behind.isEmpty()) {
                isNotifying = false;
                reportIfStopped();
                return false;
            }
            behind.forEach(listener -> begin(listener, token));
        }
        behind.forEach(listener -> call(listener, token));
        return true;
    }

    private void begin(LeadershipListener listener, long token) {
        if (listener instanceof StoppableListener acting && !stopping.remove(acting)) {
            announce(acting, token);
            if (token != 0) {
                working.add(acting);
            }
        }
    }

    private void announce(StoppableListener listener, long token) {
        threads.reportingFailures("listener of " + name, () -> listener.leadershipChanging(token, holder))
                .run();
    }

    private void call(LeadershipListener listener, long token) {
        synchronized (this) {
            call = listener instanceof StoppableListener
                    ? Optional.empty()
                    : Optional.of(new ListenerCall(nanos.getAsLong()));
        }
        threads.reportingFailures("listener of " + name, () -> listener.changed(token != 0, token))
                .run();
        synchronized (this) {
            call = Optional.empty();
            Threads.clearInterrupt();
            listeners.computeIfPresent(listener, (same, last) -> token);
        }
    }

    void change(LeadershipOptions now) {
        Leadership unused = controller.leadership(name, now);
    }

    void resign(Duration pause) {
        controller.resign(name, pause);
    }

    @Override
    public synchronized void setStopTimeout(Duration time) {
        StopTimeouts.require(time);
        if (!closed) {
            controller.setStopTimeout(name, time);
            setShutdownWait(time);
        }
    }

    /**
     * Prepares the tasks for the shutdown: if this leadership has a task but no stop timeout, the shutdown waits for the
     * given time. The lease is renewed beyond that time, until the node closes. Returns true if the leadership has a
     * task that the shutdown can wait for.
     */
    synchronized boolean prepareEndOfTasks(Duration time) {
        boolean hasTask = tasks().findAny().isPresent() && !isWaitingForShutdown();
        if (hasTask && shutdownWait.isEmpty()) {
            StopTimeouts.require(time);
            setShutdownWait(time);
        }
        return hasTask;
    }

    private void setShutdownWait(Duration time) {
        shutdownWait = Optional.of(time);
        controller.awaitAtClose(this);
    }

    synchronized boolean isWaitingForShutdown() {
        return tasks().anyMatch(LeaderTaskRun::isWaitingForShutdown);
    }

    private Stream<LeaderTaskRun> tasks() {
        return listeners.keySet().stream()
                .filter(LeaderTaskRun.class::isInstance)
                .map(LeaderTaskRun.class::cast);
    }

    /** Returns true if this participation is closed, and its tasks and listeners have finished. */
    synchronized boolean hasEnded() {
        return closed && currentToken == 0 && endingToken == 0;
    }

    /**
     * Waits until {@link #hasEnded} is true, but no longer than {@link #shutdownWait}.
     */
    synchronized void awaitEnd() throws InterruptedException {
        long untilNanos = closedNanos + shutdownWait.orElse(Duration.ZERO).toNanos();
        while (!hasEnded() && !isWaitingForShutdown() && untilNanos - nanos.getAsLong() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, Math.min(untilNanos - nanos.getAsLong(), Threads.SHUTDOWN_POLL_NANOS));
        }
    }

    @Override
    public void resign() {
        controller.resign(name, Duration.ZERO);
    }

    @Override
    public void close() {
        synchronized (this) {
            closedNanos = closed ? closedNanos : nanos.getAsLong();
            closed = true;
            notifyAll();
        }
        controller.withdraw(this);
    }
}
