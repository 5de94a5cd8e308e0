package io.arewealive.core.storage.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.MySql;
import io.arewealive.testkit.StartedDatabase;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.mariadb.jdbc.MariaDbDataSource;

@Tag("long")
@EnabledOnOs(OS.LINUX)
class MariaDbDiscoveryTableIT extends DiscoveryTableContract {
    @RegisterExtension
    static final StartedDatabase<MySql> DATABASE = new StartedDatabase<>(MySql::mariaDb);

    @Override
    DataSource database(String user) throws SQLException {
        return new MariaDbDataSource(DATABASE.server().url() + "?user=" + user);
    }

    @Override
    String createUser() {
        // Without any right in the database, the user could not connect to it.
        return "BEGIN NOT ATOMIC CREATE USER app; GRANT SHOW VIEW ON awa.* TO app; END";
    }

    @Test
    void refusesSecondSpellingUntilAnEarlierTableIsAltered() throws SQLException {
        execute("DROP TABLE IF EXISTS awa_discovery", CREATE_TABLE.replaceFirst("/\\*.*\\*/", ""));
        new DiscoveryTable(database("awa"), "orders", true).findOrInsert("cluster", () -> "first");
        var second = new DiscoveryTable(database("awa"), "Orders", true);

        String refusal = assertThrows(SQLException.class, second::list).getMessage();
        execute(refusal.substring(refusal.indexOf("ALTER")));

        assertEquals(List.of(), second.list());
    }

    @Test
    void reportsAConstraintThatIsNoDuplicateKey() throws SQLException {
        execute(
                "DROP TABLE IF EXISTS awa_discovery",
                CREATE_TABLE,
                "ALTER TABLE awa_discovery ADD CONSTRAINT audited CHECK (content <> 'forbidden')");
        var table = new DiscoveryTable(database("awa"), "audited", true);

        String message = assertThrows(SQLException.class, () -> table.findOrInsert("a", () -> "forbidden"))
                .getMessage();

        assertTrue(message.contains("audited"), message);
    }

    @Test
    void createsATransactionalTableWhateverTheDefaultEngineIs() throws SQLException {
        execute("DROP TABLE IF EXISTS awa_discovery");
        var table = new DiscoveryTable(database("awa&sessionVariables=default_storage_engine=Aria"), "aria", true);

        table.listIfWritable();

        assertEquals(List.of(), table.list());
    }

    @Test
    void anotherDatabaseLeadsToNoSecondTable() throws SQLException {
        execute("CREATE DATABASE tenant");
        var source = (MariaDbDataSource) database("awa");
        var table = new DiscoveryTable(source, "tenants", true);
        table.list();

        source.setUrl(source.getUrl().replace("/awa", "/tenant"));

        String message = assertThrows(SQLException.class, table::list).getMessage();
        assertTrue(message.contains("it is in awa"), message);
    }
}
