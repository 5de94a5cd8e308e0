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

    private final List<LaunchedServer> servers;
    private final Function<ClusterStatus, Optional<String>> check;
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Map<LaunchedServer, Server> connections = new HashMap<>();
    private final Thread thread = new Thread(this, "watcher");
    private final AtomicInteger checks = new AtomicInteger();
    private volatile boolean stopped;

    private Watcher(List<LaunchedServer> servers, Function<ClusterStatus, Optional<String>> check) {
        this.servers = servers;
        this.check = check;
    }

    static Watcher start(List<LaunchedServer> servers, Function<ClusterStatus, Optional<String>> check) {
        var watcher = new Watcher(servers, check);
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
            servers.forEach(this::poll);
            LockSupport.parkNanos(POLL_NANOS);
        }
        connections.values().forEach(Server::close);
    }

    private void poll(LaunchedServer server) {
        try {
            ClusterStatus status =
                    connections.computeIfAbsent(server, LaunchedServer::connect).status();
            if (servers.contains(server)) {
                check.apply(status).ifPresent(text -> violations.add(server.name() + ": " + text));
                checks.incrementAndGet();
            }
        } catch (RemoteAwaException | NoServerException e) {
            Optional.ofNullable(connections.remove(server)).ifPresent(Server::close);
        }
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join(LaunchedServer.LONGEST.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
