package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
import static io.arewealive.core.node.ApplicationFixture.instance;
import static io.arewealive.core.node.ApplicationFixture.write;
import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.config.ConfigException;
import io.arewealive.event.Event;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import io.arewealive.testkit.WebhookServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Receivers of alerts in the instances of an application with a database. */
@EnabledOnOs(OS.LINUX)
class ApplicationAlertsIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @AutoClose
    private final ApplicationFixture application = new ApplicationFixture(DATABASE.server());

    @AutoClose
    private final WebhookServer chat = new WebhookServer();

    @BeforeEach
    void dropTable() throws SQLException {
        application.execute("DROP TABLE IF EXISTS awa_discovery");
    }

    private AwaBuilder withReceiver(String name) {
        return instance(name)
                .database(application.pool(2))
                .set("awa.receivers.ops.kind", "webhook")
                .set("awa.receivers.ops.url", chat.url());
    }

    private void awaitAlerts(String... expected) {
        awaiting().until(() -> chat.alerts().size() >= expected.length);
        assertEquals(List.of(expected), chat.alerts());
    }

    @Test
    void failingJobIsOneAlertUntilItIsPausedEvenIfTheReceiverFailsAndAnotherOneHangs() throws Exception {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            chat.setFailing(true);
            Awa awa = application.start(withReceiver("a")
                    .set("awa.notify.hold", "1s")
                    .set("awa.receivers.hangs.kind", "webhook")
                    .set("awa.receivers.hangs.url", "http://127.0.0.1:" + silent.getLocalPort()));
            awa.failover().schedule("report", Schedule.every(Duration.ofSeconds(1)), due -> {
                throw new IllegalStateException("no paper");
            });

            Problem problem = awaitProblem(awa, ProblemCode.RECEIVER_FAILED);
            assertEquals("alerts cannot be delivered: 127.0.0.1 answered 503", problem.message());
            chat.setFailing(false);
            awaitAlerts("raised job-failed schedule report");
            awa.jobs().pause("report").orElseThrow();

            awaitAlerts("raised job-failed schedule report", "cleared job-failed schedule report");
            assertTrue(chat.field(0, "message").contains("no paper"), chat.field(0, "message"));
            assertEquals(chat.field(0, "id"), chat.field(1, "id"));
            assertEquals("paused", chat.field(1, "reason"));
            awa.close();
            awaiting().until(() -> !hasThread("awa-alerts-a") && !hasThread("awa-receiver-a"));
        }
    }

    private static boolean hasThread(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith(prefix));
    }

    @Test
    @Tag("long")
    void onlyInstanceReportsThatItsDatabaseIsDown() throws Exception {
        Awa awa = application.start(withReceiver("a"));
        awaiting()
                .ignoreExceptions()
                .until(() -> awa.keyValue().getText("awa/alerts/receivers/ops").isPresent());

        DATABASE.server().kill();
        try {
            awaitAlerts("raised no-quorum cluster");
        } finally {
            DATABASE.server().startServer();
        }

        awaitAlerts("raised no-quorum cluster", "cleared no-quorum cluster");
        assertTrue(chat.field(0, "message").contains("awa_discovery"), chat.field(0, "message"));
    }

    @Test
    @Tag("long")
    void problemOfAnInstanceWithoutReceiverIsDeliveredByAnotherOneAfterAQuietDeployment() throws Exception {
        Awa previous = application.start(withReceiver("a"));
        write(previous, "a");
        write(application.start(withReceiver("b")), "b");
        previous.close();
        Awa asked = application.start(withReceiver("c"));
        write(asked, "c");
        HikariDataSource pool = application.pool(1);
        Awa other = application.start(instance("d").database(pool).set("awa.datasource.own-connection", "false"));
        write(other, "d");

        application.exhaust(pool);

        awaitAlerts("raised pool-exhausted discovery");
        assertTrue(chat.field(0, "message").startsWith("on d: "), chat.field(0, "message"));
        assertEquals(
                chat.field(0, "message"),
                awaitProblem(asked, ProblemCode.POOL_EXHAUSTED).message());
        other.close();
        awaitAlerts("raised pool-exhausted discovery", "cleared pool-exhausted discovery");
    }

    @Test
    void clusterWithoutReceiverPublishesTheAlertOfAJobAndItsEndAndKeepsNoRecordOfIt() {
        Awa awa = application.start(instance("quiet").database(application.pool(2)));
        List<Event> alerts = new CopyOnWriteArrayList<>();
        awa.addListener(event -> AlertDetails.of(event).ifPresent(any -> alerts.add(event)));
        awa.failover().schedule("report", Schedule.every(Duration.ofSeconds(1)), due -> {
            throw new IllegalStateException("no paper");
        });

        awaiting().until(() -> !alerts.isEmpty());
        awa.jobs().pause("report").orElseThrow();
        awaiting().until(() -> alerts.size() > 1);

        assertEquals(
                List.of("warning failed", "info paused"),
                alerts.stream()
                        .map(each ->
                                each.severity().word() + " " + each.details().get("state"))
                        .toList());
        assertEquals(
                alerts.get(0).details().get("alert"), alerts.get(1).details().get("alert"));
        assertFalse(awa.keyValue()
                .getText("awa/alerts/log/" + alerts.get(0).details().get("alert"))
                .isPresent());
        assertTrue(awa.command("{\"level\":\"receivers\",\"command\":{\"action\":\"test\",\"group\":\"ops\"}}")
                .contains("quiet has no receiver"));
    }

    @Test
    void incompleteReceiverIsRefused() {
        AwaBuilder builder = instance("a").first().set("awa.receivers.ops.kind", "webhook");

        assertEquals(
                "missing setting awa.receivers.ops.url",
                assertThrows(ConfigException.class, builder::start)
                        .problems()
                        .get(0)
                        .message());
    }
}
