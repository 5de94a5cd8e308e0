package io.arewealive.core.storage.tiebreaker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

@EnabledOnOs(OS.LINUX)
class PostgresTieBreakerIT extends ServerTieBreakerContract {

    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @Override
    Postgres server() {
        return DATABASE.server();
    }

    /** As when the host of the database loses power or a firewall drops the connection: no side closes it. */
    @Test
    void replacesConnectionThatNoLongerResponds() throws Exception {
        try (TieBreaker tieBreaker = open()) {
            tieBreaker.read(SILENT);
            server().silenceConnections();

            Future<TieBreaker.Reading> answer = runInBackground(() -> tieBreaker.read(SILENT));

            assertEquals(Optional.empty(), answer.get(1, TimeUnit.MINUTES).record());
        } finally {
            server().signal("CONT");
        }
    }
}
