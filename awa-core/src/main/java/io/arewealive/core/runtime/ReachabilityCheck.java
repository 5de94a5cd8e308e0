package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.RejectingExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether a process still listens at the address of a node. Runs on the threads {@code awa-reachability-n}.
 *
 * <p>Only a refused connection is evidence that the process has exited; a timeout or a response is not.
 *
 * <p>If a connection is accepted and then closed, the check is repeated, because the process may be exiting. When a
 * process is killed, the kernel closes the process's connections first and its listening socket last. Until then, the
 * kernel still accepts connections. On a busy machine this can take a while, so the delay doubles with each attempt.
 */
public final class ReachabilityCheck implements AutoCloseable {

    private static final int MAX_THREADS = 4;
    private static final int MAX_QUEUED = 256;
    private static final int TIMEOUT_MILLIS = 300;
    private static final int MAX_ATTEMPTS = 8;

    /**
     * A refused connection counts as evidence only if the refusal arrives within this time. A later exception may be
     * the kernel's connect timeout, for which Java throws the same exception as for a refusal. The kernel's timeout is
     * at least 3 s. The much shorter {@link #TIMEOUT_MILLIS} expires first, unless this process pauses.
     */
    private static final long MAX_REFUSAL_NANOS = Duration.ofMillis(2_500).toNanos();

    private final Resolver resolver;
    private final Mailbox mailbox;
    private final Threads threads;
    private final ThreadPoolExecutor workers;

    /** Finds the address at which this machine reaches a host. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    /** Creates a check whose threads are started on demand and exit when idle. */
    public ReachabilityCheck(Threads threads, Mailbox mailbox, Resolver resolver) {
        this.resolver = resolver;
        this.mailbox = mailbox;
        this.threads = threads;
        this.workers = new RejectingExecutor(
                threads.factory("awa-reachability-" + threads.node()),
                MAX_THREADS,
                MAX_THREADS,
                Duration.ofSeconds(10),
                new LinkedBlockingQueue<>(MAX_QUEUED),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Checks a node in the background. If too many checks are pending, this one is dropped, and the timeout of the
     * failure detector decides.
     */
    public void check(Effect.Dial dial) {
        workers.execute(() -> {
            try {
                if (isRefused(new InetSocketAddress(resolver.resolve(dial.host()), dial.port()))) {
                    mailbox.result(new Input.DialRefused(dial.node()));
                }
            } catch (UnknownHostException e) {
                // Ignore an unknown host, which is no evidence that the process has exited.
            }
        });
    }

    private boolean isRefused(InetSocketAddress place) {
        Answer answer = connect(place);
        for (int i = 1; i < MAX_ATTEMPTS && answer == Answer.HUNG_UP && !endsWithin(1 << i); i++) {
            answer = connect(place);
        }
        return answer == Answer.REFUSED;
    }

    private boolean endsWithin(int millis) {
        try {
            return workers.awaitTermination(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private enum Answer {
        REFUSED,
        HUNG_UP,
        NONE
    }

    /**
     * Connects once and classifies the result by exception type. Exception messages are of no use, because the C
     * library translates them.
     */
    private Answer connect(InetSocketAddress place) {
        long startNanos = threads.nowNanos();
        try (var socket = new Socket()) {
            socket.connect(place, TIMEOUT_MILLIS);
            return awaitClose(socket);
        } catch (ConnectException e) {
            return threads.nowNanos() - startNanos < MAX_REFUSAL_NANOS ? Answer.REFUSED : Answer.NONE;
        } catch (NoRouteToHostException e) {
            return Answer.NONE;
        } catch (SocketException e) {
            // A reset can arrive before connect() returns. Treat it like a connection that was accepted and closed.
            return Answer.HUNG_UP;
        } catch (IOException e) {
            return Answer.NONE;
        }
    }

    /**
     * Waits briefly for the peer to close a new connection. A running node waits for the client's first bytes, and
     * closes a silent connection only after this method has timed out.
     */
    private static Answer awaitClose(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        try {
            return socket.getInputStream().read() < 0 ? Answer.HUNG_UP : Answer.NONE;
        } catch (SocketException e) {
            return Answer.HUNG_UP;
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
    }
}
