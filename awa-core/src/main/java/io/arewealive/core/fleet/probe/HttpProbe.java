package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.security.ClientTls;
import io.arewealive.core.security.InitException;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Requests a page, and checks its status, its content and how long the certificate remains valid. */
final class HttpProbe implements ObservingProbe {

    private static final int MAX_BYTES = 1 << 20;
    private static final int MIN_SUCCESS_STATUS = 200;
    private static final int MIN_ERROR_STATUS = 400;
    private static final int MIN_SERVER_ERROR_STATUS = 500;

    /** The HTTP status codes with which a healthy server refuses this client. */
    private static final Set<Integer> REFUSALS = Set.of(401, 407, 429);

    /** The HTTP status codes with which a healthy proxy reports that the server behind it has failed. */
    private static final Set<Integer> OF_GATEWAY = Set.of(502, 504);

    private static final Duration DEFAULT_MIN_VALIDITY = Duration.ofDays(14);

    private final URI url;
    private final List<Integer> statuses;
    private final Optional<String> expected;
    private final Duration minValidity;
    private final Optional<Path> trust;
    private final Optional<String> address;
    private final Optional<String> authorization;

    private HttpProbe(PartSettings settings) {
        url = settings.require("url", HttpProbe::url);
        statuses = settings.find("status").stream()
                .flatMap(list -> Arrays.stream(list.split(",", -1)))
                .map(each -> Integer.valueOf(each.strip()))
                .toList();
        expected = settings.find("expect");
        minValidity = settings.find("certificate").map(Units::duration).orElse(DEFAULT_MIN_VALIDITY);
        trust = settings.find("trust").map(Path::of);
        address = settings.find("address");
        authorization = settings.find("user")
                .map(user -> user + ":" + settings.find("password").orElse(""))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    private static URI url(String text) {
        try {
            var url = new URI(text);
            if (UrlHost.of(url).isPresent() && String.valueOf(url.getScheme()).matches("https?")) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Fall through to the exception below.
        }
        throw new IllegalArgumentException("\"" + text + "\" must be http://HOST/… or https://HOST/…");
    }

    /** Provides the {@code http} probe type. */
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
    public boolean examinesOwnHost() {
        return ServiceHosts.isLoopback(host());
    }

    private String host() {
        return address.orElseGet(() -> UrlHost.of(url).orElseThrow().name());
    }

    /**
     * Requests the URL. If the connection fails, tries the other addresses of the host name, as a normal client would.
     */
    @Override
    public Observation observe(Instant now, Duration timeout) throws IOException {
        SSLSocketFactory tls;
        try {
            tls = tls(now);
        } catch (InitException e) {
            return Observation.of(silent(), ProbeCalls.reason(e), Presence.UNKNOWN, JustifiedRepair.ACTION);
        }
        int millis = Math.toIntExact(timeout.toMillis());
        SocketException failure;
        try {
            return request(open(tls), now, millis);
        } catch (ConnectException | NoRouteToHostException e) {
            failure = e;
        }
        for (InetAddress further : furtherAddresses()) {
            try {
                return request(HttpRoute.open(url.toURL(), further, tls), now, millis);
            } catch (SocketException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    /**
     * Returns the socket factory for an HTTPS URL, or null for HTTP. The trust file is read on each call, because it
     * may have been renewed.
     */
    private @Nullable SSLSocketFactory tls(Instant now) {
        if (!"https".equals(url.getScheme())) {
            return null;
        }
        return trust.map(file ->
                        ClientTls.trustingSigned(file, InstantSource.fixed(now)).getSocketFactory())
                .orElseGet(HttpsURLConnection::getDefaultSSLSocketFactory);
    }

    private HttpURLConnection open(@Nullable SSLSocketFactory tls) throws IOException {
        if (address.isPresent()) {
            return HttpRoute.open(url.toURL(), InetAddress.getByName(address.get()), tls);
        }
        var connection = (HttpURLConnection) url.toURL().openConnection();
        if (tls != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls);
        }
        return connection;
    }

    private List<InetAddress> furtherAddresses() {
        ProxySelector proxies = ProxySelector.getDefault();
        if (address.isEmpty() && proxies != null && !proxies.select(url).equals(List.of(Proxy.NO_PROXY))) {
            return List.of(); // the failed connection was to the proxy, so do not try other addresses
        }
        try {
            return Stream.of(InetAddress.getAllByName(host())).skip(1).toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private Observation request(HttpURLConnection connection, Instant now, int millis) throws IOException {
        authorization.ifPresent(value -> connection.setRequestProperty("Authorization", value));
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setRequestProperty("Connection", "close"); // keep-alive would occupy a thread
        connection.setInstanceFollowRedirects(false);
        try {
            connection.connect();
            // Read the certificates first, because they are unavailable after a response without a body.
            Certificate[] certificates =
                    connection instanceof HttpsURLConnection https ? https.getServerCertificates() : new Certificate[0];
            int status = connection.getResponseCode();
            if (statuses.isEmpty()
                    ? status < MIN_SUCCESS_STATUS || status >= MIN_ERROR_STATUS
                    : !statuses.contains(status)) {
                return Observation.of(
                        StateCode.WRONG_ANSWER, "it answered " + status, Presence.ANSWERING, repairFor(status));
            }
            if (expected.isPresent() && !contains(connection, expected.get())) {
                return Observation.of(
                        StateCode.WRONG_ANSWER,
                        "the response does not contain \"" + expected.get() + "\"",
                        Presence.ANSWERING,
                        JustifiedRepair.RESTART);
            }
            return new CertificateExpiry(minValidity, trust).check(now, certificates);
        } finally {
            connection.disconnect();
        }
    }

    /**
     * Returns the repair that an unexpected HTTP status justifies. Only an error in the server itself suggests that a
     * restart will help.
     */
    private static JustifiedRepair repairFor(int status) {
        if (REFUSALS.contains(status)) {
            return JustifiedRepair.NONE;
        }
        return status >= MIN_SERVER_ERROR_STATUS && !OF_GATEWAY.contains(status)
                ? JustifiedRepair.RESTART
                : JustifiedRepair.ACTION;
    }

    /**
     * Returns true if the response body contains the text. Stops reading at the first match, because an event stream
     * never ends.
     */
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
                if (Thread.currentThread().isInterrupted()) { // the probe has timed out
                    throw new SocketTimeoutException(
                            "the response is still incomplete, and does not contain \"" + text + "\" yet");
                }
            }
            return false;
        }
    }
}
