package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.packages.records.Definitions;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PlacementConstraints;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Three packages with placement constraints. Their scripts record each start, and the stop after it, even if it was interrupted. */
@EnabledOnOs(OS.LINUX)
class PlacedPackagesIT {

    private static final String SCRIPT = """
            #!/bin/sh
            d=$(dirname "$0")/..
            mark=$d/$AWA_PACKAGE.$AWA_NODE
            case $1 in
             start) echo "start $AWA_PACKAGE $AWA_NODE" >>"$d/calls"; while [ -e "$d/gate" ]; do sleep 0.05; done
               [ ! -e "$d/broken.$AWA_PACKAGE.$AWA_NODE" ] && touch "$mark" ;;
             stop) ! grep " $AWA_PACKAGE $AWA_NODE$" "$d/calls" | tail -1 | grep -q start || echo "stop $AWA_PACKAGE $AWA_NODE" >>"$d/calls"; rm -f "$mark" ;;
             status) [ -e "$mark" ] ;;
            esac
            """;

    @TempDir
    Path directory;

    private TestCluster cluster() throws IOException {
        return new TestCluster(directory, Transport.TCP)
                .withLongLease()
                .with("awa.packages", scripts().toString());
    }

    private Path scripts() throws IOException {
        Path scripts = Files.createDirectories(directory.resolve("packages"));
        for (String name : List.of("db", "web", "backup")) {
            assertTrue(Files.writeString(scripts.resolve(name), SCRIPT).toFile().setExecutable(true));
        }
        return scripts;
    }

    /** The package web, which is not frozen, shows when other nodes may take over. */
    @Test
    @Tag("R16")
    void frozenPackageContinuesWithoutQuorumAndStartsNowhereElse() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_370, "a", "b", "c");
            Awa a = cluster.node("a");
            Awa c = cluster.node("c");
            String definition = "{\"v\":1,\"stop\":\"1s\",\"pace\":\"1s\",\"prefer\":[\"c\"],\"quorumLoss\":\"%s\"}";
            write(a, PackageRecords.DEFINITIONS.key("db"), KvValue.of(definition.formatted("freeze")));
            write(a, PackageRecords.DEFINITIONS.key("web"), KvValue.of(definition.formatted("stop")));
            for (Awa node : List.of(a, c)) { // c may learn later than a that its reports are committed
                awaiting().until(() -> nodes(node).equals(Map.of("db", "c", "web", "c")));
            }

            cluster.cuts.cut(c.id());
            awaiting().until(() -> !nodes(a).getOrDefault("web", "c").equals("c"));
            assertEquals(List.of("start db c"), calls("db"));
            assertEquals(Map.of("db", "c"), nodes(c), "its own node knows that it runs");
            assertTrue(
                    a.status().problems().stream()
                            .anyMatch(problem -> problem.remedy().contains("awa package move db NODE --force")),
                    () -> a.status().problems().toString());

            cluster.cuts.cut(a.id()); // now no node has a quorum
            awaiting().until(() -> calls("web").size() == 4);
            assertEquals(List.of("start db c"), calls("db"));

            cluster.cuts.heal();
            awaiting().until(() -> nodes(a).size() == 2 && nodes(a).get("db").equals("c"));
            // c waits for the handover only if it has a quorum and sees another node online.
            awaiting().until(() -> c.status().synced() && c.status().summary().online() == 3);
            c.close();
            cluster.nodes.remove("c");
            assertEquals(
                    List.of("start db c", "stop db c", "start db"),
                    calls("db").stream()
                            .map(call -> call.replaceAll("start db [ab]", "start db"))
                            .toList());
        }
    }

    /** The package stops at once, and its next start ends only when the test allows it. */
    @Test
    void closeWaitsForTheNextStartOfAPackageThatStopsQuickly() throws Exception {
        try (var cluster = cluster()) {
            Awa a = cluster.startAll(18_375, "a", "b", "c").node("a");
            write(a, PackageRecords.DEFINITIONS.key("db"), KvValue.of("{\"v\":1,\"prefer\":[\"c\"]}"));
            awaiting().until(() -> nodes(a).equals(Map.of("db", "c")));
            // A closing node waits only if it knows another candidate, and c can start the package before there is one.
            awaiting()
                    .until(() -> cluster.node("c").status().sections().of(Section.PACKAGES).stream()
                            .anyMatch(each -> each.candidates().size() == 3));
            Path gate = Files.createFile(directory.resolve("gate"));

            var closed = CompletableFuture.runAsync(cluster.nodes.remove("c")::close);
            awaiting()
                    .until(() -> calls("db").stream()
                                    .dropWhile(call -> !call.equals("stop db c"))
                                    .count()
                            == 2);
            try {
                assertThrows(TimeoutException.class, () -> closed.get(1, TimeUnit.SECONDS));
            } finally {
                Files.delete(gate);
            }
            closed.get(1, TimeUnit.MINUTES);
        }
    }

    /** The only voter has no scripts and cannot run the package. */
    @Test
    @Tag("R21")
    void nonVotersRunPackages() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongLease()) {
            Awa a = cluster.startAll(18_380, "a").node("a");
            cluster.with("awa.packages", scripts().toString()).with("awa.node.votes", "never");
            cluster.start("b", 18_381, false, 18_380);
            cluster.start("c", 18_382, false, 18_380);
            define(a, "db", PlacementConstraints.NONE);
            String first = awaiting().until(() -> nodes(a).getOrDefault("db", ""), node -> !node.isEmpty());

            cluster.node(first).close();
            cluster.nodes.remove(first);

            assertEquals(
                    first.equals("b") ? "c" : "b",
                    awaiting().until(() -> nodes(a).getOrDefault("db", first), node -> !node.equals(first)));
            assertEquals(List.of("a"), a.status().voters());
        }
    }

    private List<String> calls(String name) throws IOException {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .filter(call -> call.contains(" " + name + " "))
                .toList();
    }

    @Test
    @Tag("R20")
    void respectsOrderAndPlacementConstraints() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_360, "a", "b", "c");
            Awa a = cluster.node("a");
            define(a, "db", new PlacementConstraints(List.of("web"), List.of(), List.of())); // web could run without db
            define(a, "web", new PlacementConstraints(List.of(), List.of("db"), List.of()));
            define(a, "backup", new PlacementConstraints(List.of(), List.of(), List.of("db")));
            Map<String, String> first = awaitAll(a);

            String free = List.of("a", "b", "c").stream()
                    .filter(node -> !first.containsValue(node))
                    .findFirst()
                    .orElseThrow();
            write(
                    a,
                    PackageRecords.DESIRED_STATES.key("db"),
                    PackageRecords.DESIRED_STATES.write(DesiredPackageState.DEFAULT.movedTo(free)));
            awaiting().until(() -> nodes(a).equals(Map.of("db", free, "web", free, "backup", first.get("backup"))));

            String next = nextOf(a, "db");
            assertTrue(!next.isEmpty() && next.equals(nextOf(a, "web")), next);

            cluster.node(free).close();
            cluster.nodes.remove(free);
            assertConstraintsHold(Files.readAllLines(directory.resolve("calls")));
        }
        assertConstraintsHold(Files.readAllLines(directory.resolve("calls")));
    }

    /** Replays all starts and stops: web runs only on the node of db, and backup never does. */
    private static void assertConstraintsHold(List<String> calls) {
        Map<String, String> running = new HashMap<>();
        for (String call : calls) {
            String[] words = call.split(" ", -1);
            if (words[0].equals("start")) {
                assertEquals(null, running.put(words[1], words[2]), calls::toString);
            } else {
                assertEquals(words[2], running.remove(words[1]), calls::toString);
            }
            String db = running.get("db");
            assertTrue(!running.containsKey("web") || running.get("web").equals(db), calls::toString);
            assertTrue(db == null || !db.equals(running.get("backup")), calls::toString);
        }
        assertTrue(calls.stream().filter(call -> call.startsWith("start web")).count() > 1, calls::toString);
    }

    @Test
    @Tag("R20")
    void newPredecessorAppliesFromItsOwnStart() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_370, "a", "b", "c");
            Awa a = cluster.node("a");
            define(a, "web", PlacementConstraints.NONE);
            awaiting().until(() -> nodes(a).containsKey("web"));

            define(a, "db", new PlacementConstraints(List.of("web"), List.of(), List.of()));
            awaiting().until(() -> nodes(a).size() == 2);
            assertEquals(List.of("start web", "start db"), actions());

            awaiting().until(() -> a.packages().change(PackageChange.stop("db")).isDone());
            awaiting().until(this::actions, List.of("start web", "start db", "stop web", "stop db")::equals);
        }
    }

    @Test
    @Tag("R20")
    void groupReturnsToItsNodeInMaintenanceIfOneOfItFailsEverywhereElse() throws Exception {
        try (var cluster = cluster()) {
            cluster.startAll(18_370, "a", "b", "c");
            Awa a = cluster.node("a");
            define(a, "db", new PlacementConstraints(List.of("web"), List.of("web"), List.of()));
            define(a, "web", PlacementConstraints.NONE);
            String home =
                    awaiting().until(() -> nodes(a), nodes -> nodes.size() == 2).get("db");
            for (String node : List.of("a", "b", "c")) {
                Files.createFile(directory.resolve((node.equals(home) ? "whole" : "broken") + ".web." + node));
            }

            awaiting()
                    .until(() -> a.maintenance()
                            .begin(
                                    a.maintenance().newCommandId(),
                                    Optional.of(cluster.node(home).status().viewerId()),
                                    Duration.ofHours(1),
                                    "",
                                    Duration.ofSeconds(5))
                            .isDone());

            awaiting()
                    .until(() ->
                            Collections.frequency(Files.readAllLines(directory.resolve("calls")), "start web " + home)
                                    == 2);
            awaiting().until(() -> nodes(a), Map.of("db", home, "web", home)::equals);
        }
    }

    private List<String> actions() throws IOException {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .map(call -> call.substring(0, call.lastIndexOf(' ')))
                .toList();
    }

    private static Map<String, String> awaitAll(Awa awa) {
        return awaiting().until(() -> nodes(awa), nodes -> nodes.size() == 3);
    }

    /** The node that would take over the package if its node were lost. */
    private static String nextOf(Awa awa, String name) {
        return awa.status().leaderships().stream()
                .filter(each -> each.name().equals("package." + name))
                .flatMap(each -> each.next().stream())
                .findFirst()
                .orElse("");
    }

    /** The nodes of all running packages by package name. */
    private static Map<String, String> nodes(Awa awa) {
        Map<String, String> nodes = new TreeMap<>();
        for (PackageStatus each : awa.status().sections().of(Section.PACKAGES)) {
            if (each.state() == PackageState.RUNNING) {
                nodes.put(each.name(), each.node().orElseThrow());
            }
        }
        return nodes;
    }

    private static void define(Awa awa, String name, PlacementConstraints constraints) {
        write(
                awa,
                PackageRecords.DEFINITIONS.key(name),
                PackageRecords.DEFINITIONS.write(Definitions.placed(constraints)));
    }

    private static void write(Awa awa, String key, KvValue value) {
        awaiting().until(() -> awa.keyValue().set(key, value).isDone());
    }
}
