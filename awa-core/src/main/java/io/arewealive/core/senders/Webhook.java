package io.arewealive.core.senders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Sends HTTP requests to one URL. Thread-safe. */
public final class Webhook {

    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;
    private static final int MAX_RESPONSE_BYTES = 4_096;
    private static final int MAX_SHOWN = 200;
    /**
     * The longest {@code Retry-After} delay that is honored. Resolved alerts are kept for delivery only for a limited
     * time, and this delay is shorter than that time.
     */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(10);

    private final WebhookAccess access;
    private final UnaryOperator<String> masking;

    /**
     * Creates a webhook.
     *
     * @param masking masks additional secrets in an error response
     */
    public Webhook(WebhookAccess access, UnaryOperator<String> masking) {
        this.access = access;
        this.masking = masking;
    }

    /**
     * Reads the setting {@code url}.
     *
     * @throws IllegalArgumentException if it is missing or invalid
     */
    public static Webhook of(PartSettings settings) {
        return new Webhook(new WebhookAccess(settings), text -> text);
    }

    /** Sends a POST request with a JSON body. Returns normally only if the server has accepted the request. */
    public void post(String json, Duration responseTimeout) throws IOException {
        HttpURLConnection connection = open(responseTimeout);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        try {
            try (var out = connection.getOutputStream()) {
                out.write(json.getBytes(UTF_8));
            }
            requireSuccess(connection);
        } finally {
            connection.disconnect();
        }
    }

    /** Sends a GET request. Returns normally only if the server has accepted the request. */
    public void get(Duration responseTimeout) throws IOException {
        HttpURLConnection connection = open(responseTimeout);
        try {
            connection.connect();
            requireSuccess(connection);
        } finally {
            connection.disconnect();
        }
    }

    /** Connects to the server without sending a request. */
    public void connect(Duration responseTimeout) throws IOException {
        HttpURLConnection connection = open(responseTimeout);
        try {
            connection.connect();
        } finally {
            connection.disconnect();
        }
    }

    private HttpURLConnection open(Duration responseTimeout) throws IOException {
        HttpURLConnection connection = access.open();
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(Math.toIntExact(responseTimeout.toMillis()));
        connection.setRequestProperty("Connection", "close"); // avoids the JDK's keep-alive thread
        connection.setRequestProperty("User-Agent", "AWA"); // some services block Java's default user agent
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        return connection;
    }

    private void requireSuccess(HttpURLConnection connection) throws WebhookException {
        int status;
        try {
            status = connection.getResponseCode();
        } catch (IOException e) {
            throw new WebhookException(e);
        }
        if (status / 100 != 2) {
            String body = startOfError(connection);
            throw new WebhookException(
                    access.host() + " answered " + status + (body.isEmpty() ? "" : ": " + body),
                    status,
                    retryAfter(connection));
        }
    }

    private String startOfError(HttpURLConnection connection) {
        try (InputStream in = connection.getErrorStream()) {
            String body = in == null ? "" : new String(in.readNBytes(MAX_RESPONSE_BYTES), UTF_8);
            String line = access.masked(masking.apply(body))
                    .replaceAll("[\\p{C}\\p{Z}]+", " ")
                    .strip();
            return line.codePointCount(0, line.length()) <= MAX_SHOWN
                    ? line
                    : line.substring(0, line.offsetByCodePoints(0, MAX_SHOWN)) + "…";
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns the delay from the {@code Retry-After} header, which contains either seconds or a date. A date is
     * interpreted relative to the server's clock.
     */
    private static Duration retryAfter(HttpURLConnection connection) {
        String value =
                Objects.toString(connection.getHeaderField("Retry-After"), "").strip();
        long millis = 0;
        if (value.matches("\\d+(\\.\\d+)?")) {
            millis = (long) (Double.parseDouble(value) * 1_000);
        } else if (connection.getDate() > 0) {
            millis = connection.getHeaderFieldDate("Retry-After", 0) - connection.getDate();
        }
        return Duration.ofMillis(Math.max(0, Math.min(millis, MAX_RETRY_AFTER.toMillis())));
    }
}
