package io.arewealive.core.node;

import io.arewealive.core.alerts.AlertController;
import io.arewealive.core.alerts.AlertRecords;
import io.arewealive.core.alerts.Receiver;
import io.arewealive.core.alerts.receivers.ConfiguredReceiver;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs the {@link AlertController} while this node or another one has a receiver. It has a thread of its own, because a loop that hangs or has
 * failed is one of the problems to report. Thread-safe.
 */
final class NodeAlerts implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Threads threads;
    private final ControllerContext context;
    private final Supplier<ClusterStatus> status;
    private final List<ConfiguredReceiver> receivers;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile Supplier<List<Problem>> problems = List::of;
    private volatile boolean isClosed;
    private Optional<Thread> thread = Optional.empty(); // guarded by this

    NodeAlerts(Threads threads, AwaConfig config, ControllerContext context, Supplier<ClusterStatus> status) {
        this.threads = threads;
        this.context = context;
        this.status = status;
        this.receivers = ReceiverSettings.of(config).stream()
                .map(each -> new ConfiguredReceiver(threads, config, each, context.wall()::get))
                .toList();
    }

    /** Called by the loop with each snapshot. Does not block. */
    synchronized void snapshotChanged() {
        if (thread.filter(Thread::isAlive).isEmpty() && isNeeded()) {
            thread = Optional.of(threads.restarting("awa-alerts-" + threads.node(), this::run));
            thread.get().start();
        }
    }

    private boolean isNeeded() {
        var keys = context.snapshot().get().keys().view();
        return !isClosed
                && (!receivers.isEmpty()
                        || !keys.withPrefix(AlertRecords.RECEIVERS_PREFIX).isEmpty());
    }

    private void run() {
        var controller = new AlertController(context, status, List.copyOf(receivers), wakeUps::release);
        problems = controller::problems;
        try {
            while (isNeeded()) {
                controller.tick();
                if (wakeUps.tryAcquire(AlertController.INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                }
            }
            if (isClosed) {
                for (ConfiguredReceiver receiver : receivers) {
                    receiver.close(CLOSE_TIMEOUT.dividedBy(receivers.size() + 1));
                }
                controller.tick(); // stores what was delivered last, which another node would repeat
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            problems = List::of;
        }
    }

    List<Problem> problems() {
        return problems.get();
    }

    /**
     * Sends a test message, and returns a report for people.
     *
     * @throws RejectedException if that fails
     */
    String test(String name) {
        ConfiguredReceiver receiver = receivers.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new RejectedException(threads.node() + " has no receiver \"" + name + "\"; "
                        + (receivers.isEmpty()
                                ? "set awa.receivers." + name + ".kind and .url, and restart it"
                                : "it has "
                                        + receivers.stream().map(Receiver::name).collect(Collectors.joining(", ")))));
        Optional<String> failure = receiver.test().failure();
        if (failure.isPresent()) {
            throw new RejectedException(threads.node() + " cannot deliver to " + name + ": " + failure.get());
        }
        return name + " has accepted a test message from " + threads.node();
    }

    @Override
    public void close() {
        Optional<Thread> running;
        synchronized (this) {
            isClosed = true;
            running = thread;
        }
        wakeUps.release();
        running.ifPresent(each -> Threads.join(each, CLOSE_TIMEOUT));
    }
}
