package io.arewealive.jmx;

import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvWatch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tracks the open key watches and event followers of one client, and limits their number. Thread-safe. */
final class RemotePollers implements AutoCloseable {

    private static final int MAX_POLLERS = 16;

    private final Set<Poller> open = new HashSet<>();
    private int number;
    private boolean closed;

    /** Starts a key watch with its own connection. */
    KvWatch watch(Link link, String prefix, long revision, KvListener listener) {
        var watch = new RemoteWatch(link.copy(), prefix, revision, listener, this::remove);
        start(watch.poller(), "awa-kv-watch-");
        return watch;
    }

    /** Starts an event follower with its own connection. */
    EventFollower follow(Link link, EventStream stream, long after, AwaListener listener) {
        var follower = new RemoteFollower(link.copy(), stream, after, listener, this::remove);
        start(follower.poller(), "awa-events-");
        return follower;
    }

    /** Closes all watches and followers. Idempotent. */
    @Override
    public void close() {
        List<Poller> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(open);
        }
        all.forEach(Poller::close);
    }

    private synchronized void start(Poller poller, String name) {
        if (closed) {
            throw new IllegalStateException("the connection is closed");
        }
        if (open.size() >= MAX_POLLERS) {
            throw new IllegalStateException("this client already has " + MAX_POLLERS
                    + " watches and event followers; close one, or open another" + " connection");
        }
        open.add(poller);
        poller.start(name + ++number);
    }

    private synchronized void remove(Poller poller) {
        open.remove(poller);
    }
}
