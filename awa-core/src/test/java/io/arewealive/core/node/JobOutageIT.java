package io.arewealive.core.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.status.LocalState;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A daily job with default options that is running when the database goes down. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class JobOutageIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> POSTGRES = new StartedDatabase<>(Postgres::start);

    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final Duration LONGEST = Duration.ofMinutes(3);

    @Test
    void runContinuesAndInstancesStayReadyDuringTwoMinutesWithoutTheDatabase() throws Exception {
        List<String> steps = new CopyOnWriteArrayList<>();
        var mayFinish = new CountDownLatch(1);
        try (var instances = new Instances(POSTGRES.server().url())) {
            List<Awa> all = List.of(instances.join("a"), instances.join("b"));
            for (Awa awa : all) {
                awa.schedule("report", Schedule.every(Duration.ofDays(1)), due -> {
                    steps.add("started");
                    try {
                        mayFinish.await();
                        steps.add("finished");
                    } catch (InterruptedException e) {
                        steps.add("interrupted");
                        throw e;
                    }
                });
            }
            await().atMost(LONGEST)
                    .until(() -> all.get(0).jobs().runNow("report").isDone());
            await().atMost(LONGEST).until(() -> !steps.isEmpty());

            POSTGRES.server().kill();
            await().during(OUTAGE).atMost(LONGEST).untilAsserted(() -> all.forEach(JobOutageIT::assertReady));
            assertFalse(all.get(0).status().quorum());
            POSTGRES.server().startServer();
            await().atMost(LONGEST)
                    .until(() -> all.stream().allMatch(awa -> awa.status().quorum()));
            mayFinish.countDown();

            await().atMost(LONGEST).until(() -> steps.size() > 1);
            assertEquals(List.of("started", "finished"), steps);
        }
    }

    /** Checks the state from which {@code /health} and {@code /ready} are answered. */
    private static void assertReady(Awa awa) {
        assertTrue(awa.localState().isAlive());
        assertEquals(LocalState.Phase.RUNNING, awa.localState().phase());
    }
}
