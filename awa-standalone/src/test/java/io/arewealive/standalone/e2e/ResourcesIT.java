package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.MarkerAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resources and fence agents on real servers, with agents of the test. */
class ResourcesIT {
    private static final String FENCE = """
            #!/bin/sh
            cd "${0%/*}"
            eval "$(cat)"
            [ "$password" = right ] || { echo "login failed" >&2; exit 1; }
            if [ "$action" = off ]; then echo "$nodename" >>fenced; rm -f ./*."$nodename"; fi
            """;

    @TempDir
    private Path home;

    @Test
    void runsResourcesAndFencesTheirHostOnce() throws Exception {
        MarkerAgent agent = MarkerAgent.in(home);
        assertTrue(Files.writeString(home.resolve("fence"), FENCE).toFile().setExecutable(true));
        writeFenceFile("wrong");
        String settings = "awa.lease=6s\nawa.packages.fence=" + home.resolve("fence.conf") + "\nawa.packages.watchdog="
                + home.resolve("none") + "\n";
        try (LaunchedCluster servers =
                LaunchedCluster.of(home, 3, server -> MarkerPackage.configure(server, home, settings))) {
            LaunchedServer viewer = servers.server(1);
            awaitText(viewer, "status", "cannot be fenced from db-1");
            awaitText(viewer, "events", "login failed");
            awaitText(viewer, "doctor", "db-3 cannot be fenced");
            writeFenceFile("right");
            awaitText(viewer, "doctor", "the fence device of db-3 responds");

            LaunchedServer.Result refused = init(viewer, "db", agent.resources("disk prot=1"));
            assertTrue(refused.code() != 0 && refused.err().contains("it has no parameter prot"), refused::toString);
            assertEquals(
                    0,
                    init(viewer, "mail", agent.resources("mail") + "watchdog = yes\n")
                            .code());
            awaitText(viewer, "status", "db-2 does not start it: the watchdog");
            for (String action : List.of("start", "stop")) {
                agent.on("disk", action, "echo INFO: $1 with $OCF_RESKEY_password >&2");
            }
            assertEquals(
                    0,
                    init(viewer, "db", agent.resources("disk password=hidden", "db"))
                            .code());
            assertEquals(0, viewer.awa("package", "move", "db", "db-2").code());

            write("db", agent.resources("other", "db"));
            assertEquals(0, viewer.awa("package", "move", "db", "db-3").code());
            assertTrue(
                    agent.runs("other", "db-3") && !agent.runs("disk", "db-2"), "a run is stopped as it was started");
            // AWA does not wait for the output of a successful start, so only the stop output is certain to be logged.
            await().atMost(Duration.ofMinutes(1))
                    .until(servers.server(2)::log, log -> log.contains("db: INFO: stop with ***"));
            assertFalse(servers.server(2).log().contains("with hidden"), servers.server(2)::log);

            assertEquals(0, init(viewer, "web", agent.resources("web")).code());
            assertEquals(0, viewer.awa("package", "move", "web", "db-3").code());
            agent.on("db", "stop", "[ $AWA_NODE != db-3 ] || exit 1");
            agent.on("web", "stop", "[ $AWA_NODE != db-3 ] || exit 1");
            servers.server(3).signal("STOP");
            for (String name : List.of("db", "web")) {
                await().atMost(Duration.ofMinutes(1)).until(() -> agent.runs(name, "db-1") || agent.runs(name, "db-2"));
            }
            servers.server(3).kill9();

            assertEquals(List.of("db-3"), Files.readAllLines(home.resolve("fenced")));
            awaitText(viewer, "events", "has fenced db-3");
            assertFalse(agent.calls().contains("start mail"));
            awaitText(viewer, "status", "AWA has powered off its host");

            assertEquals(64, viewer.awa("package", "fence", "db-2").code());
            assertEquals(1, viewer.awa("package", "fence", "db-9", "--force").code());
            assertEquals(0, viewer.awa("package", "fence", "db-3", "--force").code());
            assertEquals(List.of("db-3", "db-3"), Files.readAllLines(home.resolve("fenced")));
        }
    }

    private void writeFenceFile(String password) throws IOException {
        Files.write(
                home.resolve("fence.conf"),
                Stream.of(1, 2, 3)
                        .map(number -> "db-" + number + " = " + home.resolve("fence") + " password=" + password)
                        .toList());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(home.resolve("packages/" + name + ".properties"), text);
    }

    private LaunchedServer.Result init(LaunchedServer server, String name, String text) throws IOException {
        return server.awa("package", "init", write(name, text).toString());
    }

    private static void awaitText(LaunchedServer server, String command, String expected) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = server.awa(command).out();
            assertTrue(text.contains(expected), text);
        });
    }
}
