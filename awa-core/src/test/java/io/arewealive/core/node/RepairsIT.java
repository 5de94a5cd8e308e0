package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckStatus;
import io.arewealive.check.CheckTerms;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.Reading;
import io.arewealive.node.NodeEdit;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Automatic restarts and the repairs of checks. A daemon is a file, and each command appends its name to a log. */
@Tag("G13")
@Tag("H10")
@EnabledOnOs(OS.LINUX)
class RepairsIT {

    @TempDir
    Path directory;

    private TestCluster withDaemon(String name) throws IOException {
        Path file = Files.createFile(directory.resolve(name));
        String key = "awa.services." + name + ".";
        return new TestCluster(directory, Transport.TCP)
                .with("awa.notify.hold", "1s")
                .with("awa.exec.mode", "shell")
                .with(key + "probe", "command")
                .with(key + "command", "test -f " + file + " || exit 2")
                .with(key + "interval", "1s")
                .with(key + "timeout", "1m")
                .with(key + "start", logged("start") + "; touch " + file)
                .with(key + "stop", logged("stop") + "; rm -f " + file);
    }

    private String logged(String what) {
        return "echo " + what + " >> " + directory.resolve("log");
    }

    private List<String> log() throws IOException {
        Path log = directory.resolve("log");
        return Files.exists(log) ? Files.readAllLines(log) : List.of();
    }

    @Test
    void restartsACrashedServiceAndReportsThatButObeysAStop() throws Exception {
        try (var cluster =
                withDaemon("web").with("awa.services.web.repair", "Restart").startAll(18_640, "a")) {
            Awa a = cluster.node("a");
            awaiting().until(() -> ServicesIT.shown(a, "web").isPresent());

            Files.delete(directory.resolve("web"));

            awaiting().until(() -> problems(a).equals(List.of("warning service-restarted")));
            awaiting()
                    .until(() -> events(a)
                            .anyMatch(event -> "raised".equals(event.details().get("alert_state"))));
            assertEquals(List.of("stop", "start"), log());
            assertEquals(
                    List.of("repair", "done"),
                    events(a)
                            .filter(event -> event.type() == EventType.ACTION)
                            .map(event -> event.details().get("state"))
                            .toList());

            a.monitoring().stop("web");
            awaiting()
                    .until(() -> ServicesIT.shown(a, "web")
                            .flatMap(ServiceStatus::problem)
                            .orElse("")
                            .contains("not restarted: a stop"));
            assertEquals(List.of("stop", "start", "stop"), log());

            a.monitoring().start("web");
            awaiting()
                    .until(
                            () -> ServicesIT.shown(a, "web").map(ServiceStatus::code),
                            Optional.of(StateCode.RUNNING)::equals);
            assertEquals(List.of(), problems(a));
        }
    }

    @Test
    void checkThatNamesAServiceObeysItsStop() throws Exception {
        try (var cluster = withDaemon("web").startAll(18_641, "a")) {
            Awa a = cluster.node("a");
            Path web = directory.resolve("web");
            awaiting().until(() -> ServicesIT.shown(a, "web").isPresent());
            schedule(
                    a,
                    "1s",
                    "{q:{type:'file_exists',path:'" + web + "',repairs:'web',cooldown:'0s',action:'" + logged("mend")
                            + "; touch " + web + "'}}");
            Files.delete(web);
            awaiting()
                    .until(() -> Files.exists(web)
                            && events(a).anyMatch(event -> event.message().startsWith("the action of check q")));
            assertTrue(
                    events(a).noneMatch(event -> event.type() == EventType.CHECK),
                    "a repair that succeeds is no alarm");

            a.monitoring().stop("web");

            awaiting().until(() -> check(a, "q").cause().orElse("").contains("stopped"));
            assertEquals(List.of("mend", "stop"), log());
        }
    }

    @Test
    void checkRepairsWithoutAQuorum() throws Exception {
        try (var cluster = withDaemon("web").startAll(18_646, "a", "b", "c")) {
            Awa a = cluster.node("a");
            Path web = directory.resolve("web");
            schedule(a, "1s", "{q:{type:'file_exists',path:'" + web + "','only-on':'a',action:'touch " + web + "'}}");
            awaiting()
                    .until(() ->
                            a.status().voters().size() == 3 && checks(a).equals(List.of("a " + StateCode.RUNNING)));
            cluster.cuts.cut(a.id());
            awaiting().until(() -> !a.status().quorum());

            Files.delete(web);

            awaiting().until(() -> Files.exists(web));
        }
    }

    @Test
    void serviceThatHasNotRunYetGetsTimeToStart() throws Exception {
        try (var cluster = withDaemon("web").with("awa.services.web.repair", "restart")) {
            Files.delete(directory.resolve("web"));
            Awa a = cluster.startAll(18_649, "a").node("a");

            awaiting()
                    .until(() -> ServicesIT.shown(a, "web")
                            .flatMap(ServiceStatus::problem)
                            .orElse("")
                            .contains("may still be starting"));

            assertEquals(List.of(), log());
        }
    }

    @Test
    void missingProgramIsRepairedOnceAndAFailedDependencyNever() throws Exception {
        try (var cluster = withDaemon("web").startAll(18_642, "a")) {
            Awa a = cluster.node("a");
            String missing = "type:'file_exists',path:'" + directory.resolve("missing") + "'";
            Path probes = directory.resolve("probes");
            schedule(
                    a,
                    "1s",
                    "{base:{" + missing + "},above:{" + missing + ",depends:'base',cooldown:'0s',action:'"
                            + logged("above") + "'}," + "program:{type:'command',command:'echo >> " + probes
                            + "; exit 127',cooldown:'0s',action:'" + logged("program") + "; false'}}");

            awaiting()
                    .until(() -> Files.exists(probes)
                            && Files.readAllLines(probes).size() > 9
                            && check(a, "above").cause().isPresent());

            assertEquals(List.of("program"), log());
        }
    }

    @Test
    void checkRunsOnlyOnItsNodesAndASingleRunRefreshesIt() throws Exception {
        try (var cluster = withDaemon("web").startAll(18_643, "web-1", "witness")) {
            Awa node = cluster.node("witness");
            Path file = directory.resolve("file");
            String checks = "{\"q\":{\"type\":\"file_exists\",\"path\":\"" + file + "\",\"only-on\":\"web-*\"}}";
            assertTrue(node.command(scheduling("1h", checks.replace("web-*", "wbe-*")))
                    .contains("matches no node"));
            schedule(node, "1h", checks);
            awaiting().until(() -> checks(node).equals(List.of("web-1 " + StateCode.WRONG_ANSWER)));

            Files.createFile(file);
            String run = node.checks().begin(checks, CheckTerms.ALL).id();

            CheckRun result = awaiting().until(() -> node.checks().follow(run, 0, Duration.ZERO), CheckRun::isComplete);
            assertEquals(
                    List.of("web-1"),
                    result.results().stream().map(CheckResult::node).toList());
            awaiting().until(() -> checks(node).equals(List.of("web-1 " + StateCode.RUNNING)));

            node.nodes()
                    .update(cluster.node("web-1").id(), NodeEdit.none().withName("shop"))
                    .orElseThrow();
            awaiting()
                    .until(() -> node.status().problems().stream()
                            .anyMatch(each -> each.code() == ProblemCode.CHECK_UNMATCHED));
        }
    }

    @Test
    void roleOutlastsTheServerOfItsService() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongLease()) {
            withDatabase(cluster, "db1", "master").startAll(18_645, "a");
            Awa a = cluster.node("a");
            cluster.with("awa.services.db2.replication", "echo replicating");
            Awa b = withDatabase(cluster.with("awa.node.votes", "never"), "db2", "slave")
                    .start("b", Ports.free(), false, cluster.seen("a", "a").port());
            awaiting().until(() -> roles(a).equals(List.of("db1 master", "db2 slave")));
            a.monitoring().switchMaster("db2");
            awaiting()
                    .until(() -> roles(a).equals(List.of("db1 slave", "db2 master"))
                            && a.status().sections().of(Section.ACTIONS).isEmpty());

            String prober = "awa/prober/" + b.id();
            b.close();
            awaiting().until(() -> a.nodes().delete(b.id(), true).isDone());
            awaiting()
                    .until(() -> a.keyValue().get(prober) instanceof Reading.Found<?> found
                            && found.value().equals(Optional.empty()));
            a.monitoring().addService(Service.named("later"), (now, timeout) -> Finding.RUNNING);
            awaiting().until(() -> ServicesIT.shown(a, "later").isPresent());

            assertEquals(List.of("db1 slave", "db2 master"), roles(a));
            assertTrue(a.command("{level:'services',command:{action:'promote',group:'db1'}}")
                    .contains("db2 is the master"));
            a.monitoring().deleteService("db2");
            awaiting().until(() -> roles(a).equals(List.of("db1 slave")));
        }
    }

    private static TestCluster withDatabase(TestCluster cluster, String name, String role) {
        Map.of(
                        "probe", "command", "command", "true", "timeout", "1m", "cluster", "db", "role", role,
                        "promote", "true", "demote", "true")
                .forEach((part, value) -> cluster.with("awa.services." + name + "." + part, value));
        return cluster;
    }

    private static List<String> roles(Awa node) {
        return node.status().sections().of(Section.SERVICES).stream()
                .filter(each -> each.cluster().equals("db"))
                .map(each -> each.name() + " " + each.role())
                .toList();
    }

    private static List<String> problems(Awa node) {
        return node.status().problems().stream()
                .filter(each -> each.subject().startsWith("service "))
                .map(each -> each.severity().word() + " " + each.code().word())
                .toList();
    }

    private static Stream<Event> events(Awa node) {
        return node.events().since(EventStream.CLUSTER, 0, 1_000).stream();
    }

    private static List<String> checks(Awa node) {
        return node.status().sections().of(Section.CHECKS).stream()
                .map(each -> each.node() + " " + each.code())
                .toList();
    }

    private static CheckStatus check(Awa node, String name) {
        return node.status().sections().of(Section.CHECKS).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String scheduling(String interval, String checks) {
        return "{level:'checks',command:{action:'schedule',interval:'" + interval + "',checks:" + checks + "}}";
    }

    private static void schedule(Awa node, String interval, String checks) {
        String answer = node.command(scheduling(interval, checks));
        assertTrue(answer.contains(StateCode.RUNNING.code()), answer);
    }
}
