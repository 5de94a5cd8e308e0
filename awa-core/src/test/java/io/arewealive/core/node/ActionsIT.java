package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import jakarta.json.JsonObject;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops services and an instance by actions of two nodes. Each service runs as long as a file with its name exists. */
@TestInstance(Lifecycle.PER_CLASS)
@EnabledOnOs(OS.LINUX)
class ActionsIT {

    private static final String HOST = "127.0.0.102";

    @TempDir
    static Path directory;

    private TestCluster cluster;
    private Awa a;
    private Awa b;

    @BeforeAll
    void start() throws IOException {
        cluster = new TestCluster(directory, Transport.TCP).with("awa.heartbeat.interval", "1s");
        for (String name : List.of("web", "db1", "db2", "db3", "far", "flaky", "slow", "manual")) {
            service(name, name.startsWith("db") ? "shop" : "");
        }
        cluster.with("awa.services.db1.role", "master")
                .with("awa.services.db2.role", "slave")
                .with("awa.services.db2.replication", "echo replicating")
                .with("awa.services.db2.timeout", "1m")
                .with("awa.services.db3.role", "slave")
                .with("awa.services.far.host", HOST)
                .with("awa.services.far.bootstrap", line(""))
                .with("awa.services.slow.stop", "(sleep 1; rm -f " + file("slow") + ") >/dev/null 2>&1 &")
                .with("awa.services.slow.start", "test ! -f " + file("slow") + " && " + line("touch " + file("slow")))
                .with("awa.services.flaky.start", "test -f " + file("mended") + " && touch " + file("flaky"))
                .with("awa.machines.vm.ip", HOST)
                .with("awa.machines.vm.probe", "command")
                .with("awa.machines.vm.command", "test -f " + file("vm") + " || exit 2")
                .with("awa.machines.vm.status", "test -f " + file("vm") + " || exit 2")
                .with("awa.machines.vm.retries", "0")
                .with("awa.machines.vm.start", line("touch " + file("vm")))
                .with("awa.machines.vm.stop", line("rm -f " + file("vm")));
        for (String name : List.of("web", "db1", "db2", "db3", "slow")) {
            Files.createFile(file(name));
        }
        cluster.startAll(18_450, "a", "b");
        a = cluster.node("a");
        b = cluster.node("b");
        for (String name : List.of("web", "db1", "db2", "db3")) {
            await(a, name, StateCode.RUNNING);
        }
        awaiting()
                .until(() ->
                        instance().filter(vm -> vm.code() == StateCode.STOPPED).isPresent());
        await(b, "far", StateCode.WRONG_ANSWER);
        await(b, "slow", StateCode.RUNNING);
    }

    private void service(String name, String group) {
        String key = "awa.services." + name + ".";
        cluster.with(key + "probe", "command")
                .with(key + "command", "test -f " + file(name) + " || exit 2")
                .with(key + "retries", "0")
                .with(key + "start", line("touch " + file(name)))
                .with(key + "stop", line("rm -f " + file(name)))
                .with(key + "promote", line(""))
                .with(key + "demote", line(""));
        if (!group.isEmpty()) {
            cluster.with(key + "cluster", group);
        }
    }

    private static Path file(String name) {
        return directory.resolve(name);
    }

    /** A command that records the action and then performs it. */
    private static String line(String action) {
        String record = "echo \"$AWA_ACTION $AWA_SERVICE\" >> " + file("done");
        return action.isEmpty() ? record : record + " && " + action;
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Tag("H2")
    @Tag("H10")
    @Tag("H16")
    void stopsAndStartsServiceOnceWithoutAlert() throws IOException {
        long before = a.events().last(EventStream.CLUSTER);
        JsonObject stopped = command(a, "{level:'services',command:{action:'stop',group:'web',type:'all'}}");
        assertEquals("000000", stopped.getJsonObject("return").getString("code"), stopped::toString);

        ServiceStatus web = await(b, "web", StateCode.STOPPED);
        awaiting().until(() -> actions(b).isEmpty());
        assertEquals(
                Optional.of("it was stopped by an action"),
                await(b, "web", StateCode.STOPPED).cause());
        assertTrue(
                b.status().problems().stream()
                        .filter(problem -> problem.subject().equals("service web"))
                        .allMatch(problem -> problem.severity().word().equals("info")),
                web::toString);

        command(b, "{level:'services',command:{action:'start',group:'web',type:'all'}}");
        awaiting().until(() -> actions(a).isEmpty());
        await(a, "web", StateCode.RUNNING);

        assertEquals(List.of("stop web", "start web"), done("web"));
        List<Event> events = awaiting()
                .until(
                        () -> a.events().since(EventStream.CLUSTER, before, 1_000).stream()
                                .filter(event -> event.type() == EventType.ACTION)
                                .toList(),
                        all -> all.size() >= 4);
        assertEquals(
                List.of("ordered", "done", "ordered", "done"),
                events.stream().map(event -> event.details().get("state")).toList());
        command(a, "{level:'services',command:{action:'start',group:'web'}}");
        awaiting().until(() -> actions(a).isEmpty());
        assertEquals(List.of("stop web", "start web"), done("web"), "a running service is not started again");
    }

    @Test
    void requestedStopExcusesNoCrashAfterAStartByHand() throws IOException {
        Files.writeString(file("manual"), "");
        await(a, "manual", StateCode.RUNNING);
        command(a, "{level:'services',command:{action:'stop',group:'manual'}}");
        await(a, "manual", StateCode.STOPPED);
        awaiting().until(() -> actions(a).isEmpty());
        Files.writeString(file("manual"), "");
        await(a, "manual", StateCode.RUNNING);
        awaiting()
                .until(() -> a.keyValue()
                        .get(ServiceRecords.DESIRED_STATES.key("service/manual"))
                        .orElseThrow()
                        .flatMap(entry -> ServiceRecords.DESIRED_STATES.find("service/manual", entry.value()))
                        .filter(desired -> !desired.stopped())
                        .isPresent());

        Files.delete(file("manual"));

        awaiting()
                .until(() -> a.status().problems().stream()
                        .anyMatch(each ->
                                each.subject().equals("service manual") && each.severity() == Severity.CRITICAL));
    }

    /** The stop command returns before its service has ended. Another action waits for an event that never occurs. */
    @Test
    @Tag("H12")
    void restartWaitsOnlyForEndOfService() throws IOException {
        JsonObject waiting = command(
                a,
                "{actions:[{do_action:'restart',do_group:'slow',do_level:'services',event_type:'instances',event_ip:'10.9.9.8',event_state:'running'}]}");
        b.monitoring().restart("slow");

        awaiting() // a may learn later of the action that b accepted
                .until(() -> actions(a).size() == 1
                        && Files.exists(file("done"))
                        && !done("slow").isEmpty());

        assertEquals(List.of("start slow"), done("slow"));
        long id = waiting.getJsonArray("actions")
                .getJsonObject(0)
                .getJsonNumber("id")
                .longValueExact();
        command(a, "{level:'actions',command:{action:'cancel',group:" + id + "}}");
        awaiting().until(() -> actions(a).isEmpty());
    }

    @Test
    @Tag("H13")
    void startsStoppedInstanceBeforeItsService() throws IOException {
        JsonObject answer = command(b, "{level:'services',command:{action:'start',group:'far'}}");

        assertEquals("ER0016", answer.getJsonObject("return").getString("code"), answer::toString);
        assertEquals(3, answer.getJsonArray("actions").size());
        await(a, "far", StateCode.RUNNING);
        awaiting().until(() -> actions(a).isEmpty());
        assertEquals(List.of("start vm", "bootstrap far", "start far"), done("vm", "far"));

        command(a, "{level:'instances',command:{action:'stop',group:'vm'}}");
        awaiting()
                .until(() ->
                        instance().filter(vm -> vm.code() == StateCode.STOPPED).isPresent());
        awaiting().until(() -> actions(a).isEmpty());
    }

    @Test
    @Tag("H17")
    void restartsMasterLastInRollingRestart() throws IOException {
        command(a, "{level:'services',command:{action:'rolling_restart',group:'shop'}}");
        awaiting().until(() -> actions(a).isEmpty());

        assertEquals(
                List.of(
                        "stop db2",
                        "start db2",
                        "stop db3",
                        "start db3",
                        "demote db1",
                        "promote db2",
                        "stop db1",
                        "start db1",
                        "demote db1"),
                done("db1", "db2", "db3"));
        for (Awa node : List.of(a, b)) {
            awaiting().until(() -> await(node, "db2", StateCode.RUNNING).role().equals("master"));
            assertEquals("slave", await(node, "db1", StateCode.RUNNING).role());
        }
    }

    @Test
    @Tag("H12")
    @Tag("H14")
    void failedActionBlocksLaterOnesUntilOperatorDecides() throws IOException {
        String actions =
                "{actions:[{do_action:'start',do_group:'flaky',do_level:'services',event_type:'instances',event_ip:'127.0.0.1',event_state:'running'},"
                        + "{do_action:'stop',do_group:'flaky',do_level:'services',event_type:'instances',event_ip:'127.0.0.1',event_state:'running'}]}";
        JsonObject answer = command(a, actions);
        long first = answer.getJsonArray("actions")
                .getJsonObject(0)
                .getJsonNumber("id")
                .longValueExact();

        ActionStatus failed = awaiting()
                .until(() -> actions(b), all -> all.stream().anyMatch(each -> each.state() == ActionState.FAILED))
                .get(0);
        assertEquals(first, failed.id());
        assertEquals(2, actions(b).size());
        assertTrue(b.status().problems().stream()
                .anyMatch(problem -> problem.subject().equals("action " + first)
                        && problem.code() == ProblemCode.ACTION_FAILED
                        && problem.remedy().contains("awa action retry " + first)));
        assertEquals(
                "there is no action 999999; it has completed or was removed. status().sections().of(Section.ACTIONS) shows all",
                assertThrows(IllegalStateException.class, () -> b.monitoring().retryAction(999_999))
                        .getMessage());

        Files.createFile(file("mended"));
        b.monitoring().retryAction(first);
        awaiting().until(() -> actions(b).isEmpty());
        assertEquals(List.of("stop flaky"), done("flaky"));

        Files.delete(file("mended"));
        command(a, actions);
        awaiting().until(() -> actions(b).stream().anyMatch(each -> each.state() == ActionState.FAILED));
        JsonObject cleared = command(b, "{level:'instances',command:{action:'actions_init'}}");
        assertTrue(cleared.getJsonObject("return").getString("message").startsWith("2 "), cleared::toString);
        awaiting().until(() -> actions(a).isEmpty());
    }

    @Test
    @Tag("H15")
    void acceptsConcurrentActionsFromTwoNodes() {
        String actions =
                "{actions:[{do_action:'start',do_group:'web',do_level:'services',event_type:'instances',event_ip:'10.9.9.9',event_state:'running'}]}";
        List<CompletableFuture<JsonObject>> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Awa node = i % 2 == 0 ? a : b;
            all.add(CompletableFuture.supplyAsync(() -> command(node, actions)));
        }
        List<Long> ids = all.stream()
                .map(answer -> answer.join()
                        .getJsonArray("actions")
                        .getJsonObject(0)
                        .getJsonNumber("id")
                        .longValueExact())
                .sorted()
                .toList();

        assertEquals(20, ids.stream().distinct().count());
        awaiting().until(() -> actions(a).stream().map(ActionStatus::id).toList(), ids::equals);
        command(a, "{level:'actions',command:{action:'cancel',group:" + ids.get(0) + "}}");
        awaiting().until(() -> actions(b).isEmpty());
    }

    private static JsonObject command(Awa node, String json) {
        try (var reader = JsonProvider.provider()
                .createReader(new StringReader(node.by("alice").command(json)))) {
            return reader.readObject();
        }
    }

    private static List<ActionStatus> actions(Awa node) {
        return node.status().sections().of(Section.ACTIONS);
    }

    private Optional<InstanceStatus> instance() {
        return b.status().sections().of(Section.INSTANCES).stream().findFirst();
    }

    private static ServiceStatus await(Awa node, String service, StateCode code) {
        return awaiting()
                .until(
                        () -> ServicesIT.shown(node, service),
                        shown -> shown.filter(each -> each.code() == code).isPresent())
                .orElseThrow();
    }

    /** The recorded actions for these names, in their order. */
    private static List<String> done(String... names) throws IOException {
        return Files.readAllLines(file("done")).stream()
                .filter(line -> List.of(names).contains(line.substring(line.indexOf(' ') + 1)))
                .toList();
    }
}
