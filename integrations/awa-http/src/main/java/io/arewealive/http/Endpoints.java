package io.arewealive.http;

import io.arewealive.Awa;
import io.arewealive.http.metrics.Metrics;
import io.arewealive.http.page.StatusPage;
import io.arewealive.internal.AnonymousStatus;
import io.arewealive.internal.StatusDocument;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import jakarta.json.spi.JsonProvider;
import java.util.Set;

/** Routes requests to the page, the status document, the metrics and the probes. */
final class Endpoints implements StatusHandler {

    private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final Awa awa;
    private final boolean showsFailures;
    private final Probes probes;
    private final StatusPage page;
    private final JsonProvider json = JsonProvider.provider();

    Endpoints(Awa awa, boolean showsFailures) {
        this.awa = awa;
        this.showsFailures = showsFailures;
        this.probes = new Probes(awa);
        this.page = new StatusPage(awa.events(), showsFailures);
    }

    @Override
    public Response handle(Request request) {
        if (!METHODS.contains(request.method())) {
            return Response.text(405, "this interface is read-only").with("Allow", "GET, HEAD, OPTIONS");
        }
        if (request.isProbe()) {
            return probes.respond(request);
        }
        return switch (request.path()) {
            case "/" -> page(request);
            case "/status.json" -> Response.of(200, "application/json", statusDocument());
            case "/metrics" -> Response.of(200, Metrics.CONTENT_TYPE, Metrics.of(awa));
            default ->
                Response.text(
                        404,
                        "not found; the paths are /, /status.json, /metrics, /health, /ready, /joined, /master, /leadership/NAME and /package/NAME");
        };
    }

    private ClusterStatus status() {
        return showsFailures ? awa.status() : AnonymousStatus.of(awa.status());
    }

    private String statusDocument() {
        return json.createObjectBuilder(StatusDocument.of(status())).build() + "\n";
    }

    /**
     * Returns the status page. The status age is sent in a header, so that the page and its ETag change only when the
     * cluster does.
     */
    private Response page(Request request) {
        // Read the local state first, because it contains the age of the status. In the opposite order, the status
        // could be older than the age that the response reports.
        LocalState state = awa.localState();
        ClusterStatus status = status();
        StatusPage.Rendered rendered = page.render(status, state);
        boolean isKnown = request.header("If-None-Match")
                .filter(tags -> tags.contains(rendered.tag()))
                .isPresent();
        return Response.of(isKnown ? 304 : 200, "text/html; charset=utf-8", isKnown ? "" : rendered.html())
                .with("ETag", rendered.tag())
                .with("Content-Security-Policy", page.securityPolicy())
                .with("Awa-Status-Time", status.takenAt().toString())
                .with("Awa-Status-Age", Long.toString(state.statusAge().toMillis()));
    }
}
