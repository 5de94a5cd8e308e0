package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Different notations of addresses, and host names with several addresses. */
@Tag("A2")
class AddressesIT {

    @TempDir
    private Path home;

    private LaunchedServer first;
    private LaunchedServer second;

    @BeforeEach
    void prepare() {
        first = new LaunchedServer(home, "db-1").withoutDatabase();
        second = new LaunchedServer(home, "db-2").withoutDatabase();
    }

    @AfterEach
    void close() {
        second.close();
        first.close();
    }

    @Test
    @Tag("long")
    void triesAllAddressesOfHostName() throws Exception {
        first.start("--first").awaitServing();
        Path hosts = Files.writeString(
                home.resolve("hosts"),
                "127.0.0.9 any.test\n::1 any.test\n127.0.0.1 any.test\n127.0.0.8 any.test\n127.0.0.1 localhost\n");

        second.startBy(
                List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + hosts),
                "--join",
                "nobody.test:" + first.port() + ",any.test:" + first.port());

        awaitBothOnline();
    }

    @Test
    void acceptsIpv6AddressesWithAndWithoutBrackets() throws Exception {
        write(first, "::1");
        write(second, "[::1]");
        first.startBy(List.of("env", "AWA_BIND=::1"), "--first").awaitServing();

        second.startBy(List.of("env", "AWA_BIND=[::1]"), "--join", "[::1]:" + first.port());

        awaitBothOnline();
        assertTrue(first.log().contains(" serves at [::1]:" + first.port()), first::log);
        assertTrue(second.awa("node", "list").out().contains("::1"), second.awa("node", "list")::toString);
    }

    private void awaitBothOnline() {
        second.awaitServing();
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> second.status().getJsonObject("summary").getInt("online") == 2);
        assertEquals(2, first.status().getJsonArray("nodes").size());
    }

    private static void write(LaunchedServer server, String host) throws IOException {
        Files.writeString(
                server.directory().resolve("cluster_info.json"),
                "{\"my_name\": \"" + server.name() + "\", \"my_host\": \"" + host + "\", \"my_port\": " + server.port()
                        + "}");
    }
}
