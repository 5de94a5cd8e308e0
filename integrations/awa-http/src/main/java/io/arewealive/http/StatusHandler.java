package io.arewealive.http;

import io.arewealive.Awa;

/**
 * Serves a node's status page, health checks and Prometheus metrics from any web server.
 *
 * <pre>{@code
 * StatusHandler handler = StatusHandler.of(awa);
 * Response response = handler.handle(new Request("GET", "/ready"));
 * }</pre>
 *
 * <p>The handler performs no authentication, so the web server must do that. The page's links are relative: if you mount the handler at a
 * path such as {@code /awa}, serve the page at {@code /awa/}, with the trailing slash.
 *
 * <p>Handlers are read-only and thread-safe.
 */
@FunctionalInterface
public interface StatusHandler {

    /**
     * Returns a handler for this node. Reuse the handler, because it caches the cluster's history. It has no threads
     * and need not be closed.
     *
     * <p>The responses show the class of an exception, but neither its message nor the output of a program.
     */
    static StatusHandler of(Awa awa) {
        return new Endpoints(awa, false);
    }

    /**
     * Like {@link #of}, but the responses include exception messages and program output, with secrets masked. Use this
     * handler only on a loopback address or behind a login.
     */
    static StatusHandler withFailureMessages(Awa awa) {
        return new Endpoints(awa, true);
    }

    /** Returns the response. For {@code HEAD} it is the same as for {@code GET}, and the web server omits the body. */
    Response handle(Request request);
}
