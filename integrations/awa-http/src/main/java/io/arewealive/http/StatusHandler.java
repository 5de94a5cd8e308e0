package io.arewealive.http;

import io.arewealive.Awa;

/**
 * Serves the status page, the health checks and the metrics of a node from any web server. Read-only and thread-safe.
 *
 * <pre>{@code
 * StatusHandler handler = StatusHandler.of(awa);
 * Response response = handler.handle(new Request("GET", "/ready"));
 * }</pre>
 *
 * <p>The handler authenticates nobody; that is the task of the web server. Below a path such as {@code /awa}, the page has to be served at
 * {@code /awa/}, because its links are relative.
 */
@FunctionalInterface
public interface StatusHandler {

    /** Returns a handler for this node. It has no threads and need not be closed. Keep it, because it caches the history of the cluster. */
    static StatusHandler of(Awa awa) {
        return new Endpoints(awa);
    }

    /** Returns the response. For {@code HEAD} it is the same as for {@code GET}, and the web server omits the body. */
    Response handle(Request request);
}
