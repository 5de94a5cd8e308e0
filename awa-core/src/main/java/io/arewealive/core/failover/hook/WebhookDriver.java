package io.arewealive.core.failover.hook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.UrlHost;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.Takeover;
import io.arewealive.part.PartSettings;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;

/**
 * Reports the leader to a web server, as JSON by POST: {@code leadership}, {@code node}, {@code leads}, {@code token}, {@code since},
 * {@code before} and {@code why}. A request without a successful response is repeated, so a receiver may get the same message twice.
 */
public final class WebhookDriver implements Driver {

    private static final int TIMEOUT_MILLIS = 4_000;

    private final URI url;

    private WebhookDriver(URI url) {
        this.url = url;
    }

    /** Creates drivers of the kind {@code webhook}. */
    public static final class Provider implements DriverProvider {
        @Override
        public String kind() {
            return "webhook";
        }

        @Override
        public Driver create(PartSettings settings) {
            URI url = URI.create(settings.require("url"));
            if (!url.getScheme().matches("https?")) {
                throw new IllegalArgumentException("its url must begin with http:// or https://");
            }
            return new WebhookDriver(url);
        }
    }

    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public void start(Takeover takeover) throws IOException {
        send(takeover, true);
    }

    @Override
    public void stop(Takeover takeover) throws IOException {
        if (takeover.token() > 0) { // nothing to report if this node never was the leader
            send(takeover, false);
        }
    }

    private void send(Takeover takeover, boolean leads) throws IOException {
        JsonArrayBuilder why = Json.createArrayBuilder();
        takeover.reasons().forEach(why::add);
        JsonObjectBuilder body = Json.createObjectBuilder()
                .add("text", text(takeover, leads)) // shown by Mattermost and Slack, which reject a body without it
                .add("leadership", takeover.leadership())
                .add("node", takeover.node())
                .add("leads", leads)
                .add("token", takeover.token())
                .add("since", takeover.since().toString());
        takeover.before().ifPresentOrElse(before -> body.add("before", before), () -> body.addNull("before"));
        post(body.add("why", why).build().toString());
    }

    private static String text(Takeover takeover, boolean leads) {
        return leads
                ? takeover.node() + " is now the leader of " + takeover.leadership()
                        + takeover.before()
                                .map(before -> " (before: " + before + ")")
                                .orElse("")
                : takeover.node() + " is no longer the leader of " + takeover.leadership();
    }

    private void post(String body) throws IOException {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Connection", "close"); // otherwise a thread waits for the next request
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        try {
            try (var out = connection.getOutputStream()) {
                out.write(body.getBytes(UTF_8));
            }
            int status = connection.getResponseCode();
            if (status / 100 != 2) {
                throw new IOException(UrlHost.of(url).map(UrlHost::name).orElse("the server") + " answered " + status);
            }
        } finally {
            connection.disconnect();
        }
    }
}
