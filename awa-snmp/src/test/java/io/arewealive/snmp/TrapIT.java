package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.config.ConfigException;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import io.arewealive.snmp.agent.EngineFile;
import io.arewealive.snmp.agent.Subnet;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.OID;

/** Receives notifications with snmptrapd of Net-SNMP. */
@SuppressWarnings("try") // agents only need to be open
class TrapIT {

    private static final String SNMPTRAPD = "/usr/sbin/snmptrapd";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ATTEMPTS = 3; // until the receiver is reported
    private static final int MAX_DATAGRAMS = 4; // datagrams per attempt
    private static final int MANY = 200;
    private static final int FAR_AHEAD = 0x1000_0000; // higher than any count that the clock yields in these centuries

    @TempDir
    private Path directory;

    private final int port = UdpPorts.free();
    private final ExampleNode awa = ExampleNode.threeNodes()
            .with("awa.snmp.port", Integer.toString(UdpPorts.free()))
            .withUser("monitor", "auth-secret", "priv-secret")
            .with("awa.snmp.trap.nms.target", "127.0.0.1:" + port);
    private final List<Process> receivers = new ArrayList<>();

    @BeforeEach
    void prepare() {
        assumeTrue(Files.isExecutable(Path.of(SNMPTRAPD)), "snmptrapd is not installed; .ci/run installs it");
        awa.directory = Optional.of(directory);
    }

    @AfterEach
    void end() {
        receivers.forEach(Process::destroyForcibly);
    }

    @ParameterizedTest
    @CsvSource({"v3, true, 0x8000", "v3, false, 0x8000", "v3, true, 0xFFFF", "v2c, true, 0x7FFF", "v2c, false, 0x7FFF"})
    void deliversEachTypeOnceWithItsContent(String version, boolean inform, String starts) throws Exception {
        awa.with("awa.snmp.trap.nms.version", version)
                .with("awa.snmp.trap.nms.inform", Boolean.toString(inform))
                .with("awa.snmp.trap.nms.community", "tell");
        setBoots(FAR_AHEAD + Integer.decode(starts) - 2); // users() counts as one start, and the agent as the next
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2");
            leaderElected("web-1");

            await("awaLeaderChanged");
            assertEquals(1, received("awaNodeStatusChanged"), this::log);
            assertTrue(
                    log().matches("(?s).*awaNodeStatusChanged.*awaClusterName.0 = STRING: demo.*awaEventNumber.1 ="
                            + " Counter64: 1 .*awaEventSeverity.1 = INTEGER:"
                            + " critical\\(3\\).*awaNodeName.\\d+ = STRING: web-2.*awaNodeStatus.\\d+ ="
                            + " INTEGER: offline\\(4\\).*awaNodeReason.\\d+ = STRING: process"
                            + " ended.*awaEventMessage.1 = STRING: web-2!.*"),
                    this::log);
        }
        assertEquals(List.of(), awaThreads());
    }

    @Test
    void repeatsInformUntilReceiverResponds() throws Exception {
        try (var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2");
            nodeLost("web-3");
            receive();

            await("STRING: web-3!");
            assertEquals(2, received("awaNodeStatusChanged"), this::log);
        }
    }

    @Test
    void omitsOldReasonWhenNodeIsOnline() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            awa.emit(
                    EventStream.CLUSTER,
                    EventType.NODE_STATUS,
                    Severity.INFO,
                    "web-2",
                    Map.of("from", "offline", "to", "online", "reason", "process ended"));

            await("STRING: web-2!");
            assertTrue(log().matches("(?s).*online\\(2\\)\\s+AWA-MIB::awaNodeReason.\\d+ = STRING: \\s.*"), this::log);
        }
    }

    @Test
    @Tag("C2")
    void reportsNewMasterButNoOtherLeadership() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            leadershipChanged(EventType.LEADERSHIP, "report", "web-3");
            leadershipChanged(EventType.MASTER, "master", "web-2");
            nodeLost("web-3");

            await("awaNodeStatusChanged");
            assertEquals(1, received("awaMasterChanged"), this::log);
            assertTrue(log().contains("awaClusterMaster.0 = STRING: web-2"), this::log);
            assertFalse(log().contains("report!"), this::log);
        }
    }

    @Test
    @Tag("R15")
    void reportsFailureAndMoveOfPackageButNotEachStep() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            packageChanged(Severity.INFO, Map.of("state", "failing", "node", "web-1"));
            packageChanged(Severity.WARNING, Map.of("state", "failed", "node", "web-1"));
            packageChanged(Severity.WARNING, Map.of("state", "halted", "node", "web-1", "fenced", "web-1"));
            packageChanged(Severity.INFO, Map.of("state", "starting", "node", "web-2"));
            packageChanged(Severity.INFO, Map.of("state", "running", "node", "web-2", "before", "web-1"));

            await("awaPackageMoved");
            assertEquals(1, received("awaPackageFailed"), this::log);
            assertEquals(1, received("awaPackageMoved"), this::log);
            assertEquals(1, received("awaNodeFenced"), this::log);
            assertTrue(
                    log().matches("(?s).*awaPackageState.\\d+ = INTEGER: failed\\(8\\)\\s+"
                            + "AWA-MIB::awaPackageNode.\\d+ = STRING: web-1\\s.*"),
                    this::log);
            assertTrue(log().matches("(?s).*awaPackageNode.\\d+ = STRING: web-2\\s.*"), this::log);
        }
    }

    @Test
    @Tag("H16")
    void reportsFailedServiceUnlessItsNodeIsOffline() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            serviceChanged(Map.of("state", "removed", "previous_code", "000000"));
            serviceChanged(Map.of(
                    "state", "stopped", "code", "ER0023", "previous_code", "000000", "cause", "web-2 is offline"));
            awa.emit(
                    EventStream.CLUSTER,
                    EventType.SERVICE,
                    Severity.INFO,
                    "shop",
                    Map.of("state", "running", "code", "000000"));
            serviceChanged(Map.of("state", "stopped", "code", "ER0023", "previous_code", "000000", "ip", "10.0.0.47"));

            await("awaServiceStatusChanged");
            assertEquals(1, received("awaServiceStatusChanged"), this::log);
            assertTrue(log().matches("(?s).*awaServiceCode.\\d+ = STRING: ER0023\\s.*"), this::log);
            assertTrue(log().matches("(?s).*awaServiceHost.\\d+ = STRING: 10.0.0.47\\s.*"), this::log);

            awa.emit(
                    EventStream.CLUSTER,
                    EventType.CHECK,
                    Severity.WARNING,
                    "disk/web-1",
                    Map.of("state", "degraded", "code", "ER0029", "previous_code", "000000"));
            awa.emit(
                    EventStream.CLUSTER,
                    EventType.CHECK,
                    Severity.INFO,
                    "disk/web-1",
                    Map.of("state", "running", "code", "000000", "previous_code", "ER0029"));
            await("awaCheckRecovered");
            assertEquals(1, received("awaCheckFailed"), this::log);
            assertTrue(log().matches("(?s).*awaCheckNode.\\d+ = STRING: web-1\\s.*"), this::log);
        }
    }

    private void serviceChanged(Map<String, String> details) {
        awa.emit(EventStream.CLUSTER, EventType.SERVICE, Severity.CRITICAL, "shop", details);
    }

    @Test
    void reportsFailureAndRecoveryOfJobButNoRetry() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            jobChanged(Severity.INFO, Map.of("job", "report", "state", "retrying"));
            jobChanged(Severity.WARNING, Map.of("job", "report", "state", "failed"));
            jobChanged(Severity.INFO, Map.of("job", "report", "state", "waiting", "over", "true"));
            await("awaJobRecovered");

            assertEquals(1, received("awaJobFailed"), this::log);
            assertTrue(
                    log().matches("(?s).*awaJobName.\\d+ = STRING: report\\s+\\S+ = INTEGER: failed\\(6\\).*"),
                    this::log);
        }
    }

    private void jobChanged(Severity severity, Map<String, String> details) {
        awa.emit(EventStream.CLUSTER, EventType.DEGRADED, severity, "schedule report", details);
    }

    private void packageChanged(Severity severity, Map<String, String> details) {
        awa.emit(EventStream.CLUSTER, EventType.PACKAGE, severity, "db", details);
    }

    @Test
    void appliesFilter() throws Exception {
        awa.with("awa.snmp.trap.nms.events", "awa.leader");
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2"); // excluded by the filter
            leaderElected("web-1");

            await("awaLeaderChanged");
            assertFalse(log().contains("awaNodeStatusChanged"), this::log);
            assertEquals(1, received("awaLeaderChanged"), this::log);
        }
    }

    @Test
    void reportsEachLossAndReturnOfQuorumOnce() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            for (int loss = 0; loss < 2; loss++) {
                awa.emit(EventStream.LOCAL, EventType.QUORUM, Severity.CRITICAL, "cluster", alert("no-quorum", true));
                awa.emit(EventStream.LOCAL, EventType.QUORUM, Severity.INFO, "cluster", alert("no-quorum", false));
            }
            leaderElected("web-1");

            await("awaLeaderChanged");
            assertEquals(2, received("awaQuorumLost"), this::log);
            assertEquals(2, received("awaQuorumRegained"), this::log);
            assertTrue(log().contains("awaEventNumber.0 = Counter64: 0"), this::log);
        }
    }

    @Test
    void reportsAnyOtherAlertAndItsEndWithIdCodeAndRemedy() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            awa.emit(
                    EventStream.CLUSTER,
                    EventType.DEGRADED,
                    Severity.CRITICAL,
                    "web-2",
                    alert("several-masters", true));
            awa.emit(EventStream.CLUSTER, EventType.DEGRADED, Severity.INFO, "web-2", alert("several-masters", false));

            await("awaAlertCleared");
            assertEquals(1, received("awaAlertRaised"), this::log);
            assertTrue(
                    log().matches(
                                    "(?s).*critical\\(3\\).*awaEventAlert.1 = STRING: id-7\\s.*awaEventAlertCode.1 = STRING: several-masters"
                                            + ".*awaEventSubject.1 = STRING: it\\s.*awaEventRemedy.1 = STRING: mend it.*"),
                    this::log);
        }
    }

    private static Map<String, String> alert(String code, boolean isRaised) {
        Optional<String> end = isRaised ? Optional.empty() : Optional.of("ended");
        return new AlertDetails("id-7", code, Severity.CRITICAL, "it", "mend it", end, Optional.empty()).with(Map.of());
    }

    @Test
    void retriesSlowlyWhileReceiverDoesNotKnowUser() throws Exception {
        try (var relay = new Relay(port);
                var lines = new LogLines()) {
            awa.with("awa.snmp.trap.nms.target", "127.0.0.1:" + relay.port());
            Process otherReceiver = receive(port, "stranger", "authUser log monitor priv");
            try (var agent = new SnmpExtension().open(awa)) {
                nodeLost("web-2");
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> relay.sent() > MANY
                                || !lines.with("nms", "it does not know the user monitor")
                                        .isEmpty());
                assertTrue(
                        relay.sent() <= ATTEMPTS * MAX_DATAGRAMS, () -> relay.sent() + " datagrams in three attempts");

                otherReceiver.destroyForcibly().waitFor();
                receive();
                await("STRING: web-2!");
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> lines.with("INFO", "nms", "can be notified again")
                                        .size()
                                == 1);
                assertEquals(1, lines.with("WARN", "receiver nms").size());
                assertEquals(1, received("awaNodeStatusChanged"), this::log);
            }
        }
    }

    @Test
    void invalidReportsCauseNoFlood() throws Exception {
        List<OID> reports = List.of(
                SnmpConstants.usmStatsUnknownUserNames,
                SnmpConstants.usmStatsUnknownEngineIDs,
                SnmpConstants.usmStatsNotInTimeWindows,
                SnmpConstants.usmStatsWrongDigests,
                SnmpConstants.usmStatsDecryptionErrors,
                SnmpConstants.usmStatsUnsupportedSecLevels,
                SnmpConstants.sysUpTime);
        List<FaultyReceiver> liars = new ArrayList<>();
        try (var lines = new LogLines()) {
            for (OID report : reports) {
                var liar = new FaultyReceiver(report);
                awa.with("awa.snmp.trap.liar" + liars.size() + ".target", "127.0.0.1:" + liar.port());
                liars.add(liar);
            }
            try (var agent = new SnmpExtension().open(awa)) {
                nodeLost("web-2");
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> liars.stream().anyMatch(liar -> liar.received() > MANY)
                                || lines.with("WARN", "receiver liar").size() == liars.size());
                List<Integer> counts =
                        liars.stream().map(FaultyReceiver::received).toList();
                assertTrue(
                        counts.stream().allMatch(count -> count <= ATTEMPTS * MAX_DATAGRAMS),
                        () -> counts + " datagrams in three attempts");
                assertTrue(Collections.min(counts) >= ATTEMPTS, counts::toString);
            }
        } finally {
            liars.forEach(FaultyReceiver::close);
        }
    }

    @Test
    @Tag("long")
    void reportsEachUnreachableReceiverOnceWithCause() throws Exception {
        Map<String, List<String>> causes = Map.of(
                "nms", List.of("no answer", "check that it runs"),
                "lost", List.of("its host cannot be resolved", "correct awa.snmp.trap.lost.target"),
                "auth", List.of("it has a different password or auth-protocol for the user monitor"),
                "priv",
                        List.of(
                                "it responds, but does not confirm",
                                "accepts the user monitor with the same priv-password"),
                "shut",
                        List.of(
                                "it responds, but does not confirm",
                                "accepts the user monitor with the same priv-password"),
                "plain", List.of("no answer", "that it accepts this community"));
        awa.with("awa.snmp.trap.lost.target", "nowhere.invalid:162");
        addRejectingReceiver(
                "auth", "createUser monitor SHA-256 another-word AES priv-secret\nauthUser log monitor priv");
        addRejectingReceiver(
                "priv", "createUser monitor SHA-256 auth-secret AES another-word\nauthUser log monitor priv");
        addRejectingReceiver("shut", "createUser monitor SHA-256 auth-secret AES priv-secret");
        addRejectingReceiver("plain", "authCommunity log another");
        awa.with("awa.snmp.trap.plain.version", "v2c").with("awa.snmp.trap.plain.community", "tell");
        try (var lines = new LogLines();
                var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2");
            nodeLost("web-3");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> lines.with("WARN", "snmp: receiver ").size() >= causes.size());
            receive();
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> !lines.with("INFO", "receiver nms at 127.0.0.1:" + port + " can be notified again")
                            .isEmpty());
            await("STRING: web-3!");

            assertEquals(causes.size(), lines.with("WARN", "snmp: receiver ").size());
            causes.forEach((name, texts) -> texts.forEach(text -> assertEquals(
                    1, lines.with("receiver " + name + " at ", text).size(), name)));
            assertEquals(1, lines.with("can be notified again").size());
        }
    }

    private void addRejectingReceiver(String name, String config) throws IOException {
        int at = UdpPorts.free();
        awa.with("awa.snmp.trap." + name + ".target", "127.0.0.1:" + at);
        receive(at, name, config);
    }

    @Test
    void notifiesReceiverWithNewEngineId() throws Exception {
        Process previous = receive();
        try (var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2");
            await("STRING: web-2!");
            previous.destroyForcibly().waitFor();
            receive(
                    port,
                    "traps",
                    "createUser monitor SHA-256 auth-secret AES priv-secret\nauthUser log monitor priv\n"
                            + "engineID another");
            nodeLost("web-3");

            await("STRING: web-3!");
        }
    }

    @Test
    void documentedReceiverHearsANodeThatReturnsWithAnEmptyDisk() throws Exception {
        String section = "Notifications: traps and informs";
        receive(port, "traps", SnmpPage.netSnmpConfig(section));
        List<String> engineIds = new ArrayList<>();
        for (String lost : List.of("web-2", "web-3")) {
            Path disk = Files.createTempDirectory(directory, "disk");
            ExampleNode node = SnmpPage.configure(ExampleNode.alone("after-" + lost), section)
                    .with("awa.snmp.port", Integer.toString(UdpPorts.free()))
                    .with("awa.snmp.trap.nms.target", "127.0.0.1:" + port)
                    .withUser("monitor", "look-at-me", "and-not-at-this");
            node.directory = Optional.of(disk);
            try (var agent = new SnmpExtension().open(node)) {
                Map<String, String> details = Map.of("from", "online", "to", "offline", "reason", "process ended");
                node.emit(EventStream.CLUSTER, EventType.NODE_STATUS, Severity.CRITICAL, lost, details);

                await("STRING: " + lost + "!");
            }
            Files.readAllLines(disk.resolve("snmp-engine")).stream()
                    .filter(line -> line.startsWith("engine-id="))
                    .forEach(engineIds::add);
        }

        assertNotEquals(engineIds.get(0), engineIds.get(1));
    }

    @ParameterizedTest
    @CsvSource({"v3, true", "v3, false", "v2c, true", "v2c, false"})
    void notifiesReceiverWithIpv6Address(String version, boolean inform) throws Exception {
        assumeTrue(hasIpv6(), "no IPv6 here");
        awa.with("awa.snmp.trap.nms.target", "[::1]:" + port)
                .with("awa.snmp.trap.nms.version", version)
                .with("awa.snmp.trap.nms.inform", Boolean.toString(inform))
                .with("awa.snmp.trap.nms.community", "tell");
        receive("udp6:[::1]:" + port, "traps", users());
        try (var agent = new SnmpExtension().open(awa)) {
            nodeLost("web-2");

            await("STRING: web-2!");
        }
    }

    @Test
    void reportsAllInvalidSettingsAtOnce() {
        awa.with("awa.snmp.trap.a.user", "nobody")
                .with("awa.snmp.trap.nms.user", "nobody")
                .with("awa.snmp.trap.nms.events", "awa.everything")
                .with("awa.snmp.v2c.sources", "example.org")
                .with("awa.snmp.v2c.community", "x")
                .with("awa.snmp.users.half.auth-password", "long enough");

        var failure = assertThrows(ConfigException.class, () -> new SnmpExtension().open(awa));

        assertEquals(6, failure.problems().size(), failure.getMessage());
    }

    @Test
    void reportsWhatFailsFromTheStartAndTheRemovalOfAFailingCheck() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            Map<String, String> failure = Map.of("state", "stopped", "code", "ER0023");
            serviceChanged(failure);
            awa.emit(EventStream.CLUSTER, EventType.CHECK, Severity.WARNING, "disk/web-1", failure);
            awa.emit(
                    EventStream.CLUSTER,
                    EventType.CHECK,
                    Severity.INFO,
                    "disk/web-1",
                    Map.of("state", "removed", "previous_code", "ER0023"));

            await("awaCheckRecovered");
            assertEquals(1, received("awaCheckFailed"), this::log);
            assertEquals(1, received("awaServiceStatusChanged"), this::log);
        }
    }

    @Test
    void sendsPendingNotificationsWhenItIsClosed() throws Exception {
        receive();
        try (var agent = new SnmpExtension().open(awa)) {
            leaderElected("web-1");
            await("awaLeaderChanged");
            for (int host = 1; host <= 20; host++) {
                serviceChanged(Map.of(
                        "state", "stopped", "code", "ER0023", "previous_code", "000000", "ip", "127.0.1." + host));
            }
        }
        await("127.0.1.20");
        assertTrue(new SnmpExtension().staysOpenWhileStopping(), "it must also report what fails during the stop");
    }

    private void nodeLost(String node) {
        awa.emit(
                EventStream.CLUSTER,
                EventType.NODE_STATUS,
                Severity.CRITICAL,
                node,
                Map.of("from", "online", "to", "offline", "reason", "process ended"));
    }

    private void leadershipChanged(EventType type, String what, String node) {
        awa.emit(EventStream.CLUSTER, type, Severity.INFO, what, Map.of("leader", node, "before", "web-1"));
    }

    private void leaderElected(String node) {
        awa.emit(EventStream.CLUSTER, EventType.LEADER, Severity.INFO, node, Map.of("leader", node, "term", "4"));
    }

    private void setBoots(int times) throws IOException {
        Files.writeString(directory.resolve("snmp-engine"), "engine-id=800013700461\nboots=%d\n".formatted(times));
    }

    private Process receive() throws IOException {
        return receive(port, "traps", users());
    }

    private String users() {
        var engine = EngineFile.next(
                Optional.of(directory), awa.status().viewerId().toString().replace("-", ""), Instant.now());
        return """
            createUser monitor SHA-256 auth-secret AES priv-secret
            createUser -e 0x%s monitor SHA-256 auth-secret AES priv-secret
            authUser log monitor priv
            authCommunity log tell
            """.formatted(java.util.HexFormat.of().formatHex(engine.id().getValue()));
    }

    private Process receive(int at, String name, String config) throws IOException {
        return receive("127.0.0.1:" + at, name, config);
    }

    private Process receive(String at, String name, String config) throws IOException {
        String number = name + receivers.size();
        Path file = Files.writeString(directory.resolve(number + ".conf"), config + "\n");
        Path log = directory.resolve(name + ".log");
        Files.deleteIfExists(log);
        var builder = new ProcessBuilder(SNMPTRAPD, "-f", "-C", "-c", file.toString(), "-Lf", log.toString(), at)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(number + ".out").toFile());
        builder.environment().put("SNMP_PERSISTENT_DIR", directory + "/state-" + number);
        builder.environment().put("MIBDIRS", Tool.MIB.getParent().toString());
        builder.environment().put("MIBS", "AWA-MIB");
        Process process = builder.start();
        receivers.add(process);
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> Files.exists(log) && Files.readString(log).contains("NET-SNMP version"));
        return process;
    }

    private static boolean hasIpv6() {
        try (var socket = new DatagramSocket(0, Subnet.parse("::1").address())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private void await(String text) {
        Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertTrue(log().contains(text), this::log));
    }

    private int received(String notice) {
        return log().split("OID: AWA-MIB::" + notice, -1).length - 1;
    }

    private String log() {
        Path file = directory.resolve("traps.log");
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static List<String> awaThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-"))
                .toList();
    }
}
