package io.arewealive.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The example of docs/testing.md. */
class AwaClusterExampleIT {

    final BlockingQueue<Instant> reports = new LinkedBlockingQueue<>();

    @RegisterExtension
    final AwaCluster cluster = AwaCluster.of(3)
            .startingAt(Instant.parse("2030-05-01T12:00:00Z"))
            .onStart((name, awa) -> {
                awa.leadership("import");
                awa.schedule("report", Schedule.cron("0 2 * * *", ZoneOffset.UTC), reports::add);
            });

    @Test
    void workContinuesAfterCrash() throws InterruptedException {
        String leader = cluster.awaitLeader("import");

        cluster.kill(leader);
        cluster.advanceClock(Duration.ofDays(1));

        assertNotEquals(leader, cluster.awaitLeader("import"));
        assertEquals(Instant.parse("2030-05-02T02:00:00Z"), reports.poll(1, TimeUnit.MINUTES));
    }
}
