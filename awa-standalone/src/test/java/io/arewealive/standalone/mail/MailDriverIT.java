package io.arewealive.standalone.mail;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.arewealive.Awa;
import io.arewealive.core.settings.DriverSettings;
import io.arewealive.failover.Driver;
import io.arewealive.failover.Takeover;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.RefusingSmtp;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("C15")
class MailDriverIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Takeover TAKEOVER = new Takeover(
            "master",
            "db-2",
            42,
            Instant.parse("2026-11-20T12:00:00Z"),
            Optional.of("db-1"),
            List.of("db-1 held it: its process ended", "priority 0"));

    private final GreenMail smtp = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        smtp.start();
    }

    @AfterEach
    void stop() {
        smtp.stop();
    }

    @Test
    void sendsMailWhenNodeBecomesMaster() throws Exception {
        try (Awa awa = Awa.builder()
                .cluster("mails")
                .name("n1")
                .set("awa.node.port", Integer.toString(Ports.free()))
                .set("awa.data", "memory")
                .set("awa.master", "true")
                .set("awa.lease", "1m")
                .set("awa.hooks.people.kind", "mail")
                .set("awa.hooks.people.url", smtpUrl())
                .set("awa.hooks.people.from", "AWA <awa@example.com>")
                .set("awa.hooks.people.to", "ops@example.com, Änne <boss@example.com>")
                .first()
                .start()) {
            await().atMost(MINUTE).until(() -> smtp.getReceivedMessages().length == 2);
            assertTrue(awa.failover().leadership("master").isLeader());
        }

        MimeMessage[] received = smtp.getReceivedMessages();
        assertEquals(2, received.length, "one mail for each recipient, and none when the leadership ends");
        assertEquals("AWA: n1 leads master", received[0].getSubject());
    }

    @Test
    void describesTakeoverAndKeepsMessageIdWhenRepeated() throws Exception {
        Driver driver = driver(smtpUrl(), Map.of());

        driver.start(TAKEOVER);
        driver.stop(TAKEOVER);
        driver.start(TAKEOVER);

        MimeMessage[] received = smtp.getReceivedMessages();
        assertEquals(2, received.length);
        assertEquals("AWA: db-2 leads master, after db-1", received[0].getSubject());
        assertEquals(
                """
                db-2 leads master since 2026-11-20T12:00:00Z, with token 42.
                Previous leader: db-1
                Reasons: db-1 held it: its process ended; priority 0

                Run awa leadership show master for details.
                """.lines().toList(),
                received[0].getContent().toString().lines().toList());
        assertEquals("<awa.master.42.people@db-2>", received[0].getMessageID());
        assertEquals(received[0].getMessageID(), received[1].getMessageID());
        assertEquals(
                List.of("ops@example.com"),
                Arrays.stream(received[0].getAllRecipients())
                        .map(Object::toString)
                        .toList());
    }

    @Test
    void reportsRejectedRecipientAndDeliversToOthers() throws Exception {
        try (var server = new RefusingSmtp("ops@example.com")) {
            Driver driver = driver(server.url(), Map.of("to", "gone@example.com, ops@example.com"));

            for (int attempt = 0; attempt < 3; attempt++) { // as AWA repeats it after a failure
                String message = String.valueOf(assertThrows(MessagingException.class, () -> driver.start(TAKEOVER))
                        .getMessage());
                assertTrue(message.contains("gone@example.com: 550 5.1.1 no such mailbox here"), message);
            }

            assertEquals(List.of("ops@example.com"), server.delivered());
        }
    }

    @Test
    void sendsPasswordOnlyOverTls() throws Exception {
        smtp.setUser("awa@example.com", "awa", "secret-1");
        SSLContext tls = TlsFront.key(directory);
        int server = smtp.getSmtp().getPort();
        Map<String, String> user = Map.of(
                "user",
                "awa",
                "password",
                "secret-1",
                "trust",
                directory.resolve("server.pem").toString());

        var refused = assertThrows(
                MessagingException.class, () -> driver(smtpUrl(), user).start(TAKEOVER));
        assertTrue(String.valueOf(refused.getMessage()).contains("STARTTLS is required"), refused::toString);
        try (var front = TlsFront.startTls(tls, server)) {
            driver("smtp://localhost:" + front.port(), user).start(TAKEOVER);
        }
        try (var front = TlsFront.implicitTls(tls, server)) {
            driver("smtps://localhost:" + front.port(), user).start(TAKEOVER);
        }
        assertEquals(2, smtp.getReceivedMessages().length);
        try (var front = TlsFront.implicitTls(tls, server)) {
            Map<String, String> withoutTrust = new TreeMap<>(user);
            withoutTrust.remove("trust");
            assertThrows(
                    MessagingException.class,
                    () -> driver("smtps://localhost:" + front.port(), withoutTrust)
                            .start(TAKEOVER));
        }
    }

    @Test
    void rejectsInvalidSettingsBeforeSending() {
        assertEquals("the url must be smtps://HOST or smtp://HOST", errorFor("http://localhost", Map.of()));
        assertEquals("user and password must be set together", errorFor("smtp://localhost", Map.of("user", "awa")));
        assertTrue(
                errorFor("smtp://localhost", Map.of("to", "ops")).startsWith("\"ops\" is not a valid email address: "));
        assertTrue(errorFor("smtps://localhost", Map.of("trust", "/no/such"))
                .startsWith("/no/such cannot be read as certificates in PEM: "));
        assertArrayEquals(new MimeMessage[0], smtp.getReceivedMessages());
    }

    private static String errorFor(String url, Map<String, String> additional) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> driver(url, additional))
                .getMessage());
    }

    private String smtpUrl() {
        return "smtp://localhost:" + smtp.getSmtp().getPort();
    }

    private static Driver driver(String url, Map<String, String> additional) {
        Map<String, String> settings =
                new TreeMap<>(Map.of("kind", "mail", "url", url, "from", "awa@example.com", "to", "ops@example.com"));
        settings.putAll(additional);
        return new DriverSettings("people", settings).create();
    }
}
