package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.jmx.RemoteAwaException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Calls the MBeans of a node through one of several servers. Thread-safe.
 *
 * <p>The connection is reused. If the connection breaks, the call is retried on the next server until the call's
 * timeout expires.
 */
final class Link implements AutoCloseable {

    /** How long a server that has just started may wait for its cluster before it creates a command id. */
    private static final Duration NEW_ID_TIME = Duration.ofSeconds(2);

    private final List<? extends Supplier<RemoteServer>> servers;
    private final BeanSearch search;
    private final Duration timeout;
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile Optional<Connection> current = Optional.empty();
    private volatile boolean closed;
    private int next;

    private Link(List<? extends Supplier<RemoteServer>> servers, BeanSearch search, Duration timeout) {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("at least one server is required");
        }
        this.servers = List.copyOf(servers);
        this.search = search;
        this.timeout = timeout;
    }

    /** Connects to the first server that is reachable. */
    static Link open(List<? extends Supplier<RemoteServer>> servers, BeanSearch search, Duration timeout) {
        var link = new Link(servers, search, timeout);
        link.connection(timeout.multipliedBy(servers.size()));
        return link;
    }

    /** Returns the number of configured servers. */
    int servers() {
        return servers.size();
    }

    /** Creates a link to the same servers, with its own connection and threads. The new link connects on first use. */
    Link copy() {
        return new Link(servers, search, timeout);
    }

    /** Requests an id from the server, which can tell a first attempt from a retry only for its own ids. */
    CommandId newCommandId() {
        return CommandId.parse((String) invoke(RemoteNodeTable.TYPE, "newCommandId", NEW_ID_TIME));
    }

    /** Reads attributes in one call, so that their values are consistent, and returns them by name. */
    Map<String, Object> attributes(String type, List<String> names) {
        return call(timeout, (connection, left) -> connection.attributes(type, names, left))
                .value();
    }

    /**
     * Invokes an operation that is safe to retry, because it only reads or because it recognizes a retry by its
     * arguments.
     *
     * @param operationTime how long the operation itself may take, in addition to the timeout of this link
     */
    Object invoke(String type, String operation, Duration operationTime, Object... arguments) {
        return invokeCommand(type, operation, operationTime, arguments).value();
    }

    /**
     * Invokes an operation that takes a command id. The operation is safe to retry, because the server recognizes a
     * retry by that id. The response also tells whether an earlier attempt may have been executed.
     */
    Response<Object> invokeCommand(String type, String operation, Duration operationTime, Object... arguments) {
        return call(
                timeout.plus(operationTime), (connection, left) -> connection.invoke(type, operation, left, arguments));
    }

    /** Returns a thread dump of the server's JVM. */
    String threads() {
        return call(timeout, Connection::threads).value();
    }

    @Override
    public void close() {
        closed = true;
        current.ifPresent(Connection::close);
    }

    /**
     * The response of a server.
     *
     * @param value the returned value
     * @param isAfterUnknown whether an earlier attempt may have been executed although its response was lost
     */
    record Response<T>(T value, boolean isAfterUnknown) {}

    /** A call to a server that must complete within the remaining time. */
    private interface Call<T> {
        T invoke(Connection connection, Duration left);
    }

    private <T> Response<T> call(Duration timeLimit, Call<T> call) {
        long deadlineNanos = System.nanoTime() + timeLimit.toNanos();
        Optional<RemoteAwaException> firstUnanswered = Optional.empty();
        int attemptsLeft = servers.size() + 1;
        while (true) {
            try {
                Connection connection = connection(remaining(deadlineNanos));
                try {
                    return new Response<>(
                            call.invoke(connection, remaining(deadlineNanos)), firstUnanswered.isPresent());
                } catch (RemoteAwaException e) {
                    closeIfUseless(connection, e);
                    throw e;
                }
            } catch (RemoteAwaException e) {
                firstUnanswered =
                        firstUnanswered.or(() -> e.reason() == Reason.NO_ANSWER ? Optional.of(e) : Optional.empty());
                if (--attemptsLeft == 0
                        || !isRetryUseful(e)
                        || remaining(deadlineNanos).isZero()) {
                    throw firstUnanswered.orElse(e);
                }
            }
        }
    }

    /** Returns the current connection, or establishes one. */
    private Connection connection(Duration timeLimit) {
        return current.orElseGet(() -> connect(System.nanoTime() + timeLimit.toNanos()));
    }

    private Connection connect(long deadlineNanos) {
        try {
            if (!connecting.tryLock(remaining(deadlineNanos).toNanos(), TimeUnit.NANOSECONDS)) {
                throw new RemoteAwaException(Reason.NOT_REACHABLE, "no server could be reached in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteAwaException(Reason.NOT_REACHABLE, "interrupted while connecting", e);
        }
        try {
            return current.orElseGet(() -> connectToAny(deadlineNanos));
        } finally {
            connecting.unlock();
        }
    }

    private Connection connectToAny(long deadlineNanos) {
        for (int tries = 1; ; tries++) {
            try {
                return connectToNext(remaining(deadlineNanos));
            } catch (RemoteAwaException e) {
                if (tries >= servers.size() || remaining(deadlineNanos).isZero()) {
                    throw e;
                }
            }
        }
    }

    private Connection connectToNext(Duration left) {
        if (closed) {
            throw new RemoteAwaException(Reason.NOT_REACHABLE, "the connection is closed");
        }
        RemoteServer server = server();
        var opened = Connection.open(server, search, left.compareTo(timeout) < 0 ? left : timeout);
        replace(opened);
        if (closed) {
            opened.close();
        }
        return opened;
    }

    private RemoteServer server() {
        Supplier<RemoteServer> server = servers.get(next);
        next = (next + 1) % servers.size();
        try {
            return server.get();
        } catch (RuntimeException e) {
            throw new RemoteAwaException(Reason.NOT_REACHABLE, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Decides after a failed call whether to close the connection. A broken connection is always closed. If the server
     * is merely slow or runs no node, the connection is closed only if there is another server to try.
     */
    private void closeIfUseless(Connection lost, RemoteAwaException why) {
        if (isBroken(why) || (servers.size() > 1 && why.reason() != Reason.NOT_ALLOWED)) {
            clear(lost);
            lost.close();
        }
    }

    /** Clears the current connection, unless another thread has already replaced it. */
    private synchronized void clear(Connection lost) {
        if (current.filter(lost::equals).isPresent()) {
            current = Optional.empty();
        }
    }

    private synchronized void replace(Connection opened) {
        current = Optional.of(opened);
    }

    private static boolean isBroken(RemoteAwaException why) {
        boolean slow =
                why.getCause() instanceof TimeoutException || why.getCause() instanceof RejectedExecutionException;
        return !slow && (why.reason() == Reason.NOT_REACHABLE || why.reason() == Reason.NO_ANSWER);
    }

    private static boolean isRetryUseful(RemoteAwaException failure) {
        return failure.reason() != Reason.NOT_ALLOWED && !Thread.currentThread().isInterrupted();
    }

    private static Duration remaining(long deadlineNanos) {
        return Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
    }
}
