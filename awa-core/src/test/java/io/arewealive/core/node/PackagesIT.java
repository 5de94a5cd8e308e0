package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.failover.Packages;
import io.arewealive.kv.KvValue;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs a package on up to three nodes of one machine. Its program takes a lock, so that two running at once would be detected. */
@EnabledOnOs(OS.LINUX)
class PackagesIT {

    private static final String SCRIPT = """
            #!/bin/sh
            # Each node has its own file with the process id of the package.
            d=$(dirname "$0")/..
            pid=$d/$AWA_NODE.pid
            echo "$1 $AWA_NODE $AWA_TOKEN" >>"$d/calls"
            case $1 in
             start)
               [ ! -e "$d/$AWA_NODE.broken" ] || { echo "no licence" >&2; exit 3; }
               setsid sh -c 'echo $$ >"$1"; exec flock -n "$2" sleep 97550' x "$pid" "$d/lock" >/dev/null 2>&1 </dev/null &
               sleep 0.1
             ;;
             stop) kill "$(cat "$pid")"; rm "$pid" ;;
             status) [ -e "$pid" ] && kill -0 "$(cat "$pid")" ;;
            esac
            """;

    @TempDir
    Path directory;

    @Test
    @Tag("R14")
    @Tag("R15")
    @Tag("R20")
    void runsOnOneNodeAndMovesOnRequest() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_330, "a", "b", "c");
            Awa a = cluster.node("a");
            Packages packages = a.packages();
            packages.define(packages.newCommandId(), "db", Map.of("preferred_owner", "b"), Duration.ofSeconds(10))
                    .orElseThrow();
            await(a, "b");
            assertEquals(1, leaders(a), "the package has one leader, also after its stop timeout is known");

            packages.change(PackageChange.move("db", "c")).orElseThrow();
            long token = await(a, "c").token().orElseThrow();

            setDesiredState(
                    a, DesiredPackageState.DEFAULT.banned("c", Instant.now().plusSeconds(600)));
            PackageStatus back = await(a, "b");
            assertTrue(back.token().orElseThrow() > token);

            setMaintenance(a, "b", true);
            await(a, "a", "c");
            setMaintenance(a, "b", false);

            for (int times = 0; times < 5; times++) { // commands may arrive before all nodes know the new state
                stop(a, halted -> true);
                setDesiredState(a, DesiredPackageState.DEFAULT);
                await(a, "a", "b", "c");
            }

            stop(a, halted -> halted.candidates().isEmpty());
            assertEquals(List.of(), running());
            setDesiredState(a, DesiredPackageState.DEFAULT);
            await(a, "b"); // the preferred node gets the package, whichever node learns of it first
            cluster.node("b").close();
            cluster.nodes.remove("b");
            PackageStatus takenOver = await(a, "a", "c");
            assertTrue(takenOver.reasons().get(0).startsWith("b held it: it resigned"), takenOver::toString);
        }
        assertEquals(List.of(), running(), "a clean stop leaves no program running");
    }

    @Test
    @Tag("R17")
    void runsElsewhereAfterFailures() throws Exception {
        try (var cluster = cluster()) {
            Files.writeString(directory.resolve("a.broken"), "");
            cluster.startAll(18_340, "a", "b");
            Awa a = cluster.node("a");
            write(a, PackageRecords.DEFINITIONS.key("db"), KvValue.of("{\"v\":1,\"prefer\":[\"a\"],\"restarts\":2}"));

            await(a, "b");
            assertEquals(
                    3,
                    calls().lines().filter(call -> call.startsWith("start a ")).count());
        }
    }

    /** The node pauses after a failure, and does not take over the package when others release it. */
    @Test
    @Tag("R20")
    void returnsFromNodeWhereItFails() throws Exception {
        try (var cluster = cluster()) {
            Files.writeString(directory.resolve("a.broken"), "");
            cluster.startAll(18_350, "a", "b");
            Awa a = cluster.node("a");
            write(
                    a,
                    PackageRecords.DEFINITIONS.key("db"),
                    KvValue.of("{\"v\":1,\"pace\":\"1s\",\"restarts\":1,\"prefer\":[\"b\"]}"));
            await(a, "b");

            setDesiredState(a, DesiredPackageState.DEFAULT.movedTo("a"));

            awaiting().until(() -> calls().contains("start a "));
            awaiting()
                    .until(() -> Pattern.compile("(?s)start a .*(status b \\d+\n)\\1\\1\\1")
                            .matcher(calls())
                            .find());

            assertIsIgnoredInMaintenance(a);
        }
    }

    /** Kills the program on b while the package is in maintenance. AWA must not restart it. */
    private void assertIsIgnoredInMaintenance(Awa a) throws IOException {
        var window = new ResourceMaintenance(Instant.now().plusSeconds(600), "new disk");
        setDesiredState(a, DesiredPackageState.DEFAULT.resting(Optional.of(window)));
        awaiting()
                .until(() -> a.status().problems().stream()
                        .anyMatch(problem -> problem.message().contains("(new disk): it is not checked")));
        String pid = Files.readString(directory.resolve("b.pid")).strip();
        assertTrue(ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly());
        String before = Awaitility.await()
                .during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(20))
                .until(this::calls, new StableText()::isUnchanged);
        assertEquals(PackageState.RUNNING, shown(a).orElseThrow().state(), "the last known state");

        setDesiredState(a, DesiredPackageState.DEFAULT);

        awaiting().until(() -> calls().substring(before.length()).contains("start b"));
    }

    /** Detects whether a text has changed since the previous call. */
    private static final class StableText {
        private String last = "";

        private boolean isUnchanged(String text) {
            boolean same = text.equals(last);
            last = text;
            return same;
        }
    }

    /** The package returns when the preferred node has been online for ten seconds. If it fails there, it does not return again. */
    @Test
    @Tag("R20")
    @Tag("long")
    void failsBackToPreferredNodeOnRequest() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_386, "a", "b");
            Awa a = cluster.node("a");
            write(
                    a,
                    PackageRecords.DEFINITIONS.key("db"),
                    KvValue.of("{\"v\":1,\"prefer\":[\"b\"],\"failback\":true}"));
            await(a, "b");
            cluster.node("b").close();
            await(a, "a");

            cluster.start("b", 18_387, false, 18_386);
            await(a, "b");

            Files.writeString(directory.resolve("b.broken"), "");
            cluster.node("b").close();
            long before = await(a, "a").token().orElseThrow();
            cluster.start("b", 18_387, false, 18_386);
            long after = awaiting().until(() -> await(a, "a").token().orElseThrow(), token -> token > before);
            Awaitility.await()
                    .during(Duration.ofSeconds(25))
                    .atMost(Duration.ofSeconds(40))
                    .until(() -> shown(a).orElseThrow().token().orElse(0) == after);
        }
    }

    private static long leaders(Awa awa) {
        return awa.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                .filter(event -> event.type() == EventType.LEADERSHIP)
                .count();
    }

    private String calls() throws IOException {
        return Files.readString(directory.resolve("calls"));
    }

    private TestCluster cluster() throws IOException {
        Path scripts = Files.createDirectories(directory.resolve("packages"));
        Path script = Files.writeString(scripts.resolve("db"), SCRIPT);
        assertTrue(script.toFile().setExecutable(true));
        return new TestCluster(directory, Transport.TCP).with("awa.packages", scripts.toString());
    }

    private static void stop(Awa awa, Predicate<PackageStatus> until) {
        setDesiredState(awa, DesiredPackageState.DEFAULT.running(false));
        awaiting()
                .until(() -> shown(awa)
                        .filter(db ->
                                db.state() == PackageState.HALTED && db.token().isEmpty())
                        .filter(until)
                        .isPresent());
    }

    private static void setDesiredState(Awa awa, DesiredPackageState desired) {
        write(awa, PackageRecords.DESIRED_STATES.key("db"), PackageRecords.DESIRED_STATES.write(desired));
    }

    private static void setMaintenance(Awa awa, String node, boolean isStart) {
        var maintenance = awa.maintenance();
        Optional<NodeId> which = awa.nodes().find(node).map(Node::id);
        var id = maintenance.newCommandId();
        assertTrue((isStart
                        ? maintenance.begin(id, which, Duration.ofMinutes(10), "", Duration.ofMinutes(1))
                        : maintenance.end(id, which, Duration.ofMinutes(1)))
                .isDone());
    }

    private static void write(Awa awa, String key, KvValue value) {
        awaiting().until(() -> awa.keyValue().set(key, value).isDone());
    }

    /** Waits until the package runs on one of these nodes. */
    private static PackageStatus await(Awa awa, String... nodes) {
        return awaiting()
                .until(
                        () -> shown(awa),
                        db -> db.filter(each -> each.state() == PackageState.RUNNING
                                        && List.of(nodes).contains(each.node().orElse("")))
                                .isPresent())
                .orElseThrow();
    }

    private static Optional<PackageStatus> shown(Awa awa) {
        return awa.status().sections().of(Section.PACKAGES).stream()
                .filter(each -> each.name().equals("db"))
                .findFirst();
    }

    private static List<String> running() {
        return ProcessHandle.allProcesses()
                .flatMap(each -> each.info().commandLine().stream())
                .filter(line -> line.endsWith("sleep 97550"))
                .toList();
    }
}
