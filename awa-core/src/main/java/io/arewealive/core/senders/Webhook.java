package io.arewealive.core.senders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.UrlHost;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;

/** A URL that accepts JSON by POST. */
public final class Webhook {
    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;

    private final URI url;

    private Webhook(URI url) {
        this.url = url;
    }

    /**
     * Reads the setting {@code url}.
     *
     * @throws IllegalArgumentException if it is missing or invalid
     */
    public static Webhook of(PartSettings settings) {
        URI url = URI.create(settings.require("url"));
        if (!url.getScheme().matches("https?")) {
            throw new IllegalArgumentException("its url must begin with http:// or https://");
        }
        return new Webhook(url);
    }

    /** Returns normally only if the server has accepted the request. */
    public void post(String json, Duration responseTimeout) throws IOException {
        var connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(Math.toIntExact(responseTimeout.toMillis()));
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Connection", "close"); // otherwise a thread waits for the next request
        connection.setInstanceFollowRedirects(false);
        connection.setDoOutput(true);
        try {
            try (var out = connection.getOutputStream()) {
                out.write(json.getBytes(UTF_8));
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
