package io.arewealive.core.storage.database;

import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

@EnabledOnOs(OS.LINUX)
class PostgresStoreIT extends ServerStoreContract {

    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @Override
    String url() {
        return DATABASE.server().url();
    }
}
