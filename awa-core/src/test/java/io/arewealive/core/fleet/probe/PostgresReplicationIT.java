package io.arewealive.core.fleet.probe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.testkit.Postgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The manual's {@code replication} command for PostgreSQL, with a real primary and standby. */
@Tag("H17")
@EnabledOnOs(OS.LINUX)
class PostgresReplicationIT {

    private static final String SETTING = "awa.services.pg-1.replication=";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());

    @Test
    void commandOfTheManualReportsEachState() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (Postgres primary = installed.orElseThrow()) {
            primary.client("psql", "--command=create user watcher in role pg_monitor");
            try (Postgres standby = primary.startStandby()) {
                assertEquals(ReplicationState.PRIMARY, stateOf(primary));
                await().atMost(MINUTE).until(() -> stateOf(standby), ReplicationState.REPLICATING::equals);

                primary.stop();

                assertEquals(ReplicationState.UNKNOWN, stateOf(primary));
                await().atMost(MINUTE).until(() -> stateOf(standby), ReplicationState.DISCONNECTED::equals);
            }
        }
    }

    private ReplicationState stateOf(Postgres server) throws IOException, InterruptedException {
        int port = URI.create(server.url().substring("jdbc:".length())).getPort();
        String command = Files.readAllLines(Path.of("../docs/replication.md")).stream()
                .filter(line -> line.startsWith(SETTING))
                .findFirst()
                .orElseThrow()
                .substring(SETTING.length())
                .replaceFirst("-h \\S+ -p \\d+ -U \\S+", "-h 127.0.0.1 -p " + port + " -U watcher");
        return ReplicationProbe.command("pg-1", command, programs.exec()).read(MINUTE);
    }
}
