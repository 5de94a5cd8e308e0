package io.arewealive.core.alerts.receivers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.senders.Mail;
import io.arewealive.core.senders.Mailer;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigFixture;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.RefusingSmtp;
import io.arewealive.testkit.Statuses;
import io.arewealive.testkit.WebhookServer;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a mail server and a web server receive, and which of their answers count as a delivery. */
class ChannelsIT {

    private static final SendResult DELIVERED = SendResult.DELIVERED;
    private static final String OPS = "ops@shop.test";
    private static final String NIGHT = "night@shop.test";

    @AutoClose
    private final RefusingSmtp smtp = new RefusingSmtp(OPS);

    ChannelsIT() throws IOException {}

    private static Alert alert(String id, Severity severity, String text, boolean isOpen) {
        return new Alert(
                id,
                1,
                new Report(new Problem(ProblemCode.NODE_OFFLINE, severity, "db-3", text, "start it"), Statuses.NOON),
                isOpen
                        ? Optional.empty()
                        : Optional.of(new Alert.End(2, Statuses.NOON.plusSeconds(171), EndReason.ENDED)));
    }

    private static AlertMessage message(String id, boolean isOpen) {
        return AlertMessage.of(alert(id, Severity.CRITICAL, "offline", isOpen), "shop");
    }

    private MailChannel mailTo(String recipients, Map<String, String> further) {
        var settings =
                new HashMap<>(Map.of("url", smtp.url(), "from", "awa@shop.test", "to", recipients, "timeout", "1m"));
        settings.putAll(further);
        return new MailChannel(new ReceiverSettings("ops", settings), OPS, InstantSource.fixed(Statuses.NOON));
    }

    private MimeMessage received(int index) throws MessagingException {
        return new MimeMessage(
                (Session) null, new ByteArrayInputStream(smtp.texts().get(index).getBytes(UTF_8)));
    }

    @Test
    void endOfAnAlertIsAReplyToItsBeginning() throws Exception {
        MailChannel mail = mailTo(OPS, Map.of());
        assertEquals(DELIVERED, mail.send(message("a", true)));
        assertEquals(DELIVERED, mail.send(message("a", false)));

        assertEquals("AWA shop, critical: db-3: offline", received(0).getSubject());
        assertEquals(
                List.of(
                        "critical: db-3: offline",
                        "",
                        "Remedy:   start it",
                        "Cluster:  shop",
                        "Code:     node-offline",
                        "Severity: critical",
                        "Since:    2026-11-20T12:00:00Z",
                        "Id:       a"),
                received(0).getContent().toString().lines().toList());
        assertEquals("<awa.a.raised.ops@shop>", received(0).getMessageID());
        assertEquals("auto-generated", received(0).getHeader("Auto-Submitted", ""));
        assertEquals("awa@shop.test", received(0).getHeader("From", ""));
        assertEquals(OPS, received(0).getHeader("To", ""));
        assertNull(received(0).getHeader("In-Reply-To"));
        assertEquals("<awa.a.cleared.ops@shop>", received(1).getMessageID());
        assertEquals(received(0).getMessageID(), received(1).getHeader("In-Reply-To", ""));
        assertFalse(received(1).getContent().toString().matches("(?s).*(Remedy|critical).*"));
        assertEquals(
                "AWA shop, resolved after 2m 46s: db-3 (was: offline)",
                received(1).getSubject());
    }

    @Test
    void subjectIsOneShortLineOfPlainText() throws Exception {
        mailTo(OPS, Map.of())
                .send(AlertMessage.of(
                        alert("a", Severity.WARNING, "x\r\nBcc: =?UTF-8?Q?y?= " + "z".repeat(200), true), "shop"));
        assertEquals(
                "AWA shop, warning: db-3: x Bcc: = ?UTF-8?Q?y?= " + "z".repeat(113) + "…",
                received(0).getSubject());
    }

    @Test
    void summaryHasTheHighestSeverityAndListsTheTenWorstAlerts() throws Exception {
        List<Alert> open = IntStream.range(0, 12)
                .mapToObj(number -> alert("a", number == 11 ? Severity.CRITICAL : Severity.WARNING, "p" + number, true))
                .toList();
        MailChannel mail = mailTo(OPS, Map.of());
        mail.send(AlertMessage.of(new Notice.Summary("s", Statuses.NOON, List.of(), open, false), "shop"));
        mail.send(AlertMessage.of(
                new Notice.Summary(
                        "t",
                        Statuses.NOON,
                        List.of(open.get(0), open.get(1), alert("a", Severity.WARNING, "p0", false)),
                        List.of(),
                        true),
                "shop"));

        assertEquals(
                "AWA shop, critical: alerts: 12 open; this list replaces all earlier alerts",
                received(0).getSubject());
        assertEquals(10, listed(0).size());
        assertEquals("- critical: db-3: p11", listed(0).get(0));
        assertEquals(
                "AWA shop, no open alerts: alerts: 0 open; 2 raised and 1 cleared",
                received(1).getSubject());
        assertEquals(List.of("- resolved after 2m 46s: db-3 (was: p0)"), listed(1));
    }

    private List<String> listed(int index) throws Exception {
        return received(index)
                .getContent()
                .toString()
                .lines()
                .filter(line -> line.startsWith("- "))
                .toList();
    }

    private Mailer mailer() {
        return new ReceiverSettings(
                        "ops", Map.of("url", smtp.url(), "from", OPS, "to", OPS + "," + NIGHT, "timeout", "1m"))
                .mailer(InstantSource.system());
    }

    private static Mail mail(String id) {
        return new Mail("<" + id + "@shop>", Optional.empty(), Statuses.NOON, "subject", "text");
    }

    @ParameterizedTest
    @CsvSource({"250, 250, true, 0", "250, 451, false, 0", "450, 250, false, 0", "550, 250, false, 10"})
    void mailCountsOnlyIfTheServerHasAcceptedItForThisRecipient(
            int recipient, int data, boolean isDelivered, int pause) {
        smtp.setReply(OPS, recipient + " recipient");
        smtp.setReply("DATA", data + " message");

        SendResult result = mailTo(OPS + "," + NIGHT, Map.of()).send(message("a", true));

        assertEquals(isDelivered, result.isDelivered());
        assertEquals(Duration.ofMinutes(pause), result.retryAfter());
    }

    @Test
    void deferredMessageIsRepeatedAlthoughOneAddressIsUnknown() throws Exception {
        Mailer mailer = mailer();
        smtp.setReply("DATA", "451 later");
        assertThrows(MessagingException.class, () -> mailer.send(mail("a")));
        smtp.setReply("DATA", "250 taken");

        mailer.send(mail("a"));

        assertEquals(List.of(OPS), smtp.delivered());
    }

    @Test
    void requiredStartTlsNeedsNoLogin() {
        SendResult result = mailTo(OPS, Map.of("starttls", "true")).send(message("a", true));

        assertTrue(result.failure().orElseThrow().contains("STARTTLS"), result::toString);
        assertEquals(List.of(), smtp.texts());
    }

    @ParameterizedTest
    @CsvSource({"250, a, false", "250, b, true", "550, a, true"})
    void onlyARepetitionOmitsThoseWhoHaveTheMail(int first, String nextId, boolean isForBoth) throws Exception {
        Mailer mailer = mailer();
        smtp.setReply(OPS, first + " first");
        smtp.setReply(NIGHT, "450 later");
        mailer.send(mail("a"));
        smtp.delivered().clear();
        smtp.setReply(OPS, "250 ok");
        smtp.setReply(NIGHT, "250 ok");

        assertEquals(Optional.empty(), mailer.send(mail(nextId)));
        assertEquals(List.of(isForBoth ? OPS + NIGHT : NIGHT), smtp.delivered());
    }

    @Test
    void passwordIsNotSentWithoutTls() {
        SendResult result =
                mailTo(OPS, Map.of("user", "awa", "password", "secret")).send(message("a", true));
        assertFalse(result.isDelivered());
        assertTrue(result.failure().orElseThrow().contains("STARTTLS"), result::toString);
    }

    @ParameterizedTest
    @CsvSource({"200, true", "204, true", "302, false", "404, false", "429, false", "503, false"})
    void webhookMustAnswerWithSuccess(int status, boolean isDelivered) {
        try (var server = new WebhookServer()) {
            server.answerWith(status);
            var channel = HttpReceiver.channel(Map.of("url", server.url()));
            assertEquals(
                    isDelivered ? DELIVERED : SendResult.failed("127.0.0.1 answered " + status),
                    channel.send(message("a", true)));
        }
    }

    @Test
    void slowWebhookCountsAsDelivered() {
        try (var server = new WebhookServer()) {
            server.setLatency(Duration.ofMillis(4500));
            var channel = HttpReceiver.channel(Map.of("url", server.url()));
            assertEquals(DELIVERED, channel.send(message("a", true)));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', WARNING", "warning, WARNING", "critical, CRITICAL", "Critical, CRITICAL"})
    void configuredReceiverHasItsSeverityAndHidesSecretsInFailures(
            String severity, Severity minimum, @TempDir Path directory) throws Exception {
        smtp.setReply(OPS, "450 relay " + smtp.url() + " is busy");
        AwaConfig config = new ConfigFixture(directory)
                .file(
                        "awa.properties",
                        "awa.first=true",
                        "awa.receivers.ops.kind=Mail",
                        "awa.receivers.ops.url=" + smtp.url(),
                        "awa.receivers.ops.from=awa@shop.test",
                        "awa.receivers.ops.to=" + OPS + "," + NIGHT,
                        "awa.receivers.ops.timeout=1m",
                        severity.isEmpty() ? "" : "awa.receivers.ops.severity=" + severity)
                .load();
        try (var threads = new Threads("n1", System::nanoTime)) {
            var receiver = new ConfiguredReceiver(
                    threads, config, ReceiverSettings.of(config).get(0), InstantSource.system());
            var sent = new CompletableFuture<SendResult>();
            receiver.destinations()
                    .get(0)
                    .send(new Notice.Transition(alert("a", minimum, "offline", true)), sent::complete);
            SendResult result = sent.get(1, TimeUnit.MINUTES);
            assertEquals(minimum, receiver.destinations().get(0).minimum());
            assertFalse(result.isDelivered());
            assertFalse(result.failure().orElseThrow().contains(smtp.url()), result::toString);

            smtp.setReply(NIGHT, "250 ok");
            var other = new CompletableFuture<SendResult>();
            receiver.destinations()
                    .get(1)
                    .send(new Notice.Transition(alert("b", minimum, "offline", true)), other::complete);
            assertEquals(DELIVERED, other.get(1, TimeUnit.MINUTES));
            assertEquals(List.of(NIGHT), smtp.delivered());
            assertEquals(
                    2,
                    receiver.destinations().stream()
                            .map(AlertReceiver::id)
                            .distinct()
                            .count());
            smtp.setReply(OPS, "250 ok");
            assertEquals(Optional.empty(), receiver.test());
            receiver.close();
            var late = new CompletableFuture<SendResult>();
            receiver.destinations()
                    .get(0)
                    .send(new Notice.Transition(alert("a", minimum, "offline", true)), late::complete);
            assertFalse(late.get(1, TimeUnit.MINUTES).isDelivered());
        }
    }

    @Test
    void mailReceiverWithoutAnAddressCausesAWarning(@TempDir Path directory) throws Exception {
        AwaConfig config = new ConfigFixture(directory)
                .file(
                        "awa.properties",
                        "awa.first=true",
                        "awa.receivers.ops.kind=mail",
                        "awa.receivers.ops.url=" + smtp.url(),
                        "awa.receivers.ops.from=awa@shop.test",
                        "awa.receivers.ops.to=,")
                .load();

        assertTrue(config.warnings().toString().contains("it contains no address"), config.warnings()::toString);
        try (var threads = new Threads("n1", System::nanoTime)) {
            var receiver = new ConfiguredReceiver(
                    threads, config, ReceiverSettings.of(config).get(0), InstantSource.system());
            assertEquals(Optional.of("it has no recipient"), receiver.test());
            receiver.close();
        }
    }
}
