package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;

/** Instances of an application without data directories, which share a database. */
final class Instances implements AutoCloseable {

    private final Deque<Awa> started = new ArrayDeque<>();
    private final HikariDataSource pool = new HikariDataSource();

    Instances() {
        this("jdbc:h2:mem:" + UUID.randomUUID());
    }

    Instances(String url) {
        pool.setJdbcUrl(url);
        pool.setUsername("awa");
        pool.setPassword("");
    }

    /** Starts an instance with settings in the form {@code KEY=VALUE}, and does not wait for it. */
    Awa start(String name, String... settings) {
        AwaBuilder builder = Awa.builder()
                .cluster("shop")
                .name(name)
                .host("127.0.0.1")
                .port(0)
                .inMemory()
                .database(pool)
                .set("awa.store", "none");
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            builder.set(parts[0], parts[1]);
        }
        started.push(builder.start());
        return started.element();
    }

    Awa join(String name, String... settings) {
        Awa awa = start(name, settings);
        awaiting().until(() -> awa.awaitJoined(Duration.ZERO) && awa.status().synced());
        return awa;
    }

    @Override
    public void close() {
        started.forEach(Awa::close);
        pool.close();
    }
}
