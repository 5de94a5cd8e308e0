package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartLogIT {
    private final int port = Ports.free();

    @TempDir
    Path home;

    /** The last monitoring record of the first process is older than its job runs, and old enough to be reported as a gap. */
    @Test
    void restartDoesNotClaimThatTheClusterHadNoLeaderWhileJobsRan() {
        var runs = new AtomicInteger();
        try (Awa awa = start()) {
            awa.schedule("report", Schedule.every(Duration.ofSeconds(1)), due -> runs.incrementAndGet());
            awaiting().until(() -> runs.get() >= 7);
        }

        try (var wrong = new LogLines("node=restarted the states of the nodes from");
                var right = new LogLines("node=restarted node monitoring resumed at");
                Awa awa = start()) {
            awaiting().until(() -> awa.status().quorum() && wrong.count() + right.count() > 0);

            assertEquals(0, wrong.count());
        }
    }

    private Awa start() {
        return Awa.builder()
                .name("restarted")
                .host("127.0.0.1")
                .port(port)
                .data(home)
                .set("awa.store", "none")
                .first()
                .start();
    }
}
