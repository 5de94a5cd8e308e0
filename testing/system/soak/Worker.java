import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/** An instance with leader tasks, jobs, locks and writes. Arguments: name, address. */
record Worker(Awa awa, String node) {
    private static final Duration LOCK_TIME = Duration.ofSeconds(10);

    public static void main(String[] args) throws InterruptedException {
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1/postgres?user=postgres");
        pool.setMaximumPoolSize(2);
        Awa awa = Awa.builder()
                .cluster("orders")
                .name(args[0])
                .database(pool)
                .data(Path.of(args[0]))
                .set("awa.store", "none")
                .set("awa.bind", args[1])
                .set("awa.http.bind", args[1])
                .set("awa.http.port", "7880")
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(awa::close));
        new Worker(awa, args[0]).register();
        Thread.currentThread().join();
    }

    private void register() {
        awa.leadership("import").whileLeader(token -> work("import", Long.MAX_VALUE));
        for (int i = 0; i < 12; i++) {
            String name = "partition-" + i;
            awa.leadership(name, LeadershipOptions.DEFAULT.withBalancingGroup("orders"))
                    .whileLeader(token -> work(name, Long.MAX_VALUE));
        }
        for (int i = 0; i < 10; i++) {
            String name = "job-" + i;
            awa.schedule(name, Schedule.every(Duration.ofSeconds(i + 2)), due -> run(name, due));
        }
    }

    private void run(String name, Instant due) throws Exception {
        try {
            work(name, 500);
            awa.tryRun("lock", LOCK_TIME, token -> work("lock", 20));
            awa.tryRun(name + ":" + due, LOCK_TIME, token -> awa.keyValue()
                    .setText(name, due.toString())
                    .orElseThrow());
        } catch (Exception e) {
            append("failed " + name + " " + node + " " + e);
            throw e;
        }
    }

    private void work(String name, long millis) throws IOException, InterruptedException {
        append("start " + name + " " + node);
        try {
            Thread.sleep(millis);
        } finally {
            append("stop " + name + " " + node);
        }
    }

    private static void append(String line) throws IOException {
        Files.writeString(Path.of("journal"), line + "\n", StandardOpenOption.APPEND);
    }
}
