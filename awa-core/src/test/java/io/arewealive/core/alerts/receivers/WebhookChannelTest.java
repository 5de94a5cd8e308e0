package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WebhookChannelTest {
    private static final Instant TIME = Instant.parse("2026-11-20T12:00:00Z");

    private static Alert alert(String message, Optional<Alert.End> end) {
        var problem = new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule report", message, "see its log");
        return new Alert("id-1", 1, new Report(problem, TIME), end);
    }

    private static JsonObject json(Notice notice) {
        return parse(WebhookBodies.awa(AlertMessage.of(notice, "shop")));
    }

    private static JsonObject parse(String json) {
        try (var reader = Json.createReader(new StringReader(json))) {
            return reader.readObject();
        }
    }

    @Test
    void alertHasTheDocumentedFields() {
        assertEquals(parse("""
                {"text": "AWA `shop`, warning: `job report: it failed` Remedy: `see its log`",
                 "state": "raised", "id": "id-1", "cluster": "shop", "code": "job-failed", "severity": "warning",
                 "subject": "schedule report", "message": "it failed", "remedy": "see its log", "since": "2026-11-20T12:00:00Z"}
                """), json(new Notice.Transition(alert("it failed", Optional.empty()))));
    }

    @Test
    void textOfUsersIsNoMarkup() {
        String message = "`\n# <!channel> @here [x](http://127.0.0.1/) \"";

        JsonObject body =
                json(new Notice.Transition(alert(message, Optional.of(new Alert.End(2, TIME, EndReason.ENDED)))));

        assertEquals(
                "AWA `shop`, resolved after 1s: `job report (was: ' # ‹!channel› @here [x](http://127.0.0.1/) \")`",
                body.getString("text"));
        assertEquals(message, body.getString("message"));
    }

    @Test
    void summaryIsClearedOnlyIfNoAlertIsOpen() {
        Alert open = alert("it failed", Optional.empty());
        List<Alert> ended = List.of(alert("it failed", Optional.of(new Alert.End(2, TIME, EndReason.ENDED))));

        JsonObject oneLeft = json(new Notice.Summary("id-s", TIME, ended, List.of(open), true));
        JsonObject noneLeft = json(new Notice.Summary("id-s", TIME, ended, List.of(), true));

        assertEquals("raised", oneLeft.getString("state"));
        assertEquals("cleared", noneLeft.getString("state"));
    }

    @Test
    void summaryListsOpenAlertsAndTransitions() {
        Alert open = alert("it failed", Optional.empty());
        Alert paused = alert("it failed", Optional.of(new Alert.End(2, TIME, EndReason.PAUSED)));

        JsonObject body = json(new Notice.Summary("id-s", TIME, List.of(paused, open), List.of(open), true));

        assertEquals(
                "AWA `shop`, warning: `alerts: 1 open; 1 raised and 1 cleared`\nwarning: `job report: it failed`"
                        + "\nnot resolved, but the job was paused after 1s: `job report: it failed`",
                body.getString("text"));
        assertEquals("raised", body.getString("state"));
        assertEquals("id-1", body.getJsonArray("open").getJsonObject(0).getString("id"));
        assertEquals("paused", body.getJsonArray("transitions").getJsonObject(0).getString("reason"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MUTED", "PAUSED"})
    void alertThatIsOnlySilencedDoesNotSoundRepaired(EndReason reason) {
        JsonObject body = json(new Notice.Transition(alert("it failed", Optional.of(new Alert.End(2, TIME, reason)))));

        assertTrue(body.getString("text").startsWith("AWA `shop`, not resolved"), body::toString);
        assertEquals("cleared", body.getString("state"));
    }
}
