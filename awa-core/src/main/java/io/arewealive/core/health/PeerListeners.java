package io.arewealive.core.health;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.health.PeerChanges;
import io.arewealive.part.Registration;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import io.arewealive.status.PeerListener;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Notifies the application's peer listeners, each on its own thread. Thread-safe. */
public final class PeerListeners implements AutoCloseable {
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(1);

    private final Threads threads;
    private final Supplier<List<NodeStatus>> nodes;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private boolean isClosed;

    /**
     * Creates a registry without listeners.
     *
     * @param nodes returns the nodes of the latest status without blocking
     */
    public PeerListeners(Threads threads, Supplier<List<NodeStatus>> nodes) {
        this.threads = threads;
        this.nodes = nodes;
    }

    public synchronized Registration add(PeerListener listener) {
        if (isClosed) {
            throw new IllegalStateException("this node is closed");
        }
        var subscriber = new Subscriber(Objects.requireNonNull(listener, "listener"));
        subscribers.add(subscriber);
        subscriber.observe();
        subscriber.thread.start();
        return subscriber;
    }

    /** Called by the loop with each snapshot. Does not block. */
    public void snapshotChanged() {
        subscribers.forEach(Subscriber::observe);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        subscribers.forEach(Subscriber::close);
    }

    private final class Subscriber implements Registration {
        private final PeerListener listener;
        private final PeerChanges changes = new PeerChanges();
        private final Thread thread = threads.restarting("awa-peers-" + threads.node(), this::run);
        private boolean hasEvents;
        private volatile boolean isRemoved;

        Subscriber(PeerListener listener) {
            this.listener = listener;
        }

        synchronized void observe() {
            hasEvents = changes.observe(nodes.get());
            if (hasEvents) {
                notifyAll();
            }
        }

        private void run() {
            try {
                while (!isRemoved) {
                    next().forEach(this::deliver);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private synchronized List<PeerEvent> next() throws InterruptedException {
            Threads.clearInterrupt();
            while (!hasEvents && !isRemoved) {
                wait();
            }
            hasEvents = false;
            return changes.take();
        }

        private void deliver(PeerEvent event) {
            if (!isRemoved) {
                threads.reportingFailures("a peer listener", () -> listener.onEvent(event))
                        .run();
            }
        }

        @Override
        public void close() {
            subscribers.remove(this);
            synchronized (this) {
                isRemoved = true;
                notifyAll();
            }
            Threads.join(thread, JOIN_TIMEOUT);
        }
    }
}
