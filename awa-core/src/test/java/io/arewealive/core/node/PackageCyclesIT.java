package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Section;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops a package repeatedly, {@code -Dtest.cycles=N} times, and asserts that nothing is left behind. */
@EnabledOnOs(OS.LINUX)
class PackageCyclesIT {

    private static final int CYCLES = Integer.getInteger("test.cycles", 100);

    /** The program forks into the background, so that AWA must kill and reap it. */
    private static final String SCRIPT = """
            #!/bin/sh
            mark=$(dirname "$0")/mark
            case $1 in
             start) (setsid sleep 97530 >/dev/null 2>&1 </dev/null &); touch "$mark" ;;
             stop) rm -f "$mark" ;;
             status) [ -e "$mark" ] ;;
            esac
            """;

    /** The same package as a properties file. */
    private static final String FILE = """
            start = (setsid sleep 97530 >/dev/null 2>&1 </dev/null &); touch MARK
            stop = rm -f MARK
            status = [ -e MARK ] || exit 3
            """;

    @TempDir
    Path directory;

    @Test
    void leavesNothingBehindAfterThreeCycles() throws Exception {
        Files.writeString(
                directory.resolve("db.properties"),
                FILE.replace("MARK", directory.resolve("mark").toString()));
        repeat(3, 18_440);
    }

    @Test
    @Tag("long")
    void leavesNothingBehindAfterManyCycles() throws Exception {
        assertTrue(Files.writeString(directory.resolve("db"), SCRIPT).toFile().setExecutable(true));
        repeat(CYCLES, 18_441);
    }

    @Test
    void stopByTheSupervisorIsNoFailureOfThePackage() throws Exception {
        Path mark = directory.resolve("mark");
        Files.writeString(directory.resolve("db.properties"), FILE.replace("MARK", mark.toString()));
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.packages", directory.toString())
                .with("awa.lease", "1s")) {
            Awa a = cluster.startAll(18_442, "a").node("a");
            write(a, PackageRecords.DEFINITIONS.key("db"), PackageRecords.DEFINITIONS.write(PackageDefinition.DEFAULT));
            setRunning(a, true, PackageState.RUNNING);
            List<String> states = new CopyOnWriteArrayList<>();
            a.addListener(event -> states.add(event.details().getOrDefault("state", "")));
            long supervisor =
                    Long.parseLong(Files.readString(cluster.directoryOf("a").resolve("run/packages/pid")));

            assertTrue(Processes.signal(supervisor, "STOP"));
            awaiting()
                    .during(Duration.ofSeconds(2))
                    .until(() -> true); // its permission expires, but the lease does not
            assertTrue(Processes.signal(supervisor, "CONT"));

            awaiting().until(() -> states.contains("failed") || states.contains("starting"));
            assertFalse(states.contains("failed"), states::toString);
        }
    }

    private void repeat(int cycles, int port) throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.packages", directory.toString())
                .with("awa.lease", "1s")) {
            Awa a = cluster.startAll(port, "a").node("a");
            write(a, PackageRecords.DEFINITIONS.key("db"), PackageRecords.DEFINITIONS.write(PackageDefinition.DEFAULT));
            cycle(a);
            Awaitility.await() // helpers of the previous command end within its timeout
                    .during(Duration.ofMillis(2_500))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> true);
            cycle(a);
            assertEquals(
                    List.of(),
                    a.exec().past().stream()
                            .filter(each -> each.what().endsWith("start") && !each.isDone())
                            .toList());
            Map<String, Long> before = count(cluster.directoryOf("a"));
            long begin = System.nanoTime();

            for (int i = 0; i < cycles; i++) {
                cycle(a);
            }

            System.out.printf("%d starts and stops in %d s%n", cycles, (System.nanoTime() - begin) / 1_000_000_000);
            awaiting().untilAsserted(() -> {
                Map<String, Long> after = count(cluster.directoryOf("a"));
                System.out.println(before + " before, " + after + " after");
                after.forEach((what, number) ->
                        assertTrue(number <= before.getOrDefault(what, 0L), what + ": " + before + " " + after));
            });
            assertEquals(0L, count(cluster.directoryOf("a")).get("children that have ended"));
        }
    }

    private static void cycle(Awa awa) {
        setRunning(awa, true, PackageState.RUNNING);
        setRunning(awa, false, PackageState.HALTED);
    }

    private static void setRunning(Awa awa, boolean runs, PackageState state) {
        write(
                awa,
                PackageRecords.DESIRED_STATES.key("db"),
                PackageRecords.DESIRED_STATES.write(DesiredPackageState.DEFAULT.running(runs)));
        awaiting()
                .until(() -> awa.status().sections().of(Section.PACKAGES).stream()
                        .anyMatch(db -> db.state() == state && db.token().isPresent() == runs));
    }

    private static void write(Awa awa, String key, KvValue value) {
        awaiting().until(() -> awa.keyValue().set(key, value).isDone());
    }

    /**
     * Counts the resources of this process and the remains of its packages. Other tests may run at the same time, so only resources of
     * packages are counted.
     */
    private static Map<String, Long> count(Path data) throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        counts.put(
                "threads",
                Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .filter(
                                name -> name.matches(
                                        "awa-(package|address|stop-replies|stop-supervisor|output|errors|exec|leader|fence).*-a\\b.*"))
                        .count());
        counts.put(
                "pipes",
                files(Path.of("/proc/self/fd")).filter(PackageCyclesIT::isPipe).count());
        counts.put("marks", files(data.resolve("run/packages")).count());
        counts.put(
                "sleeping",
                ProcessHandle.allProcesses()
                        .flatMap(each -> each.info().commandLine().stream())
                        .filter(line -> line.endsWith("sleep 97530"))
                        .count());
        String self = Long.toString(ProcessHandle.current().pid());
        counts.put(
                "children that have ended",
                files(Path.of("/proc"))
                        .filter(each -> each.getFileName().toString().matches("\\d+"))
                        .map(PackageCyclesIT::stat)
                        .filter(stat -> stat.length > 1 && stat[0].equals("Z") && stat[1].equals(self))
                        .count());
        return counts;
    }

    private static Stream<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList().stream();
        }
    }

    private static boolean isPipe(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("pipe:");
        } catch (IOException e) {
            return false; // closed in the meantime
        }
    }

    /** Returns the fields of a process from its state on: the state, the parent and so on. */
    private static String[] stat(Path process) {
        try {
            String line = Files.readString(process.resolve("stat"), java.nio.charset.StandardCharsets.ISO_8859_1);
            return line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        } catch (IOException e) {
            return new String[0];
        }
    }
}
