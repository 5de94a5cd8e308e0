package io.arewealive.standalone.e2e;

import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.status.ClusterStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Polls all servers continuously and records violations of a condition. A server that does not respond, or is no longer in the list, is
 * skipped.
 */
final class Watcher implements Runnable, AutoCloseable {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<Box> boxes;
    private final Function<ClusterStatus, Optional<String>> check;
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Map<Box, Server> connections = new HashMap<>();
    private final Thread thread = new Thread(this, "watcher");
    private final AtomicInteger checks = new AtomicInteger();
    private volatile boolean stopped;

    private Watcher(List<Box> boxes, Function<ClusterStatus, Optional<String>> check) {
        this.boxes = boxes;
        this.check = check;
    }

    static Watcher start(List<Box> boxes, Function<ClusterStatus, Optional<String>> check) {
        var watcher = new Watcher(boxes, check);
        watcher.thread.setDaemon(true);
        watcher.thread.start();
        return watcher;
    }

    /** The violations so far. */
    List<String> violations() {
        return violations;
    }

    /** The number of status responses that were checked. */
    int checks() {
        return checks.get();
    }

    @Override
    public void run() {
        while (!stopped) {
            boxes.forEach(this::poll);
            LockSupport.parkNanos(POLL_NANOS);
        }
        connections.values().forEach(Server::close);
    }

    private void poll(Box box) {
        try {
            ClusterStatus status =
                    connections.computeIfAbsent(box, Box::connect).status();
            if (boxes.contains(box)) {
                check.apply(status).ifPresent(text -> violations.add(box.name() + ": " + text));
                checks.incrementAndGet();
            }
        } catch (RemoteAwaException | NoServerException e) {
            Optional.ofNullable(connections.remove(box)).ifPresent(Server::close);
        }
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(Box.LONGEST.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
