package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.Takeover;
import io.arewealive.internal.DriverRun;
import java.util.Optional;

/** Passes the changes of a leadership to a driver in this process. */
record DriverListener(DriverRun run) implements LocalHook {

    @Override
    public void leadershipChanging(long token, Optional<LeaderRecord> holder) {
        run.tell(takeover(run, token, holder));
    }

    static Optional<Takeover> takeover(DriverRun run, long token, Optional<LeaderRecord> holder) {
        String leadership = run.status().leadership();
        return holder.map(now -> new Takeover(leadership, now.name(), token, now.since(), now.before(), now.why()));
    }
}
