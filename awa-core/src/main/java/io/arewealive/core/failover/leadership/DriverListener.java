package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.DriverRun;
import io.arewealive.failover.Takeover;
import java.util.Optional;

/** Passes the changes of a leadership to a driver in this process. */
record DriverListener(DriverRun run) implements StoppableListener {

    @Override
    public void leadershipChanging(long token, Optional<LeaderRecord> holder) {
        String leadership = run.status().leadership();
        run.tell(holder.map(now -> new Takeover(leadership, now.name(), token, now.since(), now.before(), now.why())));
    }

    @Override
    public boolean isWork() {
        return !run.onlyTells();
    }

    @Override
    public Optional<String> hook() {
        return Optional.of(run.status().name());
    }

    /** Waits until the driver has stopped if the leadership was lost. */
    @Override
    public void changed(boolean leads, long token) {
        try {
            if (!leads) {
                run.awaitStop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
