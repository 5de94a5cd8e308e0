package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers, each with a driver in its own process. All drivers append their starts and stops to one log. */
class RemoteDriverIT {

    private static final String PROGRAM = """
            #!/bin/sh
            read -r up _ </proc/uptime
            echo "$up $1 $HOST_NAME $AWA_TOKEN" >>"$(dirname "$0")/acts"
            """;

    /** The same program in the configuration file of clustd's shell driver. */
    private static final String CLUSTD = """
            host: ws://127.0.0.1:3001
            secret: 'cluster secret'
            script:
              shell: /bin/sh
              cwd: .
              start: ./driver start
              stop: ./driver stop
              env:
                MY_VAR: 2
            """;

    private final List<Process> drivers = new ArrayList<>();

    @TempDir
    Path home;

    @AfterEach
    void stop() {
        drivers.forEach(Process::destroy);
        drivers.forEach(driver -> {
            try {
                assertTrue(driver.waitFor(1, java.util.concurrent.TimeUnit.MINUTES));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Test
    @Tag("C7")
    void driverStopsBeforeNextStartsAfterKillOrHang() throws Exception {
        Path program = Files.writeString(home.resolve("driver"), PROGRAM);
        assertTrue(program.toFile().setExecutable(true));
        Path clustd = Files.writeString(home.resolve("config.yml"), CLUSTD);
        try (LaunchedCluster servers = LaunchedCluster.of(home, 3)) {
            for (LaunchedServer server : servers.servers()) {
                ProcessBuilder builder = Launcher.builder(
                        server.directory(),
                        List.of(),
                        "driver",
                        drivers.isEmpty() ? "--clustd" : "--exec",
                        (drivers.isEmpty() ? clustd : program).toString(),
                        "--limit",
                        "2s",
                        "--data",
                        server.data().toString());
                builder.environment().put("HOST_NAME", server.name());
                drivers.add(builder.redirectErrorStream(true)
                        .redirectOutput(home.resolve(server.name() + ".driver").toFile())
                        .start());
            }
            String first = awaitLeader("");
            server(servers, first).kill9();
            String second = awaitLeader(first);
            servers.restore(); // without a quorum, no other driver would take over
            server(servers, second).signal("STOP");
            try {
                awaitLeader(second);
            } finally {
                server(servers, second).signal("CONT");
            }
            assertNeverTwoAtOnce();
        }
    }

    private static LaunchedServer server(LaunchedCluster servers, String name) {
        return servers.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until a driver other than the former one was the last to start, and returns the name of its server. */
    private String awaitLeader(String previous) {
        return await("another driver has started")
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> acts().stream()
                                .filter(act -> act[1].equals("start"))
                                .reduce((earlier, later) -> later)
                                .map(act -> act[2])
                                .orElse(""),
                        name -> !name.isEmpty() && !name.equals(previous));
    }

    private void assertNeverTwoAtOnce() throws IOException {
        String acting = "";
        String last = "";
        String log = Files.readString(home.resolve("acts"));
        long token = 0;
        for (String[] act : acts()) {
            if (act[1].equals("start")) {
                assertEquals("", acting, () -> "two at once: " + String.join(" ", act));
                // After a late response of its server, a driver stops and starts again within one leadership.
                long least = act[2].equals(last) ? token : token + 1;
                assertTrue(Long.parseLong(act[3]) >= least, "a token that is not new:\n" + log);
                last = act[2];
                acting = act[2];
                token = Long.parseLong(act[3]);
            } else if (act[2].equals(acting)) {
                acting = "";
            }
        }
    }

    private List<String[]> acts() throws IOException {
        Path file = home.resolve("acts");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(line -> line.split(" ", -1))
                        .toList()
                : List.of();
    }
}
