package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Changes of the master that go wrong. Each test has its own group of three services, of which the first is the master. */
@TestInstance(Lifecycle.PER_CLASS)
@EnabledOnOs(OS.LINUX)
class ServiceSwitchIT {

    private static final List<String> GROUPS = List.of("open", "undo", "late", "race", "half", "hand", "twin");

    @TempDir
    static Path directory;

    private TestCluster cluster;
    private Awa node;

    @BeforeAll
    void start() throws IOException {
        cluster = new TestCluster(directory, Transport.TCP);
        String script = "test ! -f " + directory + "/$AWA_SERVICE.fails && echo \"$AWA_ACTION $AWA_SERVICE\" >> "
                + directory + "/$AWA_CLUSTER";
        for (String group : GROUPS) {
            Files.createFile(directory.resolve(group));
            for (int i = 1; i <= 3; i++) {
                String key = "awa.services." + group + i + ".";
                cluster.with(key + "probe", "command")
                        .with(key + "command", "exit 0")
                        .with(key + "timeout", "1m")
                        .with(key + "cluster", group)
                        .with(key + "role", i == 1 ? "master" : "slave")
                        .with(key + "promote", script);
                if (i > 1) {
                    cluster.with(key + "replication", "echo replicating");
                }
                if (!group.equals("hand")) {
                    cluster.with(key + "demote", script);
                }
            }
        }
        cluster.with("awa.services.race1.role", "slave").with("awa.services.twin2.role", "master");
        node = cluster.startAll(18_611, "a").node("a");
        awaiting()
                .until(() -> node.status().sections().of(Section.SERVICES).stream()
                                .filter(service -> service.code() == StateCode.RUNNING)
                                .count()
                        == 3L * GROUPS.size());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void refusesSecondSwitchWhileFirstIsOpen() throws IOException {
        Path fault = Files.createFile(directory.resolve("open1.fails"));
        accepted(services("switch", "open2"));
        long demote = awaitFailure("open");
        Files.delete(fault);

        refused(services("switch", "open3"), "monitoring().cancelAction(" + demote + ")");
        accepted(action("retry", demote));

        awaitMaster("open", "open2");
        assertEquals(List.of("demote open1", "promote open2"), done("open"));
    }

    @Test
    void cancelledSwitchKeepsMasterAndAllowsAnother() throws IOException {
        Path fault = Files.createFile(directory.resolve("undo1.fails"));
        accepted(services("switch", "undo2"));
        accepted(action("cancel", awaitFailure("undo")));
        awaitMaster("undo", "undo1");
        Files.delete(fault);

        refused(services("promote", "undo2"), "undo1 is the master");
        accepted(services("switch", "undo3"));

        awaitMaster("undo", "undo3");
        assertEquals(List.of("demote undo1", "promote undo3"), done("undo"));
    }

    @Test
    void delayedPromoteFailsBesideMasterAndSucceedsAfterDemote() throws IOException {
        accepted("{actions:[{do_level:'services',do_action:'promote',do_group:'late2',"
                + "event_type:'services',event_name:'late2',event_state:'running'}]}");
        accepted(action("retry", awaitFailure("late")));
        awaitFailure("late");
        assertEquals(List.of(), done("late"));

        accepted("{actions:[{do_level:'services',do_action:'demote',do_group:'late1'},"
                + "{do_level:'services',do_action:'promote',do_group:'late2'}]}");

        awaitMaster("late", "late2");
        assertEquals(List.of("demote late1", "promote late2"), done("late"));
    }

    @Test
    void runsOnlyOneOfSimultaneousPromotes() throws IOException {
        accepted("{actions:[{do_level:'services',do_action:'promote',do_group:'race2'},"
                + "{do_level:'services',do_action:'promote',do_group:'race3'}]}");

        awaitFailure("race");

        assertEquals(1, done("race").size());
        assertEquals(1, masters("race").size());
    }

    @Test
    void failedPromoteBlocksOthersUntilItIsCancelled() throws IOException {
        Files.createFile(directory.resolve("half2.fails"));
        List<Long> queued = node.monitoring().switchMaster("half2");
        long promote = awaitFailure("half");
        assertEquals(queued.get(1), promote);

        refused(services("promote", "half3"), "half2 may be the master");
        node.monitoring().cancelAction(promote);
        awaiting().until(() -> actions("half").isEmpty());
        node.monitoring().promote("half3");

        awaitMaster("half", "half3");
        assertEquals(List.of("demote half1", "promote half3"), done("half"));
    }

    @Test
    void masterThatNoNodeCanDemoteIsReplacedOnlyAfterOperatorConfirms() throws IOException {
        accepted(services("switch", "hand2"));
        long demote = awaitFailure("hand");
        assertEquals(List.of(), done("hand"));

        node.monitoring().forgetAction(demote);

        awaitMaster("hand", "hand2");
        assertEquals(List.of("promote hand2"), done("hand"));
    }

    @Test
    void twoMastersAreCriticalUntilOneIsDemoted() {
        assertEquals(List.of(Severity.CRITICAL), severities("twin1, twin2"));
        refused(services("switch", "twin3"), "twin1, twin2");

        node.monitoring().demote("twin1");

        awaitMaster("twin", "twin2");
        assertEquals(List.of(), severities("twin1, twin2"));
    }

    private static String services(String action, String name) {
        return "{level:'services',command:{action:'" + action + "',group:'" + name + "'}}";
    }

    private static String action(String action, long id) {
        return "{level:'actions',command:{action:'" + action + "',group:" + id + "}}";
    }

    private void accepted(String command) {
        String answer = node.command(command);
        assertTrue(answer.contains("\"000000\""), answer);
    }

    private void refused(String command, String reason) {
        String answer = node.command(command);
        assertTrue(answer.contains(StateCode.REFUSED.code()) && answer.contains(reason), answer);
    }

    private List<ActionStatus> actions(String group) {
        return node.status().sections().of(Section.ACTIONS).stream()
                .filter(action -> action.name().startsWith(group))
                .toList();
    }

    /** Waits until the first remaining action of a group has failed, and returns its id. */
    private long awaitFailure(String group) {
        return awaiting()
                .until(() -> actions(group), all -> !all.isEmpty() && all.get(0).state() == ActionState.FAILED)
                .get(0)
                .id();
    }

    private void awaitMaster(String group, String name) {
        awaiting().until(() -> actions(group).isEmpty() && masters(group).equals(List.of(name)));
    }

    private List<String> masters(String group) {
        return node.status().sections().of(Section.SERVICES).stream()
                .filter(service ->
                        service.cluster().equals(group) && service.role().equals("master"))
                .map(ServiceStatus::name)
                .toList();
    }

    private List<Severity> severities(String text) {
        return node.status().problems().stream()
                .filter(problem -> problem.message().contains(text))
                .map(Problem::severity)
                .toList();
    }

    private static List<String> done(String group) throws IOException {
        return Files.readAllLines(directory.resolve(group));
    }
}
