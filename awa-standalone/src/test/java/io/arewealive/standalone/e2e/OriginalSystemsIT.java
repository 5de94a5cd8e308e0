package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users of are-we-alive, lite-raft and gossipcheck type out of habit. */
class OriginalSystemsIT {

    @TempDir
    private Path home;

    @Test
    @Tag("netns")
    void serverOnLoopbackSaysThatOtherHostsCannotReachIt() throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1").withoutDatabase()) {
            Files.writeString(
                    server.directory().resolve("cluster_info.json"),
                    "{\"my_name\": \"first\", \"my_host\": \"192.0.2.1\", \"my_port\": \"7900\"}");

            server.startBy(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"), "--first")
                    .awaitServing()
                    .stop();

            assertTrue(server.log().contains("serves at 127.0.0.1:7900"), server::log);
            assertTrue(
                    server.log().contains("cannot reach it at 192.0.2.1:7900. To allow that, run \"awa init\""),
                    server::log);
        }
    }

    @Test
    void initKeepsNameAndAddressOfClusterInfo() throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-2")) {
            done(server.awa("init"));

            String settings = Files.readString(server.directory().resolve("node.properties"));
            assertTrue(
                    settings.contains("awa.node.name=db-2\n") && settings.contains("awa.node.port=" + server.port()),
                    settings);
            done(server.awa("init"));
        }
    }

    @Test
    void initNamesTheFileOfAnInvalidValueAndKeepsLocalhostOnLoopback() throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            Path file = server.directory().resolve("cluster_info.json");
            Files.writeString(file, "{\"my_name\": \"Web Server 1\", \"my_host\": \"localhost\"}");
            LaunchedServer.Result refused = server.awa("init");
            assertTrue(refused.code() == 64 && refused.err().contains("cluster_info.json"), refused::toString);

            LaunchedServer.Result made = done(server.awa("init", "--name", "web-1"));

            assertTrue(made.out().contains("(as specified)"), made::toString);
            assertTrue(Files.readString(server.directory().resolve("node.properties"))
                    .contains("awa.bind=127.0.0.1\n"));
        }
    }

    @Test
    void commandsAcceptTheirSpellingAndNameTheOtherIntention() throws Exception {
        try (LaunchedCluster cluster = LaunchedCluster.of(home, 3, server -> {
            Agent.prepare(server.withoutDatabase());
            PackageRows.prepare(server, home);
        })) {
            LaunchedServer server = cluster.server(1);
            Files.writeString(
                    server.directory().resolve("checks.json"), "{\"usual\": {\"type\": \"load\", \"max\": \"1000\"}}");
            assertTrue(server.awa("check", "-file=checks.json").out().contains("usual"));
            Files.writeString(
                    server.directory().resolve("ile=checks.json"),
                    "{\"odd\": {\"type\": \"load\", \"max\": \"1000\"}}");
            assertTrue(server.awa("local-check", "-file=checks.json").out().contains("odd"));

            done(server.awa("package", "init", home.resolve("packages/web").toString()));
            LaunchedServer.Result stopped = done(server.awa("package", "stop", "web"));
            assertTrue(stopped.err().contains("awa package move web NODE --once"), stopped::toString);
            LaunchedServer.Result moved = done(server.awa("package", "move", "web", "db-2", "--once"));
            assertTrue(moved.err().contains("awa package unbind web"), moved::toString);

            LaunchedServer.Result removed = done(server.awa("member", "remove", "db-3"));
            assertTrue(removed.err().contains("awa node delete db-3"), removed::toString);
            assertTrue(removed.err().contains("votes now"), removed::toString);
        }
    }

    private static LaunchedServer.Result done(LaunchedServer.Result result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
