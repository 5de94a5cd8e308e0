package io.arewealive.core.storage.database;

import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** The store in an H2 database of the application. */
@Tag("slow")
class H2StoreTest extends TableStoreContract {

    private final DataSource source;

    H2StoreTest() throws SQLException {
        source = Sources.of("jdbc:h2:mem:host-" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Override
    TableStore store() {
        return TableStores.at(
                new StorePlace.Host(source, StorePlace.Host.DEFAULT_PREFIX, "this node", () -> Instant.EPOCH));
    }

    @Override
    boolean isPersistent() {
        return true;
    }

    @Override
    long count(String table) throws SQLException {
        return Sql.count(source, StorePlace.Host.DEFAULT_PREFIX + table, false);
    }
}
