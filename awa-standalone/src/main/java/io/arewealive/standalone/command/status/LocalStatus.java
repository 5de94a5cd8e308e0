package io.arewealive.standalone.command.status;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.elsewhere.BackgroundTask;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Requests the status from the local server. The request runs on a separate thread, because a hung server accepts the
 * connection but never responds.
 */
final class LocalStatus {

    /** The timeout for connecting. A healthy server that is not busy needs a quarter of this time. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final Duration statusTimeout;
    private final CountDownLatch connected = new CountDownLatch(1);
    private final CompletableFuture<ClusterStatus> response;

    /**
     * Sends the request.
     *
     * @param statusTimeout how long the server may wait for the slowest node before it responds
     */
    LocalStatus(Supplier<Server> servers, Duration statusTimeout) {
        this.statusTimeout = statusTimeout;
        response = BackgroundTask.call("awa-local-status", () -> {
            try (Server server = servers.get()) {
                connected.countDown();
                return server.refreshStatus(statusTimeout);
            }
        });
        CompletableFuture<?> unused = response.whenComplete((status, failure) -> connected.countDown());
    }

    /**
     * Waits for the longest time that a healthy server needs, and returns true if the server has not responded by then.
     * The server may still respond later.
     */
    boolean isSlow() throws InterruptedException {
        if (!connected.await(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            return true;
        }
        try {
            response.get(statusTimeout.plus(CONNECT_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            return false;
        } catch (TimeoutException e) {
            return true;
        }
        return false;
    }

    CompletableFuture<ClusterStatus> response() {
        return response;
    }
}
