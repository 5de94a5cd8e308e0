package io.arewealive.core.storage.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

@EnabledOnOs(OS.LINUX)
class SameNameClustersIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    private static final String SCHEMA = "\"Tenant's; 1\"";

    private long nanos;
    private final SameNameClusters clusters = new SameNameClusters("shop", () -> nanos);

    private static PGSimpleDataSource database(String schema) {
        var source = new PGSimpleDataSource();
        source.setUrl(DATABASE.server().url());
        source.setUser("awa");
        source.setCurrentSchema(schema);
        return source;
    }

    @BeforeEach
    void createSchema() throws SQLException {
        try (Connection connection = database("public").getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP SCHEMA IF EXISTS " + SCHEMA + " CASCADE; CREATE SCHEMA " + SCHEMA);
        }
    }

    /** Writes with plain SQL, because AWA would refuse to register the same name in a second schema. */
    private static void renew(String schema, String cluster) throws SQLException {
        try (Connection connection = database(schema).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(DiscoveryTableContract.CREATE_TABLE);
            statement.execute("INSERT INTO awa_discovery AS t VALUES ('" + cluster + "', 'node/1', 1, '-')"
                    + " ON CONFLICT (cluster_name, entry_key) DO UPDATE SET revision = t.revision + 1");
        }
    }

    private boolean isReportedAfterMinutes(int minutes) throws SQLException {
        nanos += Duration.ofMinutes(minutes).toNanos();
        try (var connection = new LimitedConnection(database("public").getConnection())) {
            clusters.update(connection, ConfiguredSchema.DEFAULT_TABLE);
        }
        return clusters.problem().isPresent();
    }

    @Test
    void onlyRenewalsOfTheSameNameInAnotherSchemaCount() throws SQLException {
        renew(SCHEMA, "shop");
        assertFalse(isReportedAfterMinutes(1));
        renew(SCHEMA, "billing");
        renew("public", "shop");
        assertFalse(isReportedAfterMinutes(1));

        renew(SCHEMA, "shop");

        assertTrue(isReportedAfterMinutes(1));
        assertTrue(isReportedAfterMinutes(1));
        assertFalse(isReportedAfterMinutes(2));
    }

    @Test
    void lockedTableLeavesTheConnectionAsItWas() throws SQLException {
        renew(SCHEMA, "shop");
        try (Connection restore = database(SCHEMA).getConnection();
                Statement lock = restore.createStatement();
                var connection = new LimitedConnection(database("public").getConnection());
                Statement show = connection.jdbc().createStatement()) {
            lock.execute("BEGIN; LOCK TABLE awa_discovery");

            clusters.update(connection, ConfiguredSchema.DEFAULT_TABLE);

            assertTrue(connection.jdbc().getAutoCommit());
            try (var row = show.executeQuery("SHOW lock_timeout")) {
                assertTrue(row.next());
                assertEquals("0", row.getString(1));
            }
        }
    }
}
