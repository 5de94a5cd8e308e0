package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.JavaDatabase;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades three nodes one after the other, from the previous release. */
@Tag("long")
@Timeout(900)
class ExclusiveWorkUpgradeIT {

    /** Each run takes longer than the interval, so one is almost always in progress. A lock of the kernel shows an overlap. */
    private static final String JOB = """
            import io.arewealive.Awa;
            import io.arewealive.failover.Schedule;
            import java.io.*;
            import java.time.Duration;

            class Job {
                public static void main(String... args) throws Exception {
                    var out = new PrintStream(new FileOutputStream("runs", true), true);
                    var builder = Awa.builder().name(args[0]).set("awa.node.port", args[1]).set("awa.store", "none");
                    if (args[2].startsWith("jdbc:")) {
                        var database = new org.hsqldb.jdbc.JDBCDataSource();
                        database.setUrl(args[2]);
                        database.setUser("awa");
                        database.setPassword("");
                        builder.database(database).inMemory();
                    } else {
                        builder.bootstrap(args[2].split(","));
                    }
                    try (Awa awa = builder.start()) {
                        awa.failover().schedule("job", Schedule.every(Duration.ofSeconds(1)), due -> {
                            try (var file = new FileOutputStream("lock")) {
                                out.print((file.getChannel().tryLock() == null ? "overlap " : "run ") + due + "\\n");
                                Thread.sleep(1_500);
                            }
                        });
                        while (awa.status().summary().online() < 3 || awa.status().voters().size() < 3) {
                            Thread.sleep(50);
                        }
                        out.print("ready\\n");
                        System.in.read();
                    }
                }
            }
            """;

    private static EarlierRelease earlier;

    @TempDir
    private Path home;

    private final List<Integer> ports = Stream.generate(Ports::free).limit(3).toList();

    @BeforeAll
    static void buildPreviousRelease() throws Exception {
        earlier = EarlierRelease.previous();
    }

    /** Each server runs the package when it ends, and the package moves between the versions in both directions. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void packageNeitherRunsTwiceNorIsLost(boolean kill) throws Exception {
        var disk = new MarkerPackage(home, "disk");
        try (var servers = new LaunchedCluster(Stream.of("db-1", "db-2", "db-3")
                .map(name -> new LaunchedServer(home, name))
                .toList())) {
            for (LaunchedServer server : servers.servers()) {
                MarkerPackage.configure(server, home, "");
                earlier.start(server, servers.server(1));
            }
            servers.awaitAllOnline();
            assertEquals(
                    0,
                    earlier.awa(servers.server(1), "package", "init", disk.write())
                            .code());
            disk.awaitState(servers.server(1), "running .*");

            for (LaunchedServer next : servers.servers()) {
                move(next);
                if (kill) {
                    next.kill9();
                } else {
                    assertEquals(0, next.stop());
                }
                disk.awaitState(
                        servers.server(next.equals(servers.server(1)) ? 2 : 1), "running on (?!" + next.name() + ").*");
                servers.restore();
                move(next);
            }

            assertEquals(List.of(), disk.calls("twice|fence .*"));
            assertTrue(disk.has("on.db-3"));
            servers.server(1).awaitHealthy();
        }
    }

    private static void move(LaunchedServer to) {
        LaunchedServer.Result moved = to.awa("package", "move", "disk", to.name(), "--once");
        assertEquals(0, moved.code(), moved::toString);
    }

    @Test
    void jobNeitherRunsTwiceNorIsLost() throws Exception {
        upgradeJob(ports.stream().map(each -> "127.0.0.1:" + each).collect(Collectors.joining(",")));
    }

    @Test
    void jobInDatabaseNeitherRunsTwiceNorIsLost() throws Exception {
        try (var database = JavaDatabase.hsqldb().orElseThrow()) {
            upgradeJob(database.url());
        }
    }

    /** @param peers the addresses of the instances, or the URL of their database */
    private void upgradeJob(String peers) throws Exception {
        Files.writeString(home.resolve("Job.java"), JOB);
        Files.writeString(home.resolve("runs"), "");
        List<Process> processes = new ArrayList<>();
        try {
            for (int port : ports) {
                processes.add(startJob(earlier.classPath(), port, peers));
            }
            for (int i = 0; i < ports.size(); i++) {
                awaitRuns(processes.size());
                processes.get(i).getOutputStream().close();
                assertTrue(processes.get(i).waitFor(1, TimeUnit.MINUTES));
                processes.add(startJob(System.getProperty("java.class.path"), ports.get(i), peers));
            }
            awaitRuns(processes.size());

            List<String> runs = lines("run ");
            assertEquals(runs.stream().distinct().sorted().toList(), runs);
            assertEquals(List.of(), lines("overlap "));
        } finally {
            for (Process process : processes) {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private void awaitRuns(int starts) throws IOException {
        await().atMost(LaunchedServer.LONGEST).until(() -> lines("ready").size() == starts);
        int before = lines("run ").size();
        await().atMost(LaunchedServer.LONGEST).until(() -> lines("run ").size() >= before + 6);
    }

    private List<String> lines(String prefix) throws IOException {
        return Files.readAllLines(home.resolve("runs")).stream()
                .filter(line -> line.startsWith(prefix))
                .toList();
    }

    private Process startJob(String classPath, int port, String peers) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(LoopbackOnly.javaOptions());
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-cp", classPath, "Job.java", "web-" + port, Integer.toString(port)));
        command.add(peers);
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve(port + ".log").toFile()))
                .start();
    }
}
