package io.arewealive.samples.spring;

import io.arewealive.spring.ClusterScheduled;
import io.arewealive.spring.LeaderOnly;
import io.arewealive.spring.WhileLeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Tasks that only one instance of the service runs at a time. */
@Component
class ClusterTasks {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTasks.class);
    private static final int POLL_INTERVAL_MILLIS = 200;
    private static final Duration RETENTION = Duration.ofDays(30);

    private final Path inbox;
    private final Path done;

    ClusterTasks(@Value("${orders.directory}") Path orders) throws IOException {
        inbox = Files.createDirectories(orders.resolve("inbox"));
        done = Files.createDirectories(orders.resolve("done"));
    }

    /** Runs once in the cluster per due time. */
    @ClusterScheduled(name = "report", cron = "${orders.report}", zone = "Europe/Berlin")
    void report(Instant due) {
        LOG.info("the report of {}", due);
    }

    /** Runs on the leader, and is interrupted when it loses the leadership. Each file is an order. */
    @WhileLeader("inbox")
    void readInbox() throws IOException, InterruptedException {
        while (true) {
            for (Path order : files(inbox)) {
                LOG.info(
                        "order {}: {}",
                        order.getFileName(),
                        Files.readString(order).strip());
                Files.move(order, done.resolve(order.getFileName()));
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    /** Spring calls this on every instance, and all but the leader skip it. */
    @LeaderOnly
    @Scheduled(fixedDelayString = "${orders.cleanup}")
    void cleanUp() throws IOException {
        Instant oldest = Instant.now().minus(RETENTION);
        for (Path order : files(done)) {
            if (Files.getLastModifiedTime(order).toInstant().isBefore(oldest)) {
                Files.delete(order);
            }
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
