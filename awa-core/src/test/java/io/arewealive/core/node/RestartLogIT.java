package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.Schedule;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartLogIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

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

    @Test
    void missedEventIsLoggedWithItsTime() throws InterruptedException {
        int otherPort = Ports.free();
        try (Awa other = Awa.builder()
                .name("other")
                .host("127.0.0.1")
                .port(otherPort)
                .inMemory()
                .first()
                .start()) {
            AwaBuilder joining = builder().join("127.0.0.1:" + otherPort);
            try (Awa awa = joining.start()) {
                assertTrue(awa.awaitJoined(TIMEOUT));
            }
            assertTrue(other.leadership("import").awaitLeadership(TIMEOUT));

            try (var lines = new LogLines("node=restarted other acquired leadership \"import\" (at ");
                    Awa awa = joining.start()) {
                awaiting().until(() -> awa.status().quorum() && lines.count() == 1);
            }
        }
    }

    private Awa start() {
        return builder().first().start();
    }

    private AwaBuilder builder() {
        return Awa.builder()
                .name("restarted")
                .host("127.0.0.1")
                .port(port)
                .data(home)
                .set("awa.store", "none");
    }
}
