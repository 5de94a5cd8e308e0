package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckStatus;
import io.arewealive.check.CheckTerms;
import io.arewealive.core.fleet.check.CheckDefinition;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.process.Hostile;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import io.arewealive.status.Section;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs checks on several nodes in this JVM. Their repair actions change files. */
@EnabledOnOs(OS.LINUX)
class ChecksIT {

    @TempDir
    Path directory;

    @Test
    @Tag("smoke")
    @Tag("G1")
    @Tag("G2")
    @Tag("G8")
    void eachNodeRepairsOnceAsItsSettingsAllow() throws Exception {
        Files.writeString(directory.resolve("resolv.conf"), "nameserver 10.0.0.1\n");
        try (var cluster = new TestCluster(directory, Transport.TCP).with("awa.exec.mode", "shell")) {
            cluster.start("a", 18_460, true, 0);
            awaiting().until(() -> cluster.node("a").awaitJoined(Duration.ofMillis(100)));
            cluster.with("awa.exec.mode", "none").start("b", 18_461, false, 18_460);
            cluster.awaitConverged("a", "b");
            awaiting().until(() -> cluster.node("a").requests().online().size() == 2);
            String checks = """
                    {"resolver": {"type": "file_contains", "path": "%1$s/resolv.conf", "check": "8.8.8.8",
                                  "action": "echo once >> %1$s/done; echo 8.8.8.8 >> %1$s/resolv.conf"},
                     "hosts": {"type": "file_exists", "path": "/etc/hosts", "action": "shutdown -r now"}}""".formatted(directory);

            List<CheckResult> results = run(cluster.node("b"), checks, CheckTerms.ALL);

            assertEquals(
                    List.of("a hosts OK", "a resolver REPAIRED", "b hosts OK", "b resolver FAILED"), lines(results));
            CheckResult repaired = results.get(1);
            assertEquals(0, repaired.exitCode().orElseThrow());
            assertTrue(results.get(3).action().orElseThrow().contains("awa.exec.mode is none"), results::toString);
            assertEquals(List.of("once"), Files.readAllLines(directory.resolve("done")));

            CheckTerms shortWait =
                    new CheckTerms(List.of("a"), true, Duration.ofSeconds(3), Duration.ZERO, Optional.empty());
            String slow = "{\"quick\":{\"type\":\"file_exists\",\"path\":\"/\"},"
                    + "\"slow\":{\"type\":\"command\",\"command\":\"sleep 9\"}}";
            assertEquals(List.of("a quick OK", "a slow UNKNOWN"), lines(run(cluster.node("b"), slow, shortWait)));
        }
    }

    @Test
    @Tag("G11")
    void rejectsInvalidChecksBeforeSending() throws IOException {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_463, "a")) {
            String invalid = """
                    {"one": {"type": "file_exist", "path": "/x"}, "two": {"type": "file_contains", "path": "/x"},
                     "three": {"type": "file_exists", "path": "/x", "chek": "y"}}""";

            String why = String.valueOf(assertThrows(
                            IllegalArgumentException.class,
                            () -> cluster.node("a").checks().begin(invalid, CheckTerms.ALL))
                    .getMessage());

            assertTrue(why.contains("check one: there is no type \"file_exist\""), why);
            assertTrue(why.contains("check two: missing setting check"), why);
            assertTrue(why.contains("check three: the type file_exists has no chek"), why);
        }
    }

    @Test
    @Tag("G3")
    @Tag("G4")
    @Tag("G13")
    void runsMissedChecksOnReturnAndReportsScheduledOnes() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "shell")
                .startAll(18_466, "a", "b", "c")) {
            cluster.node("c").close();
            awaiting().until(() -> cluster.node("a").requests().online().equals(List.of("a", "b")));
            String checks = """
                    {"mark": {"type": "file_exists", "path": "%1$s/mark-%2$s",
                              "action": "echo $AWA_NODE >> %1$s/done; false", "cooldown": "1s"}}""".formatted(directory, "x");
            Awa a = cluster.node("a");
            CheckRun run = a.checks().begin(checks, CheckTerms.ALL);
            awaiting().until(() -> a.checks().follow(run.id(), 0, Duration.ZERO).isComplete());

            cluster.start("c", 18_468, false, 18_466);

            awaiting().until(() -> Files.readAllLines(directory.resolve("done")).contains("c"));
            awaiting()
                    .until(() -> a.checks().follow(run.id(), 0, Duration.ZERO).results().stream()
                            .anyMatch(result -> result.node().equals("c") && result.state() == CheckState.FAILED));
            assertEquals(
                    List.of("a", "b", "c"),
                    Files.readAllLines(directory.resolve("done")).stream()
                            .sorted()
                            .toList());

            String answer = a.command(
                    "{level:'checks',command:{action:'schedule',interval:'1s',checks:{mark:{type:'file_exists',path:'"
                            + directory + "/scheduled'}}}}");
            assertTrue(answer.contains("\"000000\""), answer);
            assertEquals(
                    List.of("a", "b", "c"),
                    a.status().sections().of(Section.CHECKS).stream()
                            .map(CheckStatus::node)
                            .toList(),
                    "also before the first run");
            String unknownCause = a.command(
                    "{level:'checks',command:{action:'schedule',checks:{other:{type:'file_exists',path:'/',depends:'mrak'}}}}");
            assertTrue(unknownCause.contains("it depends on mrak, which does not exist"), unknownCause);
            awaiting()
                    .until(
                            () -> a.status().sections().of(Section.CHECKS),
                            checked -> checked.stream()
                                            .filter(each -> each.code() == StateCode.WRONG_ANSWER)
                                            .count()
                                    == 3);
            a.command("{level:'checks',command:{action:'ack',group:'mark'}}");
            awaiting()
                    .until(() -> failing(a).stream()
                            .allMatch(check -> check.cause().equals(Optional.of("acknowledged by operator"))));
            Files.createFile(directory.resolve("scheduled"));
            awaiting().until(() -> failing(a).isEmpty());

            a.command("{level:'checks',command:{action:'schedule',interval:'1h',checks:{rare:{type:'file_exists',path:'"
                    + directory + "/never',cooldown:'1ms',action:'echo >> " + directory + "/rare'}}}}");
            awaiting().until(() -> failing(a).size() == 3);
            int repairs = stableLineCount(directory.resolve("rare"));
            a.command("{level:'checks',command:{action:'ack',group:'rare'}}");
            awaiting()
                    .until(() ->
                            failing(a).stream().allMatch(check -> check.cause().isPresent()));
            assertEquals(
                    repairs,
                    Files.readAllLines(directory.resolve("rare")).size(),
                    "an acknowledgement triggers no repair");
            String one = a.command("{level:'checks',command:{action:'unschedule',group:'rare',type:'b'}}");
            assertTrue(one.contains("monitoring().silenceCheck("), one);

            a.command(
                    "{level:'checks',command:{action:'schedule',interval:'1h',checks:{rare:{type:'file_exists',path:'/'}}}}");
            awaiting().until(() -> failing(a).isEmpty() && isRunning(a, "rare"));
            cluster.node("c").close();
            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .anyMatch(check -> check.problem().equals(Optional.of("its node is not online"))));
            a.command("{level:'checks',command:{action:'unschedule',group:'rare'}}");
            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .noneMatch(check -> check.name().equals("rare")));
            String unknown = a.command("{level:'checks',command:{action:'ack',group:'mark',type:'zz'}}");
            assertTrue(unknown.contains("no node zz runs it"), unknown);
        }
    }

    /** Signed with a foreign key, altered, expired or unsigned checks: nothing runs, and each rejection is counted. */
    @Test
    @Tag("G14")
    void runsOnlyChecksSignedByKnownOperator() throws Exception {
        KeyPair alice = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        KeyPair mallory = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Path key = Files.writeString(
                directory.resolve("alice.pub"),
                "-----BEGIN PUBLIC KEY-----\n" + base64(alice) + "\n-----END PUBLIC KEY-----\n");
        String checks = """
                {"mark": {"type": "file_exists", "path": "%1$s/ran", "action": "touch %1$s/ran", "cooldown": "0s"}}""".formatted(directory);
        Instant later = Instant.now().plusSeconds(600);
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "signed")
                .with("awa.exec.keys", key.toString())
                .startAll(18_492, "a")) {
            Awa a = cluster.node("a");
            List<Optional<CheckSeal>> invalid = List.of(
                    Optional.empty(),
                    Optional.of(sign(mallory, "by-mallory", later, checks)),
                    Optional.of(sign(alice, "another-text", later, checks + " ")),
                    Optional.of(new CheckSeal(
                            "another-time",
                            later,
                            sign(alice, "another-time", Instant.EPOCH, checks).signature())),
                    Optional.of(sign(alice, "other", "another-cluster", later, List.of(), true, checks)),
                    Optional.of(sign(
                            alice,
                            "test-" + directory.getFileName(),
                            "another-node",
                            later,
                            List.of("b"),
                            true,
                            checks)),
                    Optional.of(sign(
                            alice, "test-" + directory.getFileName(), "no-repairs", later, List.of(), false, checks)),
                    Optional.of(new CheckSeal("no-base64", later, "!")),
                    Optional.of(sign(alice, "too-late", Instant.now().minusSeconds(1), checks)));
            for (Optional<CheckSeal> seal : invalid) {
                long refused = a.checks().refused();

                List<CheckResult> results = run(a, checks, with(seal));

                assertEquals(List.of("a mark FAILED"), lines(results));
                assertTrue(results.toString().contains("refused: "), results::toString);
                assertEquals(refused + 1, a.checks().refused(), seal::toString);
                assertTrue(Files.notExists(directory.resolve("ran")), seal::toString);
            }

            Optional<CheckSeal> valid = Optional.of(sign(alice, "by-alice", later, checks));

            assertEquals(List.of("a mark REPAIRED"), lines(run(a, checks, with(valid))));
            assertThrows(
                    IllegalArgumentException.class,
                    () -> run(a, checks, with(valid)),
                    "a signature is accepted only once");

            Files.delete(directory.resolve("ran"));
            String again = CheckDefinition.toJson(
                    "mark", CheckDefinition.object(checks).get("mark"));
            schedule(a, again, sign(alice, "schedule-by-mallory", later, again + " "));
            awaiting().until(() -> failing(a).toString().contains("refused: "));
            assertTrue(Files.notExists(directory.resolve("ran")));
            schedule(a, again, sign(alice, "schedule-by-alice", later, again));
            awaiting().until(() -> isRunning(a, "mark") && Files.exists(directory.resolve("ran")));
            String once = schedule(a, again, sign(alice, "to-be-done-once", later, again));
            assertTrue(once.contains("begins with schedule-"), once);
            a.command("{level:'checks',command:{action:'unschedule',group:'mark'}}");

            Files.delete(directory.resolve("ran"));
            Files.writeString(key, Files.readString(key).replaceFirst("\n.*\n", "\n" + base64(mallory) + "\n"));
            Optional<CheckSeal> revoked = Optional.of(sign(alice, "taken-away", later, checks));
            assertEquals(
                    List.of("a mark FAILED"),
                    lines(run(a, checks, with(revoked))),
                    "the key of alice is no longer accepted");
        }
    }

    private static String schedule(Awa node, String checks, CheckSeal seal) {
        return node.command(Json.createObjectBuilder()
                .add("level", "checks")
                .add(
                        "command",
                        Json.createObjectBuilder()
                                .add("action", "schedule")
                                .add("interval", "1s")
                                .add("checks", CheckDefinition.object(checks))
                                .add(
                                        "seals",
                                        Json.createObjectBuilder()
                                                .add(
                                                        "mark",
                                                        Json.createObjectBuilder()
                                                                .add("id", seal.id())
                                                                .add(
                                                                        "expires",
                                                                        seal.expires()
                                                                                .toString())
                                                                .add("signature", seal.signature()))))
                .build()
                .toString());
    }

    private static String base64(KeyPair keys) {
        return Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
    }

    private static CheckTerms with(Optional<CheckSeal> seal) {
        return new CheckTerms(List.of(), true, Duration.ofSeconds(20), Duration.ZERO, seal);
    }

    private CheckSeal sign(KeyPair keys, String id, Instant expires, String checks) throws GeneralSecurityException {
        return sign(keys, "test-" + directory.getFileName(), id, expires, List.of(), true, checks);
    }

    private static CheckSeal sign(
            KeyPair keys,
            String cluster,
            String id,
            Instant expires,
            List<String> nodes,
            boolean repairs,
            String checks)
            throws GeneralSecurityException {
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(keys.getPrivate());
        signature.update(CheckSeal.text(cluster, id, expires, nodes, repairs, checks));
        return new CheckSeal(id, expires, Base64.getEncoder().encodeToString(signature.sign()));
    }

    /**
     * Hostile texts in checks, on a node that allows one command and no shell. Also, a check type that only one node knows is unsupported
     * on another.
     */
    @Test
    @Tag("G12")
    @Tag("G14")
    void runsNoHostileTextsAndReportsUnsupportedType() throws Exception {
        Path ran = directory.resolve("ran");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "named")
                .with("awa.exec.commands.show.argv", "/bin/echo,$AWA_CHECK")
                .startAll(18_494, "a", "b")) {
            Awa a = cluster.node("a");
            List<String> texts = Hostile.texts()
                    .map(text -> text.replace("ran", ran.toString()))
                    .toList();
            for (String text : texts) {
                JsonObject fields = Json.createObjectBuilder()
                        .add("type", "file_contains")
                        .add("path", "/etc/hosts" + text.replace("\0", ""))
                        .add("check", text)
                        .add("action", text)
                        .build();
                String named =
                        Json.createObjectBuilder().add(text, fields).build().toString();
                String valued =
                        Json.createObjectBuilder().add("c", fields).build().toString();

                assertThrows(IllegalArgumentException.class, () -> a.checks().begin(named, CheckTerms.ALL), text);
                List<CheckResult> results = run(a, valued, CheckTerms.ALL);

                assertEquals(List.of("a c FAILED", "b c FAILED"), lines(results), text);
                assertTrue(results.toString().contains("refused: "), results::toString);
            }
            assertTrue(Files.notExists(ran));

            assertEquals(
                    List.of("a c OK", "b c OK"),
                    lines(run(a, "{\"c\":{\"type\":\"command\",\"command\":\"show\"}}", CheckTerms.ALL)),
                    "a named command comes from the node's settings and is not a shell command");

            a.monitoring().addProbeType(new OwnType());
            assertEquals(
                    List.of("a hosts OK", "a own OK", "b hosts OK", "b own UNSUPPORTED"),
                    lines(run(
                            a,
                            "{\"own\":{\"type\":\"own\"},\"hosts\":{\"type\":\"file_exists\",\"path\":\"/etc/hosts\"}}",
                            CheckTerms.ALL)));
        }
    }

    private static final class OwnType implements ProbeProvider {
        @Override
        public String kind() {
            return "own";
        }

        @Override
        public Probe create(PartSettings settings) {
            return (now, timeout) -> Finding.RUNNING;
        }
    }

    /** The check is sent to three nodes, which pass it on, and a third of all messages between nodes is lost. */
    @Test
    @Tag("G1")
    @Tag("long")
    void eachOf20NodesRunsCheckOnceDespiteMessageLoss() throws Exception {
        String[] names = IntStream.range(0, 20).mapToObj(i -> "n" + i).toArray(String[]::new);
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)
                .with("awa.exec.mode", "shell")
                .with("awa.checks.gossip-group", "3")
                .withLongTimeout()
                .startAll(18_470, names)) {
            awaiting().until(() -> cluster.node("n0").requests().online().size() == names.length);
            cluster.cuts.lose(30, 7);
            String checks = """
                    {"mark": {"type": "file_exists", "path": "%1$s/never", "action": "echo $AWA_NODE >> %1$s/done; false"}}""".formatted(directory);

            List<CheckResult> results = run(cluster.node("n0"), checks, CheckTerms.ALL);
            cluster.cuts.heal();

            assertEquals(names.length, results.size());
            assertTrue(results.stream().allMatch(result -> result.state() == CheckState.FAILED), results::toString);
            assertEquals(
                    Stream.of(names).sorted().toList(),
                    Files.readAllLines(directory.resolve("done")).stream()
                            .sorted()
                            .toList());
        }
    }

    private static boolean isRunning(Awa node, String check) {
        return node.status().sections().of(Section.CHECKS).stream()
                .filter(each -> each.name().equals(check))
                .allMatch(each -> each.code() == StateCode.RUNNING);
    }

    private static List<CheckStatus> failing(Awa node) {
        return node.status().sections().of(Section.CHECKS).stream()
                .filter(check -> check.code() == StateCode.WRONG_ANSWER)
                .toList();
    }

    private static List<CheckResult> run(Awa node, String checks, CheckTerms terms) throws InterruptedException {
        CheckRun run = node.checks().begin(checks, terms);
        while (!run.isComplete()) {
            run = node.checks().follow(run.id(), run.results().size(), Duration.ofSeconds(1));
        }
        return run.results().stream()
                .sorted(Comparator.comparing(CheckResult::node).thenComparing(CheckResult::check))
                .collect(Collectors.toList());
    }

    private static List<String> lines(List<CheckResult> results) {
        return results.stream()
                .map(each -> each.node() + " " + each.check() + " " + each.state())
                .toList();
    }

    /** Returns the number of lines when no more are added. A probe that was already due may repair once more. */
    private static int stableLineCount(Path file) {
        var last = new AtomicInteger();
        awaiting().during(Duration.ofMillis(1_500)).until(() -> {
            int now = Files.readAllLines(file).size();
            return last.getAndSet(now) == now;
        });
        return last.get();
    }
}
