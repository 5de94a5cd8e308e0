package io.arewealive.benchmarks.peers;

import io.arewealive.benchmarks.workload.JobRuns;
import io.arewealive.benchmarks.workload.LockLoad;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/** An instance whose timer runs one empty job under ShedLock. The lock lasts for half a period, so that only one instance gets it. */
public final class ShedLockPeer {

    private ShedLockPeer() {}

    /** Executes commands until stdin is closed. */
    public static void main(String... args) throws IOException, SQLException {
        LockProvider provider = ShedLockLocks.provider();
        SchedulerCommands.run((jobs, period, runs) -> {
            Duration delay = Duration.between(Instant.now(), JobRuns.nextDue(Instant.now(), period));
            Runnable job = () -> run(provider, period.dividedBy(2));
            var unused = Executors.newSingleThreadScheduledExecutor()
                    .scheduleAtFixedRate(job, delay.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    private static void run(LockProvider provider, Duration atLeast) {
        var configuration = new LockConfiguration(ClockProvider.now(), "job", LockLoad.EXPIRY, atLeast);
        provider.lock(configuration).ifPresent(SimpleLock::unlock);
    }
}
