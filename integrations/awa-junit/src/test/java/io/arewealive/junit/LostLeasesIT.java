package io.arewealive.junit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LostLeasesIT {
    @RegisterExtension
    final AwaCluster cluster = AwaCluster.of(3);

    @Test
    void nodeThatWasCutOffCountsItsLeasesAndNamesOneThatWouldHaveSufficed() throws InterruptedException {
        Awa awa = cluster.node("node-1");
        var running = new CountDownLatch(1);
        awa.leadership("import");
        cluster.awaitLeader("import");
        awa.schedule("report", Schedule.every(Duration.ofSeconds(1)), due -> {
            running.countDown();
            new CountDownLatch(1).await();
        });
        assertTrue(running.await(1, TimeUnit.MINUTES));

        cluster.partition("node-1");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> awa.failover().lostLeases() >= 2);
        cluster.heal();

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> awa.status().problems().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.LEASE_LOST
                                && problem.message().endsWith("would have sufficed")));
    }
}
