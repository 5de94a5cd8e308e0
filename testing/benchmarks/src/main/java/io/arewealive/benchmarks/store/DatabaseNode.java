package io.arewealive.benchmarks.store;

import io.arewealive.Awa;
import io.arewealive.benchmarks.cluster.KeyValueNode;
import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.benchmarks.workload.Postgres;
import io.arewealive.kv.KvValue;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import javax.sql.DataSource;

/**
 * A service beside the PostgreSQL server on {@code PGPORT}. Executes the commands of {@link KeyValueNode}, and {@code commit CLIENTS COUNT KEYS},
 * {@code fill} and {@code loaded}. Arguments: name, {@code awa.discovery.quorum}, and cluster.
 */
public final class DatabaseNode {
    private static final String UPSERT =
            "INSERT INTO bench VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET content = excluded.content";
    private static final int LARGE_VALUES = 4_096;

    private DatabaseNode() {}

    /** Joins the cluster and executes commands until stdin is closed. */
    public static void main(String... args) throws IOException, InterruptedException {
        DataSource pool = Postgres.pool();
        execute(pool, "CREATE TABLE IF NOT EXISTS bench (name VARCHAR(64) PRIMARY KEY, content VARCHAR(64))");
        long begin = System.nanoTime();
        try (Awa awa = Awa.builder()
                .cluster(args[2])
                .name(args[0])
                .host("127.0.0.1")
                .port(0)
                .database(pool)
                .keysInDatabase()
                .set("awa.discovery.quorum", args[1])
                .set("awa.kv.max-bytes", "17MiB")
                .set("awa.store", "none")
                .start()) {
            Runtime.getRuntime().addShutdownHook(new Thread(awa::close));
            if (!awa.awaitJoined(Duration.ofMinutes(1))) {
                throw new IllegalStateException("did not join: " + awa.status().problems());
            }
            String startMillis = Double.toString(Wait.millis(begin, System.nanoTime()));
            CommandLoop.run(arguments -> switch (arguments[0]) {
                case "commit" -> KeyValueNode.runLoad(arguments, key -> execute(pool, UPSERT, key, "v".repeat(64)));
                case "fill" ->
                    LoadResult.measure(
                                    8,
                                    LARGE_VALUES,
                                    n -> awa.keyValue()
                                            .set("large/" + n, largeValue(n))
                                            .isDone())
                            .format();
                case "loaded" ->
                    awa.keyValue()
                            .getText("large/" + (LARGE_VALUES - 1))
                            .map(found -> startMillis)
                            .orElseThrow();
                default -> KeyValueNode.execute(awa, arguments);
            });
        }
    }

    /** Returns 4 KiB that the database can hardly compress. */
    private static KvValue largeValue(int seed) {
        byte[] bytes = new byte[3_072];
        new Random(seed).nextBytes(bytes);
        return KvValue.of(Base64.getEncoder().encodeToString(bytes));
    }

    private static boolean execute(DataSource pool, String sql, String... values) {
        try (Connection connection = pool.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setString(i + 1, values[i]);
            }
            return statement.executeUpdate() == 1;
        } catch (SQLException e) {
            e.printStackTrace(System.err);
            return false;
        }
    }
}
