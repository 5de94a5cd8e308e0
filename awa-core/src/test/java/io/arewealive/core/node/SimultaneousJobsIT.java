package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimultaneousJobsIT {

    private final Instances instances = new Instances();
    private final Semaphore ends = new Semaphore(0);
    private final AtomicInteger begun = new AtomicInteger();

    @AfterEach
    void close() {
        instances.close();
    }

    @Test
    void furtherJobsBeginAsEarlierOnesEnd() {
        requestTwelveRuns(instances.start("limited", "awa.jobs.max-running=3"));

        awaiting().until(() -> begun.get() == 3);
        ends.release(2);
        awaiting().until(() -> begun.get() == 5);
        ends.release(10);
        awaiting().until(() -> begun.get() == 12);
    }

    @Test
    void withoutALimitAllBeginAndOneWarningNamesTheSetting() {
        try (var warnings = new LogLines("node=unlimited runs more than 10 jobs")) {
            Awa awa = instances.start("unlimited");
            requestTwelveRuns(awa);

            awaiting().until(() -> begun.get() == 12);
            ends.release(12);
            awa.close();

            assertEquals(1, warnings.count());
        }
    }

    @Test
    void runsThatAreDueTogetherShareTheirLogEntries() {
        Awa awa = instances.start("shared");
        Schedule schedule = Schedule.every(Duration.ofSeconds(2));
        IntStream.range(0, 100).forEach(job -> awa.schedule("job-" + job, schedule, due -> begun.incrementAndGet()));
        awaiting().until(() -> begun.get() >= 200);
        long entriesBefore = awa.log().status().commit();
        int runsBefore = begun.get();

        awaiting().until(() -> begun.get() >= runsBefore + 300);

        long entries = awa.log().status().commit() - entriesBefore;
        assertTrue(entries < begun.get() - runsBefore, entries + " entries");
    }

    private void requestTwelveRuns(Awa awa) {
        for (int tenant = 0; tenant < 12; tenant++) {
            awa.schedule("report:" + tenant, Schedule.every(Duration.ofDays(300)), due -> {
                begun.incrementAndGet();
                ends.acquire();
            });
            awa.jobs().runNow("report:" + tenant).orElseThrow();
        }
    }
}
