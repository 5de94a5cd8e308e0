package io.arewealive.core.node;

import io.arewealive.core.alerts.AlertController;
import io.arewealive.core.alerts.AlertFile;
import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.receivers.ConfiguredReceiver;
import io.arewealive.core.alerts.receivers.ExtensionReceiver;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.part.Registration;
import io.arewealive.spi.EventReceiver;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs the {@link AlertController} on a dedicated thread, because a hung or failed loop is one of the problems to
 * report. Thread-safe.
 */
final class NodeAlerts implements AutoCloseable {
    private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(1_500);
    private static final Duration DRAIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration CLOSE_TIMEOUT = DRAIN_TIMEOUT.plusMillis(500);

    private final Threads threads;
    private final ControllerContext context;
    private final Supplier<ClusterStatus> status;
    private final List<ConfiguredReceiver> configured;
    private final List<AlertReceiver> receivers = new CopyOnWriteArrayList<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private final AlertFile file;
    private final Thread thread;
    private volatile Supplier<List<Problem>> problems = List::of;
    private volatile boolean isClosed;
    private long lastEvent; // used by the loop only

    NodeAlerts(
            Threads threads,
            AwaConfig config,
            ControllerContext context,
            Supplier<ClusterStatus> status,
            AlertFile file) {
        this.threads = threads;
        this.context = context;
        this.status = status;
        this.file = file;
        this.configured = ReceiverSettings.of(config).stream()
                .map(each -> new ConfiguredReceiver(threads, config, each, context.wall()::get))
                .toList();
        configured.forEach(each -> receivers.addAll(each.destinations()));
        this.thread = threads.restarting("awa-alerts-" + threads.node(), this::run);
    }

    /**
     * Starts the alert thread. Call this after the management interfaces are open, because the interfaces can add alert
     * receivers. With this order, the node stores its list of receivers once, instead of again for each added receiver.
     */
    void start() {
        thread.start();
    }

    /** Adds the receiver of a management interface. */
    Registration add(String name, EventReceiver receiver) {
        var added = new ExtensionReceiver(name, receiver, context.wall().get());
        receivers.add(added);
        return () -> receivers.remove(added);
    }

    boolean hasReceivers() {
        return receivers.stream().anyMatch(receiver -> !receiver.isHeartbeat());
    }

    /** Called by the loop with each snapshot. Does not block. */
    void snapshotChanged() {
        long last = context.snapshot().get().lastClusterEvent();
        if (last != lastEvent && !receivers.isEmpty()) {
            wakeUps.release();
        }
        lastEvent = last;
    }

    private void run() {
        var controller = new AlertController(context, status, () -> List.copyOf(receivers), file, wakeUps::release);
        problems = controller::problems;
        try {
            long dueNanos = threads.nowNanos() + AlertController.INTERVAL.toNanos();
            while (!isClosed) {
                if (awaitWakeUp(dueNanos)) {
                    controller.deliver();
                } else {
                    dueNanos = threads.nowNanos() + AlertController.INTERVAL.toNanos();
                    controller.evaluate();
                }
            }
            drain(controller);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Keeps evaluating the alerts for a short time while the node closes. This reports the failures that occurred
     * during the stop. It also records which notifications were delivered last, so that another node does not send them
     * again.
     */
    private void drain(AlertController controller) throws InterruptedException {
        long endNanos = threads.nowNanos() + DRAIN_TIMEOUT.toNanos();
        wakeUps.drainPermits();
        while (endNanos - threads.nowNanos() > 0
                && (controller.evaluateBeforeLeaving() || wakeUps.availablePermits() > 0)) {
            boolean unused = awaitWakeUp(threads.nowNanos() + DRAIN_INTERVAL.toNanos());
        }
        configured.forEach(ConfiguredReceiver::close);
    }

    /** Waits for a wake-up. Returns false if the deadline was reached first. */
    private boolean awaitWakeUp(long endNanos) throws InterruptedException {
        long leftNanos = endNanos - threads.nowNanos();
        boolean isWoken = leftNanos > 0 && wakeUps.tryAcquire(leftNanos, TimeUnit.NANOSECONDS);
        wakeUps.drainPermits();
        return isWoken;
    }

    List<Problem> problems() {
        return problems.get();
    }

    /**
     * Sends a test message to a receiver, and returns a human-readable report.
     *
     * @throws RejectedException if the receiver is unknown or the delivery fails
     */
    String test(String name) {
        ConfiguredReceiver receiver = configured.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new RejectedException(threads.node() + " has no receiver \"" + name + "\"; "
                        + (configured.isEmpty()
                                ? "set awa.receivers." + name + ".kind and .url, and restart it"
                                : "it has "
                                        + configured.stream()
                                                .map(ConfiguredReceiver::name)
                                                .collect(Collectors.joining(", ")))));
        Optional<String> failure = receiver.test();
        if (failure.isPresent()) {
            throw new RejectedException(threads.node() + " cannot deliver to " + name + ": " + failure.get());
        }
        return name + " has accepted a test message from " + threads.node();
    }

    @Override
    public void close() {
        isClosed = true;
        wakeUps.release();
        Threads.join(thread, CLOSE_TIMEOUT);
        thread.interrupt(); // stops the automatic restarts of a thread that keeps failing
    }
}
