package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.check.CheckStatus;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import io.arewealive.node.NodeEdit;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Commands of operators for the scheduled checks of a node, and their effect on status and events. */
@Tag("G13")
@EnabledOnOs(OS.LINUX)
class ScheduledChecksIT {

    @TempDir
    Path directory;

    @Test
    void statusAndEventsReflectCurrentState() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "named")
                .with("awa.exec.commands.late.argv", "/bin/sh,-c,exit 3")
                .startAll(18_496, "a")) {
            Awa a = cluster.node("a");
            Path file = directory.resolve("file");
            schedule(a, "{q:{type:'file_contains',path:'" + file + "',check:'good',action:'none'}}");
            awaiting().until(() -> problem(a, "q").contains("there is no " + file));
            assertTrue(problem(a, "q").contains("no command \"none\""), problem(a, "q"));
            a.monitoring().acknowledgeCheck("q");
            awaiting().until(() -> check(a, "q").cause().isPresent());

            Files.writeString(file, "bad");
            awaiting().until(() -> problem(a, "q").contains("has no \"good\""));
            assertTrue(check(a, "q").cause().isPresent(), "the check still fails");
            assertEquals(1, a.checks().refused(), "a rejected action is reported once, not with each run");

            schedule(a, "{q:{type:'tcp',port:1}}");
            awaiting().until(() -> problem(a, "q").contains("refused"));
            assertEquals(
                    Optional.empty(), check(a, "q").cause(), "the acknowledgement does not apply to the new check");
            List<String> events = a.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                    .filter(event -> event.type() == EventType.CHECK)
                    .map(Event::message)
                    .toList();
            assertEquals(3, events.size(), events::toString);
            assertTrue(events.get(1).endsWith("was replaced by a different check"), events::toString);

            schedule(a, "{q:{type:'file_exists',path:'" + directory + "/mended',action:'late'}}");
            awaiting().until(() -> problem(a, "q").contains("exit code 3"));
            Files.createFile(directory.resolve("mended"));
            awaiting().until(() -> check(a, "q").code() == StateCode.RUNNING);
        }
    }

    @Test
    void addsDependentChecksTogetherAndRemovesThemInOrder() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_497, "a")) {
            Awa a = cluster.node("a");

            String cycle = schedule(
                    a, "{one:{type:'load',depends:'two'},two:{type:'load',depends:'one'},three:{type:'load'}}");
            assertTrue(cycle.contains("one -> two -> one"), cycle);
            assertEquals(List.of(), a.status().sections().of(Section.CHECKS), "either all checks are added, or none");

            schedule(a, "{one:{type:'load',depends:'two'},two:{type:'load'}}");
            String refused = a.command("{level:'checks',command:{action:'unschedule',group:'two'}}");
            assertTrue(refused.contains("monitoring().unscheduleCheck(\\\"one"), refused);
            a.monitoring().unscheduleCheck("one");
            a.command("{level:'checks',command:{action:'unschedule',group:'two'}}");
            awaiting().until(() -> a.status().sections().of(Section.CHECKS).isEmpty());
        }
    }

    @Test
    void passedCheckOfNodeInMaintenanceBecomesUnknownWithoutWarning() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(17_610, "b", "a")) {
            Awa viewer = cluster.node("b");
            schedule(viewer, "{q:{type:'file_exists',path:'" + directory + "'}}");
            awaiting().until(() -> check(viewer, "q").code() == StateCode.RUNNING);
            viewer.maintenance()
                    .begin(
                            viewer.maintenance().newCommandId(),
                            Optional.of(cluster.node("a").id()),
                            Duration.ofHours(1),
                            "",
                            Duration.ofMinutes(1))
                    .orElseThrow();
            Instant passed = check(viewer, "q").since();

            cluster.node("a").close();

            awaiting()
                    .until(() -> viewer.status().quorum() && check(viewer, "q").code() == StateCode.UNKNOWN);
            assertEquals(Optional.of("a is in maintenance"), check(viewer, "q").cause());
            assertTrue(check(viewer, "q").since().isAfter(passed));
        }
    }

    @Test
    void ignoresForeignRecordsBesideChecks() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_499, "a")) {
            Awa a = cluster.node("a");
            schedule(a, "{q:{type:'tcp',port:1}}");
            awaiting().until(() -> problem(a, "q").contains("refused"));
            var found = assertInstanceOf(Reading.Found.class, a.keyValue().get("awa/check/q/a"));
            KvValue written = ((Optional<?>) found.value())
                    .map(entry -> ((KvEntry) entry).value())
                    .orElseThrow();
            for (String key : List.of("awa/check/alone", "awa/check/q/b/c", "awa/checks/d/e")) {
                assertTrue(a.keyValue().set(key, written).isDone(), key);
                assertTrue(a.keyValue().set(key + "x", KvValue.of("{\"v\":1}")).isDone(), key);
            }

            assertTrue(problem(a, "q").contains("refused"), "the check is still shown");
            a.command("{level:'checks',command:{action:'unschedule',group:'q'}}");
            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .noneMatch(check -> check.name().startsWith("q/a")));
        }
    }

    /** The order of events does not depend on how rarely the cause is checked. */
    @Test
    void alertsForDependentCheckOnlyAfterCauseIsResolved() throws Exception {
        Path one = Files.createFile(directory.resolve("one"));
        Path other = Files.createFile(directory.resolve("other"));
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_498, "a")) {
            Awa a = cluster.node("a");
            schedule(a, "1h", "{one:{type:'file_exists',path:'" + one + "'}}");
            schedule(a, "1s", "{other:{type:'file_exists',path:'" + other + "',depends:'one'}}");
            schedule(a, "1s", "{quiet:{type:'file_exists',path:'" + other + "'}}");
            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .allMatch(check -> check.code() == StateCode.RUNNING));
            a.monitoring().silenceCheck("quiet", "all", Duration.ofHours(1));
            awaiting()
                    .until(() -> check(a, "quiet").cause().isPresent()
                            || check(a, "quiet").code() == StateCode.RUNNING);

            Files.delete(one);
            Files.delete(other);
            awaiting()
                    .until(() -> check(a, "one").code() == StateCode.WRONG_ANSWER
                            && check(a, "other").code() == StateCode.WRONG_ANSWER
                            && check(a, "quiet").code() == StateCode.WRONG_ANSWER);
            assertEquals(List.of("one/a"), alerts(a));

            a.command("{level:'checks',command:{action:'silence',group:'quiet',off:true}}");
            awaiting().until(() -> alerts(a).equals(List.of("one/a", "quiet/a")));
            Files.createFile(one);
            schedule(a, "1s", "{one:{type:'file_exists',path:'" + one + "'}}"); // runs the check immediately
            awaiting().until(() -> alerts(a).equals(List.of("one/a", "quiet/a", "other/a")));
        }
    }

    @Test
    void renamedNodeContinuesItsChecks() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_496, "a")) {
            Awa a = cluster.node("a");
            schedule(a, "{q:{type:'file_exists',path:'" + directory + "'}}");
            awaiting().until(() -> check(a, "q").code() == StateCode.RUNNING);

            a.nodes()
                    .update(a.status().viewerId(), NodeEdit.none().withName("db"))
                    .orElseThrow();

            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .anyMatch(each -> each.node().equals("db") && each.code() == StateCode.RUNNING));
        }
    }

    @Test
    void namedRepairMayTakeMuchLongerThanItsCheck() throws Exception {
        Path file = directory.resolve("repaired");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "named")
                .with("awa.exec.commands.slow.argv", "/bin/sh,-c,sleep 4 && touch " + file)
                .with("awa.exec.commands.slow.timeout", "1m")
                .startAll(18_497, "a")) {
            schedule(cluster.node("a"), "{q:{type:'file_exists',path:'" + file + "',timeout:'300ms',action:'slow'}}");

            awaiting().until(() -> Files.exists(file));
        }
    }

    @Test
    void maintenanceOfANodeCoversItsServiceOnLoopback() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_498, "a")) {
            Awa a = cluster.node("a");
            a.maintenance()
                    .begin(
                            a.maintenance().newCommandId(),
                            Optional.of(a.id()),
                            Duration.ofHours(1),
                            "",
                            Duration.ofMinutes(1))
                    .orElseThrow();

            a.monitoring()
                    .addService(
                            Service.named("web").withHost("::1"),
                            (now, timeout) -> Finding.of(StateCode.WRONG_ANSWER, "down"));

            awaiting()
                    .until(
                            () -> ServicesIT.shown(a, "web").flatMap(ServiceStatus::cause),
                            Optional.of("a is in maintenance")::equals);
        }
    }

    private static List<String> alerts(Awa node) {
        return node.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                .filter(event -> event.type() == EventType.CHECK && event.severity() == Severity.CRITICAL)
                .map(Event::subject)
                .toList();
    }

    private static String schedule(Awa node, String checks) {
        return schedule(node, "1s", checks);
    }

    private static String schedule(Awa node, String interval, String checks) {
        return node.command(
                "{level:'checks',command:{action:'schedule',interval:'" + interval + "',checks:" + checks + "}}");
    }

    private static CheckStatus check(Awa node, String name) {
        return node.status().sections().of(Section.CHECKS).stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String problem(Awa node, String name) {
        return check(node, name).problem().orElse("");
    }
}
