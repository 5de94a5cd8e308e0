package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.arewealive.testkit.WebhookServer;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers with a webhook, a mail receiver for critical alerts, and a receiver of traps that the second one lacks. */
class ReceiversIT {
    private final GreenMail smtp = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
    private final List<String> expected = new ArrayList<>();

    @AutoClose
    private final WebhookServer chat = new WebhookServer();

    @TempDir
    private Path home;

    @BeforeEach
    void start() {
        smtp.start();
    }

    @AfterEach
    void stop() {
        smtp.stop();
    }

    private LaunchedCluster cluster(TrapDaemon traps) {
        var number = new AtomicInteger();
        return LaunchedCluster.of(home, 3, server -> {
            try {
                Path file = Files.writeString(
                        server.withoutDatabase().directory().resolve("awa.properties"),
                        String.join(
                                "\n",
                                "awa.receivers.chat.kind=webhook",
                                "awa.receivers.chat.url=" + chat.url(),
                                "awa.receivers.night.kind=mail",
                                "awa.receivers.night.severity=critical",
                                "awa.receivers.night.url=smtp://127.0.0.1:"
                                        + smtp.getSmtp().getPort(),
                                "awa.receivers.night.from=awa@example.com",
                                "awa.receivers.night.to=ops@example.com",
                                number.incrementAndGet() == 2 ? "" : traps.settings()));
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void awaitAlert(String alert) {
        awaitAlert(alert, await(alert));
    }

    private void awaitAlert(String alert, ConditionFactory wait) {
        expected.add(alert);
        wait.atMost(LaunchedServer.LONGEST).until(() -> chat.alerts().size() >= expected.size());
        assertEquals(expected, chat.alerts());
    }

    /** The first server is the Raft leader, and the one that sends. */
    @Test
    void lossOfTheSendingServerIsOneAlarmAndOneRecovery() throws Exception {
        try (var traps = new TrapDaemon(home);
                LaunchedCluster cluster = cluster(traps)) {
            chat.setFailing(true);
            LaunchedServer.Result refused = cluster.server(2).runInOwnProcess("receivers", "test", "chat");
            assertEquals(1, refused.code(), refused::toString);
            assertTrue(
                    refused.err().contains("db-2 cannot deliver to chat: 127.0.0.1 answered 503"), refused::toString);
            assertFalse(refused.err().contains("secret"));
            chat.setFailing(false);
            assertEquals(
                    0,
                    cluster.server(2)
                            .runInOwnProcess("receivers", "test", "chat")
                            .code());
            awaitAlert("cleared test receiver chat");

            cluster.server(1).kill9();
            awaitAlert("raised node-offline db-1");
            cluster.restore();
            awaitAlert("cleared node-offline db-1");

            await().atMost(LaunchedServer.LONGEST).until(() -> smtp.getReceivedMessages().length >= 2);
            MimeMessage[] mails = smtp.getReceivedMessages();
            assertEquals(2, mails.length);
            assertTrue(mails[0].getSubject().startsWith("AWA awa, critical: db-1: offline"), mails[0].getSubject());
            assertTrue(mails[1].getSubject().matches("AWA awa, resolved after .*: db-1 .*"), mails[1].getSubject());
            assertEquals(mails[0].getMessageID(), mails[1].getHeader("In-Reply-To", ""));
            assertEquals(List.of("1:3"), traps.notifications("offline since"));
            assertEquals(List.of("1:1"), traps.notifications("db-1 is online again"));
            assertEquals(List.of(), traps.notifications("node-offline"));
        }
    }

    @Test
    @Tag("long")
    void restartsRaiseNothingAndTheLossOfTheQuorumIsOneAlarm() throws Exception {
        try (var traps = new TrapDaemon(home);
                LaunchedCluster cluster = cluster(traps)) {
            for (int number = 1; number <= 3; number++) {
                assertEquals(0, cluster.server(number).stop());
                cluster.restore();
            }

            cluster.server(1).signal("STOP");
            cluster.server(2).signal("STOP");
            try {
                awaitAlert("raised no-quorum cluster");
            } finally {
                cluster.server(1).signal("CONT");
                cluster.server(2).signal("CONT");
            }
            awaitAlert("cleared no-quorum cluster");

            cluster.server(3).kill9();
            // GreenMail throws on its own thread if the server was killed while it sent the last mail.
            awaitAlert("raised node-offline db-3", await("db-3 is reported").dontCatchUncaughtExceptions());
            assertEquals(0, cluster.server(1).awa("maintenance", "on", "db-3").code());
            awaitAlert("cleared node-offline db-3");
            assertEquals("muted", chat.field(3, "reason"));
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> !traps.notifications("node-offline").isEmpty());
            assertEquals(List.of("4:3", "5:1"), traps.notifications("no-quorum"));
            assertEquals(List.of("15:1"), traps.notifications("node-offline"));
        }
    }
}
