package io.arewealive.core.storage.discovery;

import static io.arewealive.core.storage.discovery.DiscoveryTableContract.proxy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** H2 runs under the names of SQL Server and Oracle. This shows which statements are chosen, not that those databases accept them. */
class DiscoverySqlTest {
    private final List<String> prepared = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"Oracle, ''", "Microsoft SQL Server, ' COLLATE Latin1_General_BIN2'"})
    void advisesTheSqlOfTheDatabaseInUse(String product, String collation) {
        var table = new DiscoveryTable(database(product), "orders", false);

        String advice = assertThrows(SQLException.class, table::list).getMessage();

        assertTrue(
                advice.contains("CREATE TABLE awa_discovery (cluster_name VARCHAR(128)" + collation + " NOT NULL,"),
                advice);
    }

    @Test
    @Tag("slow")
    void writesToOracleInBatches() throws SQLException {
        var table = new DiscoveryTable(database("Oracle"), "orders", true);
        table.list();
        var key = new LogBlock.Key(1, 5);
        Map<LogBlock.Key, LogBlock> blocks = Map.of(
                key,
                new LogBlock.SnapshotPart(
                        LogBlock.Key.NONE, SnapshotMeta.EMPTY, 0, Bytes.owning(new byte[512 * 1024])));
        var write = new LogRequest.Write(new LogWrite(0, LogHead.blank(5, UUID.randomUUID(), Epoch.FIRST, 1), blocks));

        table.execute(write);

        assertEquals(
                8, prepared.stream().filter(sql -> sql.startsWith("INSERT")).count());
        assertTrue(prepared.stream().noneMatch(sql -> sql.contains("), (")));
        assertEquals(new LogAnswer.Done(true), table.execute(write), "a repetition");
        assertEquals(new LogAnswer.Blocks(blocks), table.execute(new LogRequest.Read(key)));
    }

    private DataSource database(String product) {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=Oracle;DB_CLOSE_DELAY=-1";
        return proxy(DataSource.class, (self, method, arguments) -> renamed(DriverManager.getConnection(url), product));
    }

    private Connection renamed(Connection real, String product) {
        var metadata = proxy(
                DatabaseMetaData.class,
                (self, method, arguments) -> method.getName().equals("getDatabaseProductName")
                        ? product
                        : method.invoke(real.getMetaData(), arguments));
        return proxy(Connection.class, (self, method, arguments) -> {
            if (method.getName().equals("prepareStatement")) {
                prepared.add((String) arguments[0]);
            }
            return method.getName().equals("getMetaData") ? metadata : method.invoke(real, arguments);
        });
    }
}
