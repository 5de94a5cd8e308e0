package io.arewealive.standalone.command.failover;

import io.arewealive.core.failover.packages.records.PackageDefinition;
import io.arewealive.core.failover.packages.records.SlowStop;
import io.arewealive.core.failover.packages.rules.PackageRelations;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.Map;

/** Decides how long a command waits for a package. Not thread-safe. */
final class PackageWait {
    /** Additional time for the writes and status checks around a stop. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(10);

    private final Duration limit;
    private final boolean mayStopSlowly;
    private Duration slowStop = Duration.ZERO;

    private PackageWait(Duration limit, boolean mayStopSlowly) {
        this.limit = limit;
        this.mayStopSlowly = mayStopSlowly;
    }

    static PackageWait atMost(Duration limit) {
        return new PackageWait(limit, false);
    }

    /** Waits for as long as the stop of a package and those of the packages after it may take. A {@link SlowStop} adds to that. */
    static PackageWait forStop(String name, Map<String, PackageDefinition> all) {
        return new PackageWait(
                all.getOrDefault(name, PackageDefinition.DEFAULT)
                        .stop()
                        .plus(EXTRA_TIME)
                        .plus(new PackageRelations(all).longestWait(name)),
                all.values().stream().anyMatch(PackageDefinition::mayStopSlowly));
    }

    PackageWait plus(Duration more) {
        return new PackageWait(limit.plus(more), mayStopSlowly);
    }

    /** Notes the state of the package, and returns whether the command should give up. */
    boolean isOver(PackageState state, Duration elapsed) {
        if (mayStopSlowly && state == PackageState.HALTING && elapsed.compareTo(SlowStop.LIMIT) < 0) {
            slowStop = elapsed;
        }
        return elapsed.compareTo(total()) > 0;
    }

    Duration total() {
        return limit.plus(slowStop);
    }
}
