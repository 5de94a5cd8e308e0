package io.arewealive.standalone.e2e;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.postgresql.ds.PGSimpleDataSource;

/** The application of {@link RollbackIT}. It runs with the libraries of both releases, so it may only use the API of the previous one. */
final class RollbackApplication {

    /** Jobs that are due together share their log entries. */
    static final List<String> FREQUENT_JOBS = List.of("tick-1", "tick-2", "tick-3");

    private RollbackApplication() {}

    /** The arguments are the name and port of the instance, and a JDBC URL or the address of a server */
    public static void main(String[] args) throws Exception {
        AwaBuilder builder = Awa.builder()
                .config(Path.of("awa.properties"))
                .data(Path.of("data"))
                .name(args[0])
                .host("127.0.0.1")
                .port(Integer.parseInt(args[1]));
        if (args[2].startsWith("jdbc:")) {
            var database = new PGSimpleDataSource();
            database.setUrl(args[2]);
            database.setUser("awa");
            builder.database(database);
        } else {
            builder.join(args[2]);
        }
        Awa awa = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(awa::close));
        addWork(awa);
        new CountDownLatch(1).await();
    }

    private static void addWork(Awa awa) {
        for (String job : FREQUENT_JOBS) {
            awa.schedule(job, Schedule.every(Duration.ofSeconds(1)), due -> append(job, due));
        }
        var onRequest = Schedule.every(Duration.ofDays(365));
        awa.schedule("report", onRequest, due -> {
            if (!Files.exists(Path.of("../repaired"))) {
                throw new IOException("out of paper");
            }
        });
        awa.schedule("take-lock", onRequest, due -> {
            Optional<ClusterLock> lock = awa.tryLock("migration", Duration.ofHours(1));
            lock.ifPresent(held -> held.closeAfter(Duration.ofHours(1)));
            append("lock-attempts", lock.isPresent() ? "acquired" : "refused");
        });
        awa.leadership("import").whileLeader(token -> {
            append("tokens", token);
            new CountDownLatch(1).await();
        });
    }

    /** Appends a line to a file that all instances share. */
    private static void append(String file, Object line) throws IOException {
        Files.writeString(Path.of("..", file), line + "\n", CREATE, APPEND);
    }
}
