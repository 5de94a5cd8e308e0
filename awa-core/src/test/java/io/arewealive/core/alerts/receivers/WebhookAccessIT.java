package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arewealive.core.alerts.receivers.HttpReceiver.Reply;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigFixture;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Keytool;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Statuses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins, certificates, proxies and error responses of webhooks. */
class WebhookAccessIT {

    private static final AlertMessage MESSAGE = AlertMessage.test("shop", "ops", "n1", Statuses.NOON);

    @AutoClose
    private final HttpReceiver server = new HttpReceiver();

    private final String url = "http://" + server.address() + "/hooks/path-secret?sig=query-secret";

    @TempDir
    private Path home;

    WebhookAccessIT() throws IOException {}

    private static SendResult send(Map<String, String> settings) {
        return HttpReceiver.channel(settings).send(MESSAGE);
    }

    @Test
    void logsInWithAPasswordOrAHeader() {
        send(Map.of("url", url, "user", "awa", "password", "a+b@c"));
        send(Map.of("url", url.replace("//", "//awa:a+b%40c@")));
        send(Map.of("url", url, "authorization", "Bearer token"));

        assertEquals(
                List.of("Basic YXdhOmErYkBj", "Basic YXdhOmErYkBj", "Bearer token"),
                server.requests.stream()
                        .map(each -> each.headers().getFirst("Authorization"))
                        .toList());
    }

    @Test
    void usesTheProxy() {
        String target = "http://127.0.0.1:" + Ports.free() + "/hook";

        assertEquals(SendResult.DELIVERED, send(Map.of("url", target, "proxy", "http://" + server.address())));
        assertEquals(target, server.requests.get(0).target());
    }

    @Test
    void trustsAPrivateCertificateOnlyIfItIsConfigured() throws Exception {
        char[] password = "changeit".toCharArray();
        Keytool.makeKey(home.resolve("key"), "changeit", "server", "chat", "-ext", "san=ip:127.0.0.1");
        var store = KeyStore.getInstance(home.resolve("key").toFile(), password);
        Path certificate =
                Files.write(home.resolve("ca"), store.getCertificate("server").getEncoded());
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer https = HttpsServer.create();
        https.setHttpsConfigurator(new HttpsConfigurator(tls));
        try (var secure = new HttpReceiver(https, 0)) {
            String address = "https://" + secure.address();

            assertEquals(SendResult.Status.FAILED, send(Map.of("url", address)).status());
            assertEquals(SendResult.DELIVERED, send(Map.of("url", address, "trust", certificate.toString())));
        }
    }

    @ParameterizedTest
    @CsvSource({"400, REJECTED", "413, REJECTED", "422, REJECTED", "401, FAILED", "404, FAILED", "500, FAILED"})
    void showsTheStartOfAnErrorWithoutSecrets(int status, SendResult.Status expected) {
        server.replies = request -> new Reply(
                status,
                request.target() + "\r\n" + request.headers().getFirst("Authorization") + " x".repeat(5_000),
                "");

        SendResult result = send(Map.of("url", url, "authorization", "Bearer header-secret"));

        String failure = result.failure().orElseThrow();
        assertEquals(expected, result.status());
        assertTrue(
                failure.contains(status + ": /hooks/******?sig=****** Bearer ****** x") && failure.length() < 250,
                failure);
    }

    @ParameterizedTest
    @CsvSource({
        "45, 45",
        "99999999999999999999, 600",
        "'Fri, 01 Jan 2100 00:00:00 GMT', 600",
        "'Thu, 01 Jan 2015 00:00:00 GMT', 0",
        "soon, 0"
    })
    void readsRetryAfter(String header, int seconds) {
        server.replies = request -> new Reply(429, "", header);

        assertEquals(Duration.ofSeconds(seconds), send(Map.of("url", url)).retryAfter());
    }

    @Test
    void lostQuorumWaitsOnceWhenTheReceiverBecomesReachableAgain() throws IOException {
        int port = Ports.free();
        var channel = new ReconnectDelay(HttpReceiver.channel(Map.of("url", "http://127.0.0.1:" + port)));
        var problem = new Problem(ProblemCode.NO_QUORUM, Severity.CRITICAL, "cluster", "no quorum", "");
        AlertMessage alert =
                AlertMessage.of(new Alert("a", 1, new Report(problem, Statuses.NOON), Optional.empty()), "shop");
        assertFalse(channel.send(alert).isDelivered());

        try (var back = new HttpReceiver(HttpServer.create(), port)) {
            assertEquals(Duration.ofSeconds(20), channel.send(alert).retryAfter());
            assertEquals(List.of(), back.requests);
            assertEquals(SendResult.DELIVERED, channel.send(alert));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "webhook, https://127.0.0.1, user=awa, must be set together",
        "webhook, https://127.0.0.1, trust=missing.pem, cannot be read",
        "webhook, http://127.0.0.1, trust=missing.pem, https://",
        "webhook, http://127.0.0.1, proxy=http://a:b@127.0.0.1:3128, without credentials",
        "webhook, http://127.0.0.1, routing-key=abcdef, not pagerduty",
        "webhook, http://127.0.0.1, starttls=true, does not use it",
        "heartbeat, http://127.0.0.1, severity=critical, does not use it",
        "mail, smtps://127.0.0.1, starttls=true, from the start",
        "mail, smtp://a:b@127.0.0.1, timeout=5s, set user and password",
        "mail, smtp://127.0.0.1, format=slack, does not use it"
    })
    void settingWithoutEffectIsAWarning(String kind, String address, String setting, String reason) throws Exception {
        String lines = "kind=" + kind + " url=" + address + " " + setting
                + (kind.equals("mail") ? " from=a@shop.test to=b@shop.test" : "");

        AwaConfig config = new ConfigFixture(home)
                .file("awa.properties", "awa.first=true", (" " + lines).replace(" ", "\nawa.receivers.ops."))
                .load();

        assertEquals(1, config.warnings().size(), config.warnings()::toString);
        assertTrue(config.warnings().toString().contains(reason), config.warnings()::toString);
    }
}
