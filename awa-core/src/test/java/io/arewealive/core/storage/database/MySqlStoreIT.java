package io.arewealive.core.storage.database;

import io.arewealive.testkit.MySql;
import io.arewealive.testkit.StartedDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Requires {@code -Dtest.mysqld=PROGRAM}, because Debian has no MySQL server. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class MySqlStoreIT extends ServerStoreContract {

    @RegisterExtension
    static final StartedDatabase<MySql> DATABASE = new StartedDatabase<>(MySql::mySql);

    @Override
    String url() {
        return DATABASE.server().url();
    }
}
