package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.check.CheckSeal;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.probe.ProbeCalls;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.scenario.Daemon;
import io.arewealive.core.scenario.Operator;
import io.arewealive.core.scenario.Scenario;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigFixture;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.NamedCommand;
import io.arewealive.heartbeat.StateCode;
import jakarta.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether one node runs the command or the action of a check. */
@Tag("G8")
@Tag("G14")
@EnabledOnOs(OS.LINUX)
class CheckPermissionsIT {

    private final Scenario cluster = new Scenario();
    private final Instant expiry = cluster.now().plusSeconds(100);
    private final KeyPair key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    private final List<PublicKey> keys = new ArrayList<>(
            List.of(KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic(), key.getPublic()));
    private final Path directory;
    private final Path file;
    private final String touch;

    @AutoClose
    private CheckNode node;

    CheckPermissionsIT(@TempDir Path directory) throws GeneralSecurityException {
        this.directory = directory;
        this.file = directory.resolve("file");
        this.touch = "touch " + file;
    }

    private void start(ExecMode mode) throws IOException {
        var named =
                new NamedCommand("create", List.of("/bin/sh", "-c", touch), Optional.empty(), Duration.ofMinutes(1));
        node = new CheckNode(cluster, directory, new ExecSettings(mode, List.of(named)), keys);
    }

    private String fileCheck(String action, String further) {
        return "{\"c\":{\"type\":\"file_exists\",\"timeout\":\"1m\",\"path\":\"" + file + "\",\"action\":\"" + action
                + "\"" + further + "}}";
    }

    private static String commandCheck(String command, String further) {
        return "{\"c\":{\"type\":\"command\",\"timeout\":\"1m\",\"command\":\"" + command + "\"" + further + "}}";
    }

    private String sign(byte[] text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(key.getPrivate());
        signature.update(text);
        return Base64.getEncoder().encodeToString(signature.sign());
    }

    private CheckState run(String id, String checks, boolean repairs, Optional<String> signature) throws Exception {
        return node.receive(
                        new CheckBatch(id, "n1", "operator", expiry, repairs, checks, signature, List.of(), List.of()))
                .state();
    }

    private CheckState run(String id, String checks) throws Exception {
        return run(id, checks, true, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, create, false",
        "NONE, TOUCH, false",
        "NAMED, create, true",
        "NAMED, creat, false",
        "NAMED, create all, false",
        "NAMED, TOUCH, false",
        "SIGNED, create, false",
        "SIGNED, TOUCH, false",
        "SHELL, TOUCH, true"
    })
    void modeOfTheNodeDecidesAboutActionsAndCommands(ExecMode mode, String text, boolean runs) throws Exception {
        start(mode);
        String command = text.replace("TOUCH", touch);
        assertEquals(runs ? CheckState.REPAIRED : CheckState.FAILED, run("a", fileCheck(command, "")));
        assertEquals(runs ? 0 : 1, node.service.refused());
        assertEquals(runs, Files.deleteIfExists(file));

        assertEquals(runs ? CheckState.OK : CheckState.UNSUPPORTED, run("b", commandCheck(command, "")));
        assertEquals(runs, Files.exists(file));
    }

    @ParameterizedTest
    @CsvSource({"creat, no command \"creat\" in", "mysql -ps3cret, no such command in"})
    void refusalQuotesANameButNoCommandLine(String command, String expected) {
        var policy = new ActionPolicy("orders", new ExecSettings(ExecMode.NAMED, List.of()), List::of);
        var batch = new CheckBatch("a", "n1", "operator", expiry, true, "{}", Optional.empty(), List.of(), List.of());

        String refusal =
                policy.decide(command, batch, Map.of(), Duration.ofMinutes(1)).refusal();

        assertTrue(refusal.contains(expected), refusal);
    }

    @Test
    void queryNeedsThePermissionToRunPrograms() throws Exception {
        start(ExecMode.NONE);
        assertEquals(
                CheckState.UNSUPPORTED, run("a", "{\"c\":{\"type\":\"jdbc\",\"url\":\"jdbc:hsqldb:mem:refused\"}}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nothing",
                "cluster",
                "id",
                "expiry",
                "nodes",
                "repairs",
                "checks",
                "key",
                "no keys",
                "encoding",
                "mode"
            })
    void signatureIsVoidIfAnythingDiffers(String what) throws Exception {
        start(what.equals("mode") ? ExecMode.NAMED : ExecMode.SIGNED);
        String signature = sign(CheckSeal.text(
                what.equals("cluster") ? "other" : "shop",
                what.equals("id") ? "b" : "a",
                expiry.minusMillis(what.equals("expiry") ? 1 : 0),
                what.equals("nodes") ? List.of("n2") : List.of(),
                !what.equals("repairs"),
                fileCheck(what.equals("checks") ? "true" : touch, "")));
        keys.removeIf(each -> what.equals("no keys") || (what.equals("key") && each.equals(key.getPublic())));

        run("a", fileCheck(touch, ""), true, Optional.of(what.equals("encoding") ? "?" : signature));
        assertEquals(what.equals("nothing"), Files.exists(file));
    }

    @Test
    void requestThatWasSignedForAnotherNodeIsRefused() throws Exception {
        start(ExecMode.SIGNED);
        String checks = fileCheck(touch, "");
        String signature = sign(CheckSeal.text("shop", "a", expiry, List.of("n2"), true, checks));
        node.receive(new CheckBatch(
                "a", "n1", "operator", expiry, true, checks, Optional.of(signature), List.of("n2"), List.of()));
        assertFalse(Files.exists(file));
    }

    @ParameterizedTest
    @CsvSource({"schedule-1, 99, true", "schedule-1, 100, false", "single-run, 0, false"})
    void scheduledCheckNeedsACurrentSignatureForASchedule(String id, int seconds, boolean runs) throws Exception {
        start(ExecMode.SIGNED);
        String checks = commandCheck("true", ",\"action\":\"" + touch + "\"");
        schedule(
                checks,
                Map.of(
                        "c",
                        new CheckSeal(id, expiry, sign(CheckSeal.text("shop", id, expiry, List.of(), true, checks)))));
        ServiceDefinition check = scheduled().get(0);
        cluster.run(seconds);

        assertEquals(
                runs ? StateCode.RUNNING : StateCode.UNKNOWN,
                ProbeCalls.run(check.probe(), cluster.now(), check.probeTimeout())
                        .code());
        assertEquals(
                runs ? CheckRepair.Outcome.SUCCEEDED : CheckRepair.Outcome.NOT_RUN,
                check.handling().action().orElseThrow().run(Daemon.DOWN).outcome());
        assertEquals(runs, Files.exists(file));
    }

    @ParameterizedTest
    @CsvSource({
        "echo DISK WARNING; exit 1, DEGRADED",
        "echo DISK CRITICAL; exit 2, WRONG_ANSWER",
        "exit 1, WRONG_ANSWER"
    })
    void onlyTheWarningOfAPluginIsAStateOfItsOwn(String command, StateCode code) throws Exception {
        start(ExecMode.SHELL);
        schedule(commandCheck(command, ""), Map.of());
        assertEquals(
                code,
                ProbeCalls.run(scheduled().get(0).probe(), cluster.now(), Duration.ofMinutes(1))
                        .code());
    }

    private void schedule(String checks, Map<String, CheckSeal> seals) {
        try (var reader = Json.createReader(new StringReader(checks))) {
            new CheckOperations(new Operator(cluster).context(node.service))
                    .schedule(reader.readObject(), seals, Duration.ofMinutes(1));
        }
    }

    private List<ServiceDefinition> scheduled() {
        return new ScheduledChecks(node.service, node.threads, "n1.test")
                .definitions(cluster.n1.context().records().snapshot());
    }

    @Test
    void scheduledCheckKeepsItsNodesItsServiceAndTheOutcomeOfItsAction() throws Exception {
        start(ExecMode.SHELL);
        for (String unknown :
                List.of("\"repairs\":\"web\"", "\"only-on\":\"db-*\"", "\"depends\":\"d\"", "\"depends\":\"c\"")) {
            assertThrows(RejectedException.class, () -> schedule(fileCheck(touch, "," + unknown), Map.of()));
        }
        schedule(fileCheck(touch, ",\"only-on\":\"n2\""), Map.of());
        assertEquals(List.of(), scheduled());

        new Daemon(cluster, "web", "n1.test").on(cluster.n1);
        cluster.run(5);
        String checks = fileCheck("false", ",\"only-on\":\"n*\",\"repairs\":\"web\"");
        schedule(checks, Map.of());
        ServiceDefinition check = scheduled().get(0);
        assertEquals(Optional.of("web"), check.handling().repairedService());
        assertEquals(2, check.service().retries());
        assertEquals(
                StateCode.WRONG_ANSWER,
                ProbeCalls.run(check.probe(), cluster.now(), check.probeTimeout())
                        .code());
        assertEquals(
                CheckRepair.Outcome.FAILED,
                check.handling().action().orElseThrow().run(Daemon.DOWN).outcome());

        schedule(checks, Map.of());
        assertTrue(check.isEquivalent(scheduled().get(0)));
        schedule(checks, Map.of("c", new CheckSeal("schedule-renewed", expiry, "")));
        assertFalse(check.isEquivalent(scheduled().get(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "no repairs", "expiry", "maintenance", "stopped service"})
    void singleRunRepairsOnlyWithoutAnObstacle(String obstacle) throws Exception {
        new Daemon(cluster, "web", "n1.test").on(cluster.n1);
        cluster.run(obstacle.equals("expiry") ? 100 : 5);
        cluster.n1.setMaintenance(obstacle.equals("maintenance"));
        if (obstacle.equals("stopped service")) {
            new Operator(cluster).act(ActionType.STOP, "web");
        }
        start(ExecMode.SHELL);

        CheckState state =
                run("a", fileCheck(touch, ",\"repairs\":\"web\""), !obstacle.equals("no repairs"), Optional.empty());
        assertEquals(obstacle.equals("none") ? CheckState.REPAIRED : CheckState.FAILED, state);
        assertEquals(obstacle.equals("none"), Files.exists(file));
    }

    @ParameterizedTest
    @CsvSource({"0, OK", "1, REPAIRED", "2, REPAIRED", "3, UNKNOWN", "127, REPAIRED"})
    void commandThatPassesOrCannotTellIsNotRepaired(int code, CheckState state) throws Exception {
        start(ExecMode.SHELL);
        assertEquals(
                state, run("a", commandCheck("test -e " + file + " || exit " + code, ",\"action\":\"" + touch + "\"")));
        assertEquals(state == CheckState.REPAIRED, Files.exists(file));
    }

    @Test
    void neitherARunNorACooldownIsForgottenInARestart() throws Exception {
        start(ExecMode.SHELL);
        assertEquals(CheckState.FAILED, run("wrong", fileCheck("false", "")));
        assertEquals(CheckState.REPAIRED, run("a", fileCheck(touch, "")));
        Files.delete(file);
        assertEquals(CheckState.REPAIRED, run("a", fileCheck(touch, "")));
        node.close();
        start(ExecMode.SHELL);

        cluster.run(59);
        assertEquals(CheckState.FAILED, run("b", fileCheck(touch, "")));
        cluster.run(2);
        assertEquals(CheckState.UNKNOWN, run("a", fileCheck(touch, "")));
        assertEquals(CheckState.REPAIRED, run("c", fileCheck(touch, "")));
    }

    @ParameterizedTest
    @CsvSource({"user, no-such-user, false", "timeout, 1s, false", "timeout, 1m, true"})
    void namedCommandKeepsItsUserAndItsTimeLimit(String part, String value, boolean completes) throws Exception {
        String line = (value.equals("1s") ? "sleep 5; " : "") + touch;
        AwaConfig config = new ConfigFixture(directory)
                .option("awa.exec.mode", "named")
                .option("awa.exec.commands.create.argv", "/bin/sh,-c," + line)
                .option("awa.exec.commands.create." + part, value)
                .load();
        node = new CheckNode(cluster, directory, ExecSettings.of(config), keys);

        run("a", fileCheck("create", ""));
        assertEquals(completes, Files.deleteIfExists(file));
        run("b", commandCheck("create", ""));
        assertEquals(completes, Files.exists(file));
    }

    @ParameterizedTest
    @EnumSource(names = {"NAMED", "SHELL"})
    void onlyAnActionMayLeaveADaemon(ExecMode mode) throws Exception {
        String line = "sleep 600 & echo $! $AWA_NODE $AWA_CHECK >" + file;
        var named = new NamedCommand("create", List.of("/bin/sh", "-c", line), Optional.empty(), Duration.ofMinutes(1));
        node = new CheckNode(cluster, directory, new ExecSettings(mode, List.of(named)), keys);
        String command = mode == ExecMode.NAMED ? "create" : line;

        run("a", fileCheck(command, ""));
        assertTrue(daemon().orElseThrow().destroyForcibly());
        run("b", commandCheck(command, ""));
        assertEquals(Optional.empty(), daemon());
    }

    /** A process that has ended has no command, even before it is collected. */
    private Optional<ProcessHandle> daemon() throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(file).replace(" n1 c\n", "")))
                .filter(each -> each.info().command().isPresent());
    }
}
