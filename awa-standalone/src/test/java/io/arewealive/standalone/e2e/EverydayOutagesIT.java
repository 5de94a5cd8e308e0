package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.arewealive.testkit.WebhookServer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A webhook, a mailbox, a trap receiver and a heartbeat watch three servers. Each outage must be one alert and one recovery for all of them. */
@Tag("netns")
class EverydayOutagesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String NO_QUORUM = "\"no-quorum\"";
    private static final String RAISED_TRAP = "14:3";
    private static final String CLEARED_TRAP = "15:1";

    private final List<LaunchedServer> servers = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private Namespaces network;
    private WebhookServer chat;
    private WebhookServer heartbeat;
    private TrapDaemon traps;
    private GreenMail smtp;
    private int ignoredQuorumTraps;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @BeforeEach
    void open() throws IOException {
        network = new Namespaces(3);
        String host = network.connectTest();
        chat = new WebhookServer(InetAddress.getAllByName(host)[0]);
        heartbeat = new WebhookServer(InetAddress.getAllByName(host)[0]);
        traps = new TrapDaemon(home, host);
        smtp = new GreenMail(new ServerSetup(0, host, ServerSetup.PROTOCOL_SMTP));
        smtp.start();
        Files.createFile(home.resolve("web-is-up"));
        for (int number = 1; number <= 3; number++) {
            var server = new LaunchedServer(home, "db-" + number);
            servers.add(server);
            try (Stream<Path> defaults = Files.list(server.directory())) {
                for (Path file : defaults.toList()) {
                    Files.delete(file);
                }
            }
            Path file = Files.writeString(server.directory().resolve("awa.properties"), settings(number, host));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            start(number);
            awaitStatus(number + " of " + number + " online");
        }
        awaitStatus("Online +voter.*Online +voter");
    }

    private String settings(int number, String host) {
        return String.join(
                "\n",
                "awa.node.name=db-" + number,
                "awa.node.port=7800",
                "awa.node.host=" + Namespaces.address(number),
                "awa.bind=" + Namespaces.address(number),
                number == 1 ? "awa.first=true" : "awa.join=" + Namespaces.address(1) + ":7800",
                "awa.security.insecure=true",
                "awa.store=none",
                "awa.receivers.chat.kind=webhook",
                "awa.receivers.chat.url=" + chat.url(),
                "awa.receivers.alive.kind=heartbeat",
                "awa.receivers.alive.url=" + heartbeat.url(),
                "awa.receivers.mail.kind=mail",
                "awa.receivers.mail.url=smtp://" + host + ":" + smtp.getSmtp().getPort(),
                "awa.receivers.mail.from=awa@example.com",
                "awa.receivers.mail.to=ops@example.com",
                traps.settings(),
                "awa.snmp.trap.nms.events=awa.alert",
                number == 3
                        ? "awa.services.web.probe=command\nawa.services.web.command=test -e " + home
                                + "/web-is-up || exit 2"
                        : "");
    }

    @AfterEach
    void close() {
        servers.forEach(LaunchedServer::close);
        smtp.stop();
        traps.close();
        heartbeat.close();
        chat.close();
        network.close();
    }

    @Test
    void eachOutageIsOneAlertAndOneRecovery() throws Exception {
        await().atMost(TIMEOUT).until(() -> !heartbeat.alerts().isEmpty());

        server(2).kill9();
        expect("raised node-offline db-2");
        start(2);
        expect("cleared node-offline db-2");

        server(1).signal("STOP");
        expect("raised node-offline db-1");
        server(1).signal("CONT");
        expect("cleared node-offline db-1");

        unplugAServer();

        rebootWithASlowService();

        server(2).stop();
        server(3).stop();
        expect("raised no-quorum cluster");
        server(1).stop();
        List.of(1, 2, 3).forEach(this::start);
        expect("cleared no-quorum cluster");
        expectSilence(10);

        // The survivors may record the first loss. For db-1, that would be the fifth change, which counts as flapping.
        List.of(3, 2, 1).forEach(number -> server(number).kill9());
        expectSilence(10);
        List.of(1, 2, 3).forEach(this::start);
        expect("raised cluster-outage cluster");
        expect("cleared cluster-outage cluster");
    }

    /** UDP has no connection to test, so the server's own alert can reach the trap receiver just before the server has rejoined. */
    private void unplugAServer() throws IOException {
        ignoredQuorumTraps = Integer.MAX_VALUE;
        network.unplug(1);
        expect("raised node-offline db-1");
        expectSilence(15);
        network.plug(1);
        expect("cleared node-offline db-1");
        expectSilence(40);
        List<String> late = traps.notifications(NO_QUORUM);
        assertTrue(late.isEmpty() || late.equals(List.of(RAISED_TRAP, CLEARED_TRAP)), late::toString);
        ignoredQuorumTraps = late.size();
    }

    private void rebootWithASlowService() throws Exception {
        server(3).stop();
        Files.delete(home.resolve("web-is-up"));
        expectSilence(10);
        start(3);
        expectSilence(30);
        Files.createFile(home.resolve("web-is-up"));
        expectSilence(12);
    }

    private LaunchedServer server(int number) {
        return servers.get(number - 1);
    }

    private void start(int number) {
        server(number).startBy(Namespaces.command(number, List.of("env", "-u", "AWA_BIND")), "--no-input");
    }

    private void awaitStatus(String pattern) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            LaunchedServer.Result status =
                    Launcher.run(server(1).directory(), Namespaces.command(1, Launcher.command("status")));
            assertTrue(status.out().matches("(?s).*" + pattern + ".*"), status::toString);
        });
    }

    /** Also waits for a moment, so that the next fault does not hit a node that has sent a message but not yet stored its position. */
    private void expect(String alert) throws IOException {
        expected.add(alert);
        await(alert).atMost(TIMEOUT).until(() -> counts().stream().allMatch(count -> count >= expected.size()));
        expectSilence(2);
    }

    private void expectSilence(int seconds) throws IOException {
        long endNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        await().atMost(TIMEOUT)
                .until(() -> System.nanoTime() - endNanos > 0 || Collections.max(counts()) > expected.size());
        assertEquals(expected, chat.alerts());
        assertEquals(
                expected.stream()
                        .map(each -> each.startsWith("raised") ? RAISED_TRAP : CLEARED_TRAP)
                        .sorted()
                        .toList(),
                countedTraps());
        assertEquals(expected.size(), smtp.getReceivedMessages().length);
    }

    private List<String> countedTraps() throws IOException {
        return Stream.concat(
                        traps.notifications(line -> !line.contains(NO_QUORUM)).stream(),
                        traps.notifications(NO_QUORUM).stream().skip(ignoredQuorumTraps))
                .sorted()
                .toList();
    }

    private List<Integer> counts() throws IOException {
        return List.of(
                chat.alerts().size(),
                smtp.getReceivedMessages().length,
                countedTraps().size());
    }
}
