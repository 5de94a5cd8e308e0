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
        try (Box box = new Box(home, "db-1").withoutDatabase()) {
            Files.writeString(
                    box.directory().resolve("cluster_info.json"),
                    "{\"my_name\": \"first\", \"my_host\": \"192.0.2.1\", \"my_port\": \"7900\"}");

            box.startBy(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"), "--first")
                    .awaitServing()
                    .stop();

            assertTrue(box.log().contains("serves at 127.0.0.1:7900"), box::log);
            assertTrue(
                    box.log().contains("cannot reach it at 192.0.2.1:7900. To allow that, run \"awa init\""), box::log);
        }
    }

    @Test
    void initKeepsNameAndAddressOfClusterInfo() throws Exception {
        try (Box box = new Box(home, "db-2")) {
            done(box.awa("init"));

            String settings = Files.readString(box.directory().resolve("node.properties"));
            assertTrue(
                    settings.contains("awa.node.name=db-2\n") && settings.contains("awa.node.port=" + box.port()),
                    settings);
            done(box.awa("init"));
        }
    }

    @Test
    void initNamesTheFileOfAnInvalidValueAndKeepsLocalhostOnLoopback() throws Exception {
        try (Box box = new Box(home, "db-1")) {
            Path file = box.directory().resolve("cluster_info.json");
            Files.writeString(file, "{\"my_name\": \"Web Server 1\", \"my_host\": \"localhost\"}");
            Box.Result refused = box.awa("init");
            assertTrue(refused.code() == 64 && refused.err().contains("cluster_info.json"), refused::toString);

            Box.Result made = done(box.awa("init", "--name", "web-1"));

            assertTrue(made.out().contains("(as specified)"), made::toString);
            assertTrue(
                    Files.readString(box.directory().resolve("node.properties")).contains("awa.bind=127.0.0.1\n"));
        }
    }

    @Test
    void commandsAcceptTheirSpellingAndNameTheOtherIntention() throws Exception {
        try (Boxes cluster = Boxes.of(home, 3, box -> {
            Agent.prepare(box.withoutDatabase());
            PackageRows.prepare(box, home);
        })) {
            Box box = cluster.box(1);
            Files.writeString(
                    box.directory().resolve("checks.json"), "{\"usual\": {\"type\": \"load\", \"max\": \"1000\"}}");
            assertTrue(box.awa("check", "-file=checks.json").out().contains("usual"));
            Files.writeString(
                    box.directory().resolve("ile=checks.json"), "{\"odd\": {\"type\": \"load\", \"max\": \"1000\"}}");
            assertTrue(box.awa("local-check", "-file=checks.json").out().contains("odd"));

            done(box.awa("package", "init", home.resolve("packages/web").toString()));
            Box.Result stopped = done(box.awa("package", "stop", "web"));
            assertTrue(stopped.err().contains("awa package move web NODE --once"), stopped::toString);
            Box.Result moved = done(box.awa("package", "move", "web", "db-2", "--once"));
            assertTrue(moved.err().contains("awa package unbind web"), moved::toString);

            Box.Result removed = done(box.awa("member", "remove", "db-3"));
            assertTrue(removed.err().contains("awa node delete db-3"), removed::toString);
            assertTrue(removed.err().contains("votes now"), removed::toString);
        }
    }

    private static Box.Result done(Box.Result result) {
        assertEquals(0, result.code(), result::toString);
        return result;
    }
}
