package io.arewealive.testkit.fake;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.Takeover;
import io.arewealive.part.Registration;
import io.arewealive.spi.Attendance;
import io.arewealive.spi.RemoteHooks;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Responds to drivers in other processes. The test decides whether this node is the leader. */
public final class FakeFailover implements Failover, RemoteHooks {

    private Optional<Takeover> takeover = Optional.empty();
    private volatile Set<String> held = Set.of();
    private Duration validity = Duration.ofMinutes(1);
    private Optional<String> dismissed = Optional.empty();

    /** Lets this node hold the leases of exactly these leaderships. */
    public void hold(String... leaderships) {
        held = Set.of(leaderships);
    }

    @Override
    public boolean isLeader(String name) {
        return held.contains(name);
    }

    public synchronized void setTakeover(Optional<Takeover> newTakeover, Duration newValidity) {
        takeover = newTakeover;
        validity = newValidity;
        notifyAll();
    }

    public synchronized Optional<String> dismissed() {
        return dismissed;
    }

    @Override
    public synchronized Attendance pollRemoteHook(DriverStatus how, Duration stop, Duration wait)
            throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        while (how.token().orElse(0) == takeover.map(Takeover::token).orElse(0L) && System.nanoTime() - end < 0) {
            wait(1 + wait.toMillis() / 10);
        }
        return new Attendance("web-1", takeover, takeover.isPresent() ? validity : Duration.ZERO, Duration.ZERO);
    }

    @Override
    public synchronized void removeRemoteHook(String driver) {
        dismissed = Optional.of(driver);
    }

    @Override
    public Leadership leadership(String name, LeadershipOptions options) {
        throw new UnsupportedOperationException("management leads nothing");
    }

    @Override
    public Registration addHook(String name, String leadership, Driver driver) {
        throw new UnsupportedOperationException("management drives nothing");
    }

    @Override
    public Optional<ClusterLock> tryLock(String name, Duration atMost) {
        throw new UnsupportedOperationException("management locks nothing");
    }

    @Override
    public Optional<String> leaderOf(String name) {
        return Optional.empty();
    }

    @Override
    public long lostLeases() {
        return 0;
    }

    @Override
    public Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        throw new UnsupportedOperationException("management runs nothing");
    }

    @Override
    public LockAttempt attemptLock(String name, Duration atMost) {
        throw new UnsupportedOperationException("management locks nothing");
    }

    @Override
    public LockAttempt awaitLock(String name, Duration atMost, Duration timeout) {
        throw new UnsupportedOperationException("management locks nothing");
    }

    @Override
    public LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) {
        throw new UnsupportedOperationException("management locks nothing");
    }
}
