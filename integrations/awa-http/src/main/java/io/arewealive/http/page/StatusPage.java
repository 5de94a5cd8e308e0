package io.arewealive.http.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.event.Events;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Renders the whole page, including its style sheet and script, as one document. The script fetches the page again
 * twice a second and replaces the changed sections, so all HTML is generated on the server. Thread-safe.
 */
public final class StatusPage {

    private final String style = resource("page.css");
    private final String script = resource("page.js");
    private final String securityPolicy =
            "default-src 'none'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; style-src 'sha256-"
                    + hash(style) + "'; script-src 'sha256-" + hash(script) + "'";
    private final PastReader pastReader;
    private final boolean showsFailures;
    private volatile Optional<Cached> cached = Optional.empty();

    /**
     * A rendered page.
     *
     * @param html the document
     * @param tag the ETag, including its quotes
     */
    public record Rendered(String html, String tag) {}

    private record Cached(ClusterStatus status, LocalState.Phase phase, boolean isStale, Rendered page) {}

    /**
     * Creates the status page of a node, given the node's events.
     *
     * @param showsFailures whether the events include exception messages and program output
     */
    public StatusPage(Events events, boolean showsFailures) {
        this.showsFailures = showsFailures;
        this.pastReader = new PastReader(events);
    }

    /**
     * Returns the Content-Security-Policy, which permits nothing but the page's own style sheet, script and updates.
     */
    public String securityPolicy() {
        return securityPolicy;
    }

    /** Returns the page. The page is rendered once for each status, regardless of how many browsers show it. */
    public Rendered render(ClusterStatus status, LocalState state) {
        boolean isStale = state.statusAge().compareTo(LocalState.MAX_STATUS_AGE) >= 0;
        return cached.filter(last -> last.phase() == state.phase()
                        && last.isStale() == isStale
                        && last.status().equals(status))
                .map(Cached::page)
                .orElseGet(() -> {
                    String html = document(status, state.phase(), isStale);
                    var page = new Rendered(html, '"' + hash(html) + '"');
                    cached = Optional.of(new Cached(status, state.phase(), isStale, page));
                    return page;
                });
    }

    private String document(ClusterStatus status, LocalState.Phase phase, boolean isStale) {
        Past past = phase == LocalState.Phase.STOPPING ? pastReader.last() : pastReader.read(status);
        var times = new ProblemTimes(status, past);
        Headline headline = Headline.of(status, phase, past, times);
        Element main = new Element("main").add(Overview.header(status, headline));
        if (!status.problems().isEmpty()) {
            main.add(Overview.problems(status, times));
        }
        var health = new HealthMarks(status);
        if (!status.nodes().isEmpty()) {
            main.add(new NodeTiles(status, past, health).render());
        }
        health.table().ifPresent(main::add);
        main.addAll(new WorkTables(status).render());
        if (!past.events().isEmpty()) {
            main.add(Overview.events(showsFailures ? past.events() : AnonymousEvents.of(past.events())));
        }
        Element body = new Element("body", isStale ? "stale" : "")
                .set("data-max-age", Long.toString(LocalState.MAX_STATUS_AGE.toMillis()))
                .set("data-cluster", status.cluster())
                .addAll(List.of(
                        staleNotice(status),
                        new Element("p").set("id", "spoken").set("role", "status"),
                        navigation(),
                        main));
        Element title = new Element("title")
                .text(
                        isStale
                                ? "? " + status.cluster() + ": out of date"
                                : headline.tone().symbol() + " " + status.cluster() + ": " + headline.text());
        return """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
                <link rel="icon" href="data:,"><noscript><meta http-equiv="refresh" content="2"></noscript>
                """
                + title + "<style>" + style + "</style><script type=\"module\">" + script + "</script></head>\n" + body
                + "</html>\n";
    }

    private static Element staleNotice(ClusterStatus status) {
        return new Element("aside")
                .set("id", "stale")
                .add(new Element("b").text("Out of date. "))
                .add(new Element("span").text("No current data"))
                .text(" from " + status.viewer()
                        + "; what follows may no longer be true. Open the page of another node.");
    }

    private static Element navigation() {
        return new Element("nav")
                .add(new Element("span").set("id", "updated"))
                .add(new Element("a").set("href", "status.json").text("status.json"))
                .text(" · ")
                .add(new Element("a").set("href", "metrics").text("metrics"));
    }

    /**
     * Loads a text resource with LF line endings. Browsers normalize line endings before they check the
     * Content-Security-Policy hash.
     */
    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(StatusPage.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
