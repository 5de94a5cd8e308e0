package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Postgres;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers with a tie-breaker that is not a server. Either server is killed, while writes and leaderships continue. */
@Tag("C4")
@Tag("C18")
class PairIT {

    @TempDir
    private Path home;

    /** {@link PagesIT} tests two services that share a directory. */
    @Test
    @Tag("long")
    void survivesLossOfEitherServerWithSharedDirectory() throws IOException {
        killEither("awa.tie-breaker=file:" + Files.createDirectory(home.resolve("mounted")));
    }

    @Test
    @Tag("long")
    void survivesLossOfEitherServerWithPostgres() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        Assumptions.assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (Postgres database = installed.get()) {
            addDriver();
            killEither("awa.tie-breaker=" + database.url() + "\nawa.tie-breaker.user=awa");
        }
    }

    private void killEither(String settings) throws IOException {
        try (LaunchedCluster pair = LaunchedCluster.of(home, 2, server -> {
            server.withoutDatabase();
            write(server.directory().resolve("awa.properties"), settings);
        })) {
            awaitPair(pair);
            int leader = pair.server(1).status().getString("leader").equals("db-1") ? 1 : 2;
            for (int lost : new int[] {leader, 3 - leader}) {
                LaunchedServer survivor = pair.server(3 - lost);
                long begin = System.nanoTime();
                pair.server(lost).kill9();
                LaunchedServer.Result set = survivor.awa("kv", "set", "lost-" + lost, "yes");
                System.out.printf("a write succeeded %d ms after the loss%n", (System.nanoTime() - begin) / 1_000_000);
                assertEquals(0, set.code(), () -> set + survivor.log());

                pair.restore();
                awaitPair(pair);
                assertEquals(
                        "yes",
                        pair.server(lost).awa("kv", "get", "lost-" + lost).out().strip());
            }
        }
    }

    /** Waits until both servers are voters and neither reports a problem, so that either may be lost. */
    private static void awaitPair(LaunchedCluster pair) {
        for (LaunchedServer server : pair.servers()) {
            await(server.name() + " tolerates the loss of the other server")
                    .atMost(LaunchedServer.LONGEST)
                    .untilAsserted(() -> {
                        JsonObject status = server.status();
                        assertEquals(2, status.getJsonArray("voters").size(), status::toString);
                        assertEquals(0, status.getJsonArray("problems").size(), status::toString);
                    });
        }
    }

    /** Installs the JDBC driver in the directory that the manual names. */
    private static void addDriver() throws Exception {
        Path jar = Path.of(Class.forName("org.postgresql.Driver")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path drivers = Files.createDirectories(Path.of("target", "awa", "drivers"));
        Path copy = Files.createTempFile(drivers, "postgresql", ".copy");
        Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING);
        Files.move(copy, drivers.resolve("postgresql.jar"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text + "\n");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
