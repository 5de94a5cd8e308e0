package io.arewealive.core.storage.database;

import io.arewealive.testkit.MySql;
import io.arewealive.testkit.StartedDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
@EnabledOnOs(OS.LINUX)
class MariaDbStoreIT extends ServerStoreContract {

    @RegisterExtension
    static final StartedDatabase<MySql> DATABASE = new StartedDatabase<>(MySql::mariaDb);

    @Override
    String url() {
        return DATABASE.server().url();
    }
}
