package io.arewealive.core.packages.records;

import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a package as reported by the node that holds it.
 *
 * @param state the state of the package
 * @param node the name of the reporting node; empty if no node ever held the package
 * @param token the fencing token; 0 if no node holds the package
 * @param since when the package entered this state, by the reporting node's clock
 * @param why the reasons why the node was chosen
 * @param problem what went wrong
 * @param before the name of the previous node; present until the package runs on the reporting node
 * @param isMissed true if an alert has reported that no node runs the package, and the package has not run since
 * @param stopFailureDigest the digest of the secret that the stop supervisor sends if it cannot stop the package after
 *     its server has exited; empty if there is none
 * @param stoppedDigest the digest of the secret that the stop supervisor sends once the package is stopped; empty if
 *     there is none
 */
public record PackageReport(
        PackageState state,
        String node,
        long token,
        Instant since,
        List<String> why,
        Optional<String> problem,
        Optional<String> before,
        boolean isMissed,
        String stopFailureDigest,
        String stoppedDigest) {
    /** Copies the list. */
    public PackageReport {
        why = List.copyOf(why);
    }

    /** Returns a copy that entered its state at this time. */
    public PackageReport since(Instant other) {
        return new PackageReport(
                state, node, token, other, why, problem, before, isMissed, stopFailureDigest, stoppedDigest);
    }

    /** Returns whether the node has begun a run, and has not reported its stop. */
    boolean mayRun() {
        return state != PackageState.WAITING && state != PackageState.HALTED && state != PackageState.FAILED;
    }

    /** Returns a copy in the blocked state, for a package that is not known to be stopped. */
    PackageReport blocked(Instant now, String why) {
        return new PackageReport(
                PackageState.BLOCKED,
                node,
                token,
                now,
                this.why,
                Optional.of(why),
                before,
                isMissed,
                stopFailureDigest,
                stoppedDigest);
    }

    /** Returns a copy in the halted state, for a package that was found to be stopped. */
    PackageReport over(Instant now) {
        return new PackageReport(
                PackageState.HALTED, node, token, now, why, Optional.empty(), before, isMissed, "", "");
    }

    /** Returns a copy with the given values of {@code before} and {@code isMissed}. */
    public PackageReport after(Optional<String> other, boolean missed) {
        return new PackageReport(
                state, node, token, since, why, problem, other, missed, stopFailureDigest, stoppedDigest);
    }
}
