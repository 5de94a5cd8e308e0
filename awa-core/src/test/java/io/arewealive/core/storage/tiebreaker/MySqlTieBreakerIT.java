package io.arewealive.core.storage.tiebreaker;

import io.arewealive.testkit.MySql;
import io.arewealive.testkit.StartedDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Requires {@code -Dtest.mysqld=PROGRAM}, because Debian has no MySQL server. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class MySqlTieBreakerIT extends ServerTieBreakerContract {

    @RegisterExtension
    static final StartedDatabase<MySql> DATABASE = new StartedDatabase<>(MySql::mySql);

    @Override
    MySql server() {
        return DATABASE.server();
    }
}
