import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hsqldb.jdbc.JDBCDataSource;

/** Instance NAME PORT: an instance whose discovery table and data are in the working directory. Prints its token and what was stored. */
public final class Instance {

    private Instance() {}

    public static void main(String[] arguments) throws Exception {
        var database = new JDBCDataSource();
        database.setUrl("jdbc:hsqldb:file:database/orders");
        var token = new CompletableFuture<Long>();
        var run = new CompletableFuture<Object>();
        try (Awa awa = Awa.builder()
                .cluster("orders")
                .name(arguments[0])
                .port(Integer.parseInt(arguments[1]))
                .data(Path.of(arguments[0]))
                .database(database)
                .set("awa.store", "none")
                .set("awa.discovery.timeout", "6s")
                .start()) {
            awa.failover().leadership("report").whileLeader(leader -> {
                token.complete(leader);
                Thread.sleep(TimeUnit.MINUTES.toMillis(1));
            });
            awa.failover().schedule("tick", Schedule.every(Duration.ofSeconds(1)), run::complete);
            System.out.println("token " + token.get(60, TimeUnit.SECONDS));
            run.get(60, TimeUnit.SECONDS);
            if (awa.keyValue().get("written-by") instanceof Reading.Found<Optional<KvEntry>> found) {
                System.out.println("value " + found.value().map(entry -> entry.value().text()).orElse("none"));
            }
            awa.failover().schedule("nightly", Schedule.every(Duration.ofDays(1)), due -> {});
            while (awa.status().jobs().stream().filter(job -> job.nodes().contains(arguments[0])).count() < 2) {
                Thread.sleep(50);
            }
            awa.status().jobs().forEach(job -> System.out.println("job " + job.name() + " " + job.state()));
            awa.jobs().pause("nightly").orElseThrow();
            awa.keyValue().set("written-by", KvValue.of(arguments[0])).orElseThrow();
            try (var connection = database.getConnection()) {
                connection.createStatement().execute("SHUTDOWN");
            }
            Runtime.getRuntime().halt(0); // a clean stop would delete its row
        }
    }
}
