package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RecordSpaceTest {

    private static final int JOBS = 8_000;
    private static final String MESSAGE = "x".repeat(700);

    private final TenantJobs cluster = new TenantJobs(1);

    @BeforeEach
    void registerFailingJobs() {
        cluster.failure = Optional.of(MESSAGE);
        cluster.runTime = Duration.ZERO;
        cluster.register(JOBS, job -> Schedule.every(Duration.ofHours(1)));
    }

    @Test
    void messagesGiveWayBeforeAnyWriteIsRefused() {
        cluster.runAt(1, 10);

        assertEquals(0, cluster.refusedAsFull);
        assertAllHaveFailed();
        assertTrue(cluster.shown().lastRuns().stream()
                .anyMatch(run -> run.message().equals(Optional.of(MESSAGE))));
    }

    @Test
    void recordsThatAnEarlierVersionHasFilledAreTrimmed() {
        cluster.savesSpace = false;
        cluster.runAt(1, 3);
        assertTrue(cluster.refusedAsFull > 0);

        cluster.savesSpace = true;
        cluster.run(10);

        assertAllHaveFailed();
        assertTrue(cluster.apply(new KvWrite.Set("awa/lock/order", KvValue.of(MESSAGE), 0))
                .isDone());
    }

    private void assertAllHaveFailed() {
        assertEquals(
                JOBS,
                cluster.shown().jobs().stream()
                        .filter(job -> job.state() == JobState.FAILED)
                        .count());
    }
}
