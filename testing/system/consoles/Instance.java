import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import org.postgresql.ds.PGSimpleDataSource;

/** An instance of an application. Arguments: cluster, name, address, port of the database. */
final class Instance {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    public static void main(String[] args) throws Exception {
        var database = new PGSimpleDataSource();
        database.setUrl(
                "jdbc:postgresql://" + System.getProperty("database", "127.0.0.1") + ":" + args[3] + "/postgres?user=postgres");
        var pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setMaximumPoolSize(1);
        boolean isHidden = Boolean.getBoolean("hidden");
        Awa awa = Awa.builder()
                .cluster(args[0])
                .name(args[1])
                .database(isHidden ? pool : database)
                .set("awa.datasource.own-connection", Boolean.toString(!isHidden))
                .set("awa.data", args[1])
                .set("awa.store", "none")
                .set("awa.node.lifetime", System.getProperty("lifetime", "ephemeral"))
                .set("awa.bind", args[2])
                .set("awa.http.bind", args[2])
                .set("awa.http.port", "7880")
                .set("awa.snmp.enabled", "true")
                .set("awa.snmp.bind", args[2])
                .set("awa.snmp.users.monitor.auth-password", "look-at-me")
                .set("awa.snmp.users.monitor.priv-password", "and-not-at-this")
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(awa::close));
        if (!awa.awaitJoined(MINUTE)) {
            throw new IllegalStateException(awa.status().problems().toString());
        }
        if (Boolean.getBoolean("maintenance")) {
            var maintenance = awa.maintenance();
            maintenance
                    .begin(maintenance.newCommandId(), Optional.of(awa.id()), Duration.ofHours(1), "", MINUTE)
                    .orElseThrow();
        } else {
            awa.schedule("report", Schedule.every(MINUTE), due -> report(Path.of(args[0] + ".fails")));
        }
        String window = System.getProperty("window");
        if (window != null) {
            var maintenance = awa.maintenance();
            maintenance
                    .begin(maintenance.newCommandId(), Optional.empty(), Duration.parse(window), "", MINUTE)
                    .orElseThrow();
        }
        if (args[0].equals("task")) {
            awa.failover().leadership("inbox").whileLeader(token -> readInbox(Path.of("task.broken")));
        }
        System.out.println("READY");
        if (isHidden) {
            exhaust(pool, Path.of(args[0] + ".exhausted"));
        }
        Thread.currentThread().join();
    }

    /** Holds the only connection while the file exists. */
    private static void exhaust(HikariDataSource pool, Path marker) throws Exception {
        while (!Files.exists(marker)) {
            Thread.sleep(100);
        }
        Connection held = pool.getConnection();
        while (Files.exists(marker)) {
            Thread.sleep(100);
        }
        held.close();
    }

    private static void readInbox(Path failureMarker) throws InterruptedException {
        while (!Files.exists(failureMarker)) {
            Thread.sleep(200);
        }
        throw new IllegalStateException("the inbox is unavailable");
    }

    private static void report(Path failureMarker) throws InterruptedException {
        if (Files.exists(failureMarker)) {
            Thread.sleep(MINUTE.dividedBy(2).toMillis());
            throw new IllegalStateException("the table \"Auftr\u00e4ge\" is missing");
        }
    }
}
