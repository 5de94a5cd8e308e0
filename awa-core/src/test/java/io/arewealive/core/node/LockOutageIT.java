package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.LockAttempt;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The locks of a single instance whose database is down for longer than a caller waits. */
@EnabledOnOs(OS.LINUX)
class LockOutageIT {

    @RegisterExtension
    static final StartedDatabase<Postgres> POSTGRES = new StartedDatabase<>(Postgres::start);

    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void grantWithoutACallerAndUnconfirmedReleasesAreSettled() throws IOException {
        try (var instances = new Instances(POSTGRES.server().url())) {
            Failover failover = instances.join("a").failover();
            ClusterLock released = failover.tryLock("released", HOUR).orElseThrow();
            ClusterLock delayed = failover.tryLock("delayed", HOUR).orElseThrow();
            ClusterLock held = failover.tryLock("held", HOUR).orElseThrow();

            POSTGRES.server().signal("STOP");
            assertInstanceOf(LockAttempt.Unavailable.class, failover.attemptLock("late", HOUR));
            POSTGRES.server().kill();
            released.close();
            delayed.closeAfter(Duration.ofSeconds(2));
            assertFalse(held.extend(HOUR));
            POSTGRES.server().startServer();

            for (String name : List.of("late", "released", "delayed")) {
                awaiting().alias(name).until(() -> failover.tryLock(name, HOUR).isPresent());
            }
            assertInstanceOf(LockAttempt.LockedElsewhere.class, failover.attemptLock("held", HOUR));
            assertTrue(held.extend(HOUR));
        }
    }
}
