package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.runtime.ReachabilityCheckIT;
import io.arewealive.core.settings.FileOwnerCheck;
import io.arewealive.failover.Schedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts and restarts two nodes as a container would: with only loopback, a user without a name, translated system messages, a debug port,
 * and no place for the default directory.
 */
@EnabledOnOs(OS.LINUX)
class UnusualHostIT {
    private static final String NAMESPACES =
            "unshare -rn sh -c 'ip link set lo up && exec unshare --map-user=54321 \"$@\"' sh \"$@\"";

    @TempDir
    Path home;

    @Test
    void nodesWorkAndLogNoWarning() throws Exception {
        assumeTrue(run("true") == 0, "needs user namespaces and iproute2");
        Files.createFile(home.resolve("awa-data"));

        int code = run(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName());

        String log = Files.readString(home.resolve("log"));
        assertEquals(0, code, log);
        assertTrue(log.contains("job report (every 24h) runs next at"), log);
        assertEquals(
                List.of(),
                log.lines().filter(line -> line.matches(".* (WARN|ERROR) .*")).toList(),
                log);
    }

    private int run(String... command) throws Exception {
        var builder = new ProcessBuilder(
                        Stream.concat(Stream.of("sh", "-c", "exec " + NAMESPACES, "sh"), Stream.of(command))
                                .toList())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "LC_ALL",
                        "C.UTF-8",
                        "LANGUAGE",
                        "de",
                        "JAVA_TOOL_OPTIONS",
                        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:5005"));
        Process process = builder.start();
        try {
            return process.onExit().get(5, TimeUnit.MINUTES).exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) throws Exception {
        assertEquals(Optional.empty(), FileOwnerCheck.refusal(Path.of("awa-data")));
        ReachabilityCheckIT.assertRefusalIsRecognized();
        var database = new JdbcDataSource();
        database.setUrl("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1");
        Function<String, AwaBuilder> instance = name -> Awa.builder()
                .name(name)
                .database(database)
                .keysInDatabase()
                .set("awa.store", "none")
                .set("awa.liveness.suspect", "10s");
        for (int start = 0; start < 2; start++) {
            try (Awa one = instance.apply("one").data(Path.of("one")).start();
                    Awa two = instance.apply("two").start()) {
                two.failover().schedule("report", Schedule.every(Duration.ofDays(1)), due -> {});
                awaiting()
                        .until(() -> one.status().voters().size() == 2
                                && two.status().synced()
                                && !two.status().jobs().isEmpty());
            }
        }
    }
}
