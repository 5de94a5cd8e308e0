package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.receivers.HttpReceiver.Reply;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each format against a server that enforces the {@link ServiceRules}. */
class WebhookFormatsIT {

    /** More alerts than the text of a summary lists. */
    private static final int BURST_SIZE = 12;

    @AutoClose
    private final HttpReceiver server = new HttpReceiver();

    WebhookFormatsIT() throws IOException {}

    private ReceiverChannel channel(String format) {
        return HttpReceiver.channel(
                Map.of("url", "http://" + server.address(), "format", format, "routing-key", "k".repeat(32)));
    }

    private void actAs(String service) {
        server.replies = request -> {
            try {
                ServiceRules.check(service, request.body());
                return Reply.OK;
            } catch (AssertionError | RuntimeException e) {
                return new Reply(500, e.toString(), "");
            }
        };
    }

    private static Alert alert(String id, String text, boolean isOpen) {
        var report = new Report(
                new Problem(ProblemCode.JOB_FAILED, Severity.CRITICAL, "schedule a_b", text, text), Statuses.NOON);
        return new Alert(
                id,
                1,
                report,
                isOpen ? Optional.empty() : Optional.of(new Alert.End(2, Statuses.NOON, EndReason.MUTED)));
    }

    private static AlertMessage summary(List<Alert> transitions, List<Alert> open, boolean isComplete) {
        return AlertMessage.of(new Notice.Summary("s", Statuses.NOON, transitions, open, isComplete), "shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slack", "mattermost", "teams", "google-chat", "discord", "pagerduty"})
    void serviceAcceptsEveryKindOfMessage(String format) {
        actAs(format);
        ReceiverChannel channel = channel(format);
        String markup =
                "`\n# <!channel> <users/all> <at>x</at> @everyone [x](y) *a* &lt; {{{DATE(2017-02-14T06:08:39Z)}} \"\\";
        assertEquals(SendResult.DELIVERED, channel.send(AlertMessage.test("shop", "ops", "n1", Statuses.NOON)));
        for (String text : List.of("", markup, "😀".repeat(1_500), "満".repeat(3_000), "&".repeat(3_000))) {
            List<Alert> burst = IntStream.range(0, 12)
                    .mapToObj(number -> alert("b" + number, text, true))
                    .toList();

            assertEquals(SendResult.DELIVERED, channel.send(AlertMessage.of(alert("a", text, true), "c".repeat(64))));
            assertEquals(SendResult.DELIVERED, channel.send(AlertMessage.of(alert("a", text, false), "shop")));
            assertEquals(SendResult.DELIVERED, channel.send(summary(burst, burst, true)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"teams", "google-chat", "discord", "pagerduty"})
    void serviceRejectsTheDefaultFormat(String service) {
        actAs(service);

        assertFalse(channel("awa")
                .send(AlertMessage.of(alert("a", "failed", true), "shop"))
                .isDelivered());
    }

    @Test
    void summaryLeavesOutATextThatIsRejected() {
        server.replies = request -> request.body().contains("DROP TABLE") ? new Reply(400, "", "") : Reply.OK;

        assertEquals(
                SendResult.DELIVERED,
                channel("awa").send(summary(List.of(), List.of(alert("a", "DROP TABLE", true)), false)));
    }

    @Test
    void pagerDutyGetsEachAlertOfABurstOnceDespiteItsRateLimit() {
        ReceiverChannel channel = channel("pagerduty");
        Alert second = alert("b", "", true);
        AlertMessage burst =
                summary(List.of(alert("a", "", true), alert("a", "", false), second), List.of(second), true);
        server.replies = request -> server.requests.size() == 3 ? new Reply(429, "", "") : Reply.OK;

        assertFalse(channel.send(burst).isDelivered());
        assertEquals(SendResult.DELIVERED, channel.send(burst));

        assertEquals(List.of("trigger a", "resolve a", "trigger b", "trigger b"), pagerDutyEvents());
    }

    /** The node that resolves the alerts need not be the node that triggered them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pagerDutyResolvesEachAlertThatClearsInABurst(boolean isSameSender) {
        actAs("pagerduty");
        ReceiverChannel first = channel("pagerduty");
        first.send(summary(burst(true), burst(true), true));
        List<String> expected = new ArrayList<>(pagerDutyEvents());
        assertEquals(BURST_SIZE, expected.size());

        SendResult result = (isSameSender ? first : channel("pagerduty")).send(summary(burst(false), List.of(), true));

        assertEquals(SendResult.DELIVERED, result);
        burst(false).forEach(alert -> expected.add("resolve " + alert.id()));
        assertEquals(expected, pagerDutyEvents());
    }

    @Test
    void pagerDutyKeepsTheIncidentOfAnAlertThatOutlastsABurst() {
        ReceiverChannel channel = channel("pagerduty");
        Alert lasting = alert("b", "", true);
        channel.send(summary(List.of(alert("a", "", true), lasting), List.of(alert("a", "", true), lasting), true));

        channel.send(summary(List.of(alert("a", "", false)), List.of(lasting), true));

        assertEquals(List.of("trigger a", "trigger b", "resolve a"), pagerDutyEvents());
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa", "slack", "mattermost", "teams", "google-chat", "discord"})
    void burstIsOneMessageThatCountsAndNamesItsAlerts(String format) {
        ReceiverChannel channel = channel(format);

        channel.send(summary(burst(true), burst(true), true));
        channel.send(summary(burst(false), List.of(), true));

        List<String> bodies =
                server.requests.stream().map(request -> request.body()).toList();
        assertEquals(2, bodies.size());
        assertContains(bodies.get(0), "critical", "12 open; 12 raised and 0 cleared", "failure 9");
        assertContains(bodies.get(1), "no open alerts", "0 open; 0 raised and 12 cleared", "failure 9");
    }

    @Test
    void defaultFormatListsEveryAlertThatClearsInABurst() {
        channel("awa").send(summary(burst(false), List.of(), true));

        JsonObject body = ServiceRules.parse(server.requests.get(0).body());
        assertEquals(
                burst(false).stream().map(alert -> "cleared " + alert.id()).toList(),
                body.getJsonArray("transitions")
                        .getValuesAs((JsonObject each) -> each.getString("state") + " " + each.getString("id")));
        assertEquals(List.of(), body.getJsonArray("open"));
    }

    @Test
    void pagerDutyResolvesWhatIsMissingAfterAGap() {
        ReceiverChannel channel = channel("pagerduty");
        channel.send(AlertMessage.of(alert("a", "", true), "shop"));
        channel.send(AlertMessage.of(alert("b", "", true), "shop"));

        channel.send(summary(List.of(), List.of(alert("b", "", true), alert("c", "", true)), false));

        assertEquals(List.of("trigger a", "trigger b", "trigger c", "resolve a"), pagerDutyEvents());
    }

    private static List<Alert> burst(boolean isOpen) {
        return IntStream.range(0, BURST_SIZE)
                .mapToObj(number -> alert("b" + number, "failure " + number, isOpen))
                .toList();
    }

    private static void assertContains(String body, String... parts) {
        for (String part : parts) {
            assertTrue(body.contains(part), () -> part + " is missing in " + body);
        }
    }

    private List<String> pagerDutyEvents() {
        return server.requests.stream()
                .map(request -> ServiceRules.parse(request.body()))
                .map(body -> body.getString("event_action")
                        + body.getString("dedup_key").replace("awa/shop/", " "))
                .toList();
    }
}
