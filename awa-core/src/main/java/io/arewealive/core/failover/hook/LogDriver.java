package io.arewealive.core.failover.hook;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.Takeover;
import io.arewealive.part.PartSettings;

/** A driver that logs leader changes. */
public final class LogDriver implements Driver {

    private static final AsyncLogger LOG = AsyncLogger.of(LogDriver.class);

    /** Creates drivers of the kind {@code log}. */
    public static final class Provider implements DriverProvider {
        @Override
        public String kind() {
            return "log";
        }

        @Override
        public Driver create(PartSettings settings) {
            return new LogDriver();
        }
    }

    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public void start(Takeover takeover) {
        LOG.info(
                "node={} is the leader of {} with token {}, previous leader {}: {}",
                takeover.node(),
                takeover.leadership(),
                takeover.token(),
                takeover.before().orElse("none"),
                String.join("; ", takeover.reasons()));
    }

    @Override
    public void stop(Takeover takeover) {
        LOG.info("node={} is not the leader of {}", takeover.node(), takeover.leadership());
    }
}
