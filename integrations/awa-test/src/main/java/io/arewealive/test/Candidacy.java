package io.arewealive.test;

import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.internal.StopTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The application's side of an {@link Election}: its listeners and tasks. The methods of {@link Leadership} are
 * thread-safe.
 */
final class Candidacy implements Leadership {

    private final String name;
    private final Election election;
    private final NodeContext node;
    private final TaskThreads threads;
    private final Set<LeadershipListener> listeners = new LinkedHashSet<>();
    private final List<LeaderTaskRunner> tasks = new ArrayList<>();

    /** The fencing token, or 0 while this node is not the leader. */
    private long token;

    private boolean isClosed;

    Candidacy(String name, Election election, NodeContext node, TaskThreads threads) {
        this.name = name;
        this.election = election;
        this.node = node;
        this.threads = threads;
    }

    void setToken(long next) {
        if (next != token) {
            token = next;
            listeners.forEach(this::notifyLater);
            tasks.forEach(task -> task.setToken(next));
        }
    }

    void withdrawn() {
        isClosed = true;
        setToken(0);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public OptionalLong token() {
        long current = node.read(() -> token);
        return current == 0 ? OptionalLong.empty() : OptionalLong.of(current);
    }

    @Override
    public boolean awaitLeadership(Duration timeout) throws InterruptedException {
        return node.await(() -> token != 0 || isClosed, timeout) && isLeader();
    }

    @Override
    public void addListener(LeadershipListener listener) {
        Objects.requireNonNull(listener, "listener");
        node.change(() -> {
            requireOpen();
            listeners.add(listener);
            notifyLater(listener);
        });
    }

    @Override
    public void removeListener(LeadershipListener listener) {
        node.change(() -> listeners.remove(listener));
    }

    private void notifyLater(LeadershipListener listener) {
        long current = token;
        node.notifyLater(() -> {
            if (node.read(() -> listeners.contains(listener))) {
                listener.changed(current != 0, current);
            }
        });
    }

    @Override
    public void whileLeader(LeaderTask task) {
        Objects.requireNonNull(task, "task");
        node.change(() -> {
            requireOpen();
            var runner = new LeaderTaskRunner(name, task, node, threads, this::resign);
            tasks.add(runner);
            runner.setToken(token);
        });
    }

    @Override
    public void setStopTimeout(Duration time) {
        StopTimeouts.require(time);
    }

    @Override
    public void resign() {
        node.change(() -> resign(Duration.ZERO));
    }

    private void resign(Duration pause) {
        if (token != 0) {
            election.resign(pause);
        }
    }

    @Override
    public void close() {
        node.change(() -> {
            if (!isClosed) {
                election.withdraw();
            }
        });
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the leadership object for " + name + " is closed; request a new one");
        }
    }
}
