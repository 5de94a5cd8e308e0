package io.arewealive.core.failover.packages;

import io.arewealive.core.failover.packages.records.PackageView;
import io.arewealive.core.failover.packages.records.SlowStop;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports what an operator has requested for a package, and has not happened yet. */
final class OperationProblems {
    private static final Duration USUAL_STOP = Duration.ofMinutes(5);

    private OperationProblems() {}

    static Stream<Problem> of(PackageView view) {
        return Stream.of(slowStop(view)).flatMap(Optional::stream);
    }

    private static Optional<Problem> slowStop(PackageView view) {
        return view.stoppingSlowly().map(presence -> {
            SlowStop stop = presence.run().slowStop().orElseThrow();
            boolean isUsual = stop.since().plus(USUAL_STOP).isAfter(view.now());
            String node = view.nameOf(presence);
            return new Problem(
                    ProblemCode.PACKAGE_NOT_STOPPED,
                    isUsual ? Severity.INFO : Severity.CRITICAL,
                    SubjectKind.PACKAGE.of(view.name()),
                    stop.describe() + " on " + node + " since " + stop.since().truncatedTo(ChronoUnit.SECONDS)
                            + ", and fails after " + SlowStop.LIMIT.toMinutes() + " minutes",
                    isUsual
                            ? "wait"
                            : "to end it by force, run on " + node + ": systemctl kill -s KILL '" + stop.unit() + "'");
        });
    }
}
