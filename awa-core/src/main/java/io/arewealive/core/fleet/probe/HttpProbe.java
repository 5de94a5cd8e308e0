package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.security.ClientTls;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** Requests a page, and checks its status, its content and how long the certificate remains valid. */
final class HttpProbe implements Probe {

    private static final int MAX_BYTES = 1 << 20;
    private static final int MIN_SUCCESS_STATUS = 200;
    private static final int MIN_ERROR_STATUS = 400;
    private static final Duration DEFAULT_MIN_VALIDITY = Duration.ofDays(14);

    private final URI url;
    private final List<Integer> statuses;
    private final Optional<String> expected;
    private final Duration minValidity;
    private final Optional<Path> trust;

    private HttpProbe(PartSettings settings) {
        url = settings.require("url", HttpProbe::url);
        statuses = settings.find("status").stream()
                .flatMap(list -> Arrays.stream(list.split(",", -1)))
                .map(each -> Integer.valueOf(each.strip()))
                .toList();
        expected = settings.find("expect");
        minValidity = settings.find("certificate").map(Units::duration).orElse(DEFAULT_MIN_VALIDITY);
        trust = settings.find("trust").map(Path::of);
    }

    private static URI url(String text) {
        try {
            var url = new URI(text);
            if (UrlHost.of(url).isPresent() && String.valueOf(url.getScheme()).matches("https?")) {
                return url;
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw new IllegalArgumentException("\"" + text + "\" must be http://HOST/… or https://HOST/…");
    }

    /** Creates these probes. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "http";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new HttpProbe(settings);
        }
    }

    @Override
    public Finding look(Instant now, Duration timeout) throws IOException {
        int millis = Math.toIntExact(timeout.toMillis());
        var connection = (HttpURLConnection) url.toURL().openConnection();
        if (trust.isPresent() && connection instanceof HttpsURLConnection https) {
            SSLContext context = ClientTls.trustingSigned(
                    trust.get(), InstantSource.fixed(now)); // read each time, because the file may have been renewed
            https.setSSLSocketFactory(context.getSocketFactory());
        }
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setRequestProperty("Connection", "close"); // keep-alive would occupy a thread
        connection.setInstanceFollowRedirects(false);
        try {
            connection.connect();
            Certificate[] certificates = connection instanceof HttpsURLConnection https
                    ? https.getServerCertificates() // no longer available after a response without a body
                    : new Certificate[0];
            int status = connection.getResponseCode();
            if (statuses.isEmpty()
                    ? status < MIN_SUCCESS_STATUS || status >= MIN_ERROR_STATUS
                    : !statuses.contains(status)) {
                return Finding.of(StateCode.WRONG_ANSWER, "it answered " + status);
            }
            if (expected.isPresent() && !contains(connection, expected.get())) {
                return Finding.of(StateCode.WRONG_ANSWER, "its answer has no \"" + expected.get() + "\"");
            }
            return new CertificateExpiry(minValidity, trust).check(now, certificates);
        } finally {
            connection.disconnect();
        }
    }

    /** Stops at the first match, because an event stream has no end. */
    private static boolean contains(HttpURLConnection connection, String text) throws IOException {
        var search = new ByteSearch(text.getBytes(UTF_8));
        byte[] some = new byte[ByteSearch.MIN_BLOCK_SIZE];
        try (InputStream in =
                connection.getErrorStream() == null ? connection.getInputStream() : connection.getErrorStream()) {
            for (int read = 0; read < MAX_BYTES; ) {
                int more = in.read(some, 0, Math.min(some.length, MAX_BYTES - read));
                if (more < 0) {
                    return false;
                }
                read += more;
                search.block().put(some, 0, more);
                if (search.isFound()) {
                    return true;
                }
                if (Thread.currentThread().isInterrupted()) { // the timeout of the probe
                    throw new SocketTimeoutException("the response does not end, and has no \"" + text + "\" yet");
                }
            }
            return false;
        }
    }
}
