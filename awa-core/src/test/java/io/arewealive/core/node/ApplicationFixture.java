package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertAll;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.DatabaseServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** The pools and instances of one application in a database server, and what they log. */
final class ApplicationFixture implements AutoCloseable {
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final String url;

    ApplicationFixture(DatabaseServer server) {
        url = server.url();
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                    log.add(event.getFormattedMessage());
                }
            }
        };
        appender.start();
        root.addAppender(appender);
        started.push(() -> root.detachAppender(appender));
    }

    HikariDataSource pool(int size) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername("awa");
        pool.setMaximumPoolSize(size);
        started.push(pool);
        return pool;
    }

    void closeAtEnd(AutoCloseable resource) {
        started.push(resource);
    }

    void exhaust(HikariDataSource pool) throws SQLException {
        for (int i = 0; i < pool.getMaximumPoolSize(); i++) {
            Connection held = pool.getConnection();
            started.push(() -> pool.evictConnection(held));
        }
    }

    static AwaBuilder instance(String name) {
        return Awa.builder()
                .cluster("orders")
                .name(name)
                .host("127.0.0.1")
                .port(0)
                .inMemory()
                .set("awa.store", "none");
    }

    Awa start(AwaBuilder builder) {
        Awa awa = builder.start();
        started.push(awa);
        return awa;
    }

    void execute(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "awa", "");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    long count(String from) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "awa", "");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM " + from)) {
            row.next();
            return row.getLong(1);
        }
    }

    void awaitWarning(String text) {
        awaiting().until(() -> log.stream().anyMatch(line -> line.contains(text)));
    }

    static void write(Awa awa, String value) {
        awaiting().until(() -> awa.keyValue().setText("key", value).isDone());
    }

    static Problem awaitProblem(Awa awa, ProblemCode code) {
        Predicate<Problem> isWanted = problem -> problem.code() == code;
        return awaiting()
                .until(() -> awa.status().problems(), all -> all.stream().anyMatch(isWanted))
                .stream()
                .filter(isWanted)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        assertAll(started.stream().map(each -> each::close));
    }
}
