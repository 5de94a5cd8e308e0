package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.RefusingSmtp;
import io.arewealive.testkit.Statuses;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which replies of a mail server skip a message, and which replies cause a retry. */
class RejectedMailIT {

    private static final String OPS = "ops@shop.test";

    @AutoClose
    private final RefusingSmtp smtp = new RefusingSmtp(OPS);

    RejectedMailIT() throws IOException {}

    private SendResult send(Notice notice) {
        var settings = new ReceiverSettings("ops", Map.of("url", smtp.url(), "from", OPS, "to", OPS, "timeout", "1m"));
        return new MailChannel(settings, OPS, InstantSource.system()).send(AlertMessage.of(notice, "shop"));
    }

    private static Alert alert(String text) {
        var problem = new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule report", text, "repair it");
        return new Alert("a", 1, new Report(problem, Statuses.NOON), Optional.empty());
    }

    private static Notice summaryOf(Alert alert) {
        return new Notice.Summary("s", Statuses.NOON, List.of(), List.of(alert), false);
    }

    @ParameterizedTest
    @CsvSource({
        "DATA, 554 5.7.1 looks like spam, REJECTED",
        "DATA, 552 5.3.4 too large, REJECTED",
        "DATA, 451 4.3.0 try again later, FAILED",
        "DATA, 530 5.7.0 authentication required, FAILED",
        "MAIL, 530 5.7.0 authentication required, FAILED",
        "MAIL, 550 5.7.1 sender not allowed, FAILED",
        "ops@shop.test, 554 5.7.1 relay access denied, FAILED"
    })
    void skipsAMessageOnlyIfItsContentIsRejected(String step, String reply, SendResult.Status status) {
        smtp.setReply(step, reply);

        SendResult result = send(new Notice.Transition(alert("failed")));

        assertEquals(status, result.status());
        assertTrue(result.failure().orElseThrow().contains(reply), result::toString);
    }

    @Test
    void rejectedSummaryIsRepeatedWithoutTexts() {
        smtp.block("lottery");

        assertEquals(SendResult.DELIVERED, send(summaryOf(alert("lottery"))));
        assertEquals(List.of(OPS), smtp.delivered());
        assertTrue(smtp.texts().get(1).contains("job report: job-failed"), smtp.texts()::toString);
    }

    @Test
    void acceptedSummaryKeepsItsTexts() {
        assertEquals(SendResult.DELIVERED, send(summaryOf(alert("disk full"))));
        assertEquals(1, smtp.texts().size());
        assertTrue(smtp.texts().get(0).contains("job report: disk full"), smtp.texts()::toString);
    }
}
