package io.arewealive.http.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.apache.hc.core5.http.HttpException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections, and serves each connection on its own thread. An idle server has only the acceptor thread, which
 * is blocked.
 */
final class WebServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
    private static final long IDLE_THREAD_SECONDS = 10;
    private static final long WAIT_SECONDS = 1;

    private final ServerSocket listener;
    private final HttpProtocol protocol;
    private final OpenConnections connections;
    private final ThreadPoolExecutor workers;
    private final Thread acceptor;

    /**
     * Starts serving.
     *
     * @param threads creates a daemon thread from a name and a task
     */
    WebServer(
            ServerSocket listener,
            HttpProtocol protocol,
            ConnectionLimits limits,
            BiFunction<String, Runnable, Thread> threads) {
        this.listener = listener;
        this.protocol = protocol;
        this.connections = new OpenConnections(limits);
        this.workers = new ThreadPoolExecutor(
                0,
                limits.connections(),
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                work -> threads.apply("awa-http", work),
                WebServer::awaitFreeThread);
        this.acceptor = threads.apply("awa-http-accept", this::accept);
        acceptor.start();
    }

    /**
     * Handles a rejected task by waiting for a free worker. The wait is short. All workers are busy only just after a
     * connection was closed to make room for a new connection. The closed connection's worker becomes free as soon as
     * it notices the closed socket.
     */
    private static void awaitFreeThread(Runnable task, ThreadPoolExecutor workers) {
        try {
            if (!workers.getQueue().offer(task, WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new RejectedExecutionException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException(e);
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                listener.setSoTimeout(connections.closeExpired());
                dispatch(listener.accept());
            } catch (SocketTimeoutException e) {
                // A connection has reached its time limit; the next iteration closes it.
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    throw new UncheckedIOException(e); // the node reports the failure and restarts this thread
                }
            }
        }
    }

    private void dispatch(Socket socket) {
        connections.add(socket);
        try {
            workers.execute(() -> serve(socket));
        } catch (RejectedExecutionException e) {
            connections.close(socket);
        }
    }

    private void serve(Socket socket) {
        try {
            protocol.serve(socket, () -> connections.responded(socket));
        } catch (IOException | HttpException e) {
            // The client has disconnected, was too slow, or does not speak this protocol.
        } catch (RuntimeException | Error e) {
            LOG.error("serving {} failed", socket.getRemoteSocketAddress(), e);
        } finally {
            connections.close(socket);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        acceptor.interrupt();
        try {
            acceptor.join(TimeUnit.SECONDS.toMillis(WAIT_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connections.closeAll();
        workers.shutdownNow();
        try {
            workers.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
