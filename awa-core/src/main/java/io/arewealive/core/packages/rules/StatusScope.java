package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Determines whether a standby's status command checks only its own host. A command that reads a shared file or queries
 * the package's virtual IP address also sees the holder's run, and a stop on the standby could then stop that run. Not
 * thread-safe.
 */
final class StatusScope {
    /** The time for the report of a failed check to arrive. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    private boolean isLocal;
    private boolean seesOtherRun;

    /** The revision of the holder's report while the package is known to run on another node; otherwise 0. */
    private long otherRun;

    private boolean isCallBesideRun;
    private OptionalLong stoppedNanos = OptionalLong.empty();

    /**
     * Decides whether the status command is proven to check only this host. The proof is that the command reported
     * "stopped" here while the package was running on another node.
     *
     * <p>The proof counts only after a delay, because the holder's run may just have crashed. In that case, even a
     * command that sees the holder's run reports "stopped". The delay gives the holder time to check its own run. If
     * the holder reports any change during the delay, the proof is discarded.
     */
    void observe(PackageStep step, boolean runsElsewhere) {
        PackageView view = step.view();
        boolean isKnown = runsElsewhere
                && view.status().quorum()
                && view.held()
                        .filter(held -> !view.isLost(held.holder().node()))
                        .isPresent();
        long revision = isKnown ? view.records().revision(PackageRecords.REPORTS, view.name()) : 0;
        if (revision != otherRun) {
            otherRun = revision;
            isCallBesideRun = false;
            stoppedNanos = OptionalLong.empty();
        }
        seesOtherRun &= runsElsewhere;
        Duration nextCheck =
                view.definition().pace().plus(view.definition().status()).plus(REPORT_TIME);
        isLocal |= stoppedNanos.isPresent() && step.hasElapsed(stoppedNanos.getAsLong(), nextCheck);
    }

    /** Notes that a call of the status command begins. */
    void asked() {
        isCallBesideRun = otherRun != 0;
    }

    void foundStopped(PackageStep step) {
        seesOtherRun = false;
        if (isCallBesideRun && stoppedNanos.isEmpty()) {
            stoppedNanos = OptionalLong.of(step.nanos());
        }
    }

    void foundRunning(PackageStep step) {
        if (!seesOtherRun) {
            step.decide(
                    new PackageDecision.Warn(
                            "its status command reports that it runs here, too; stop it here, or let that command check only this host"));
        }
        seesOtherRun = true;
    }

    boolean isLocal() {
        return isLocal;
    }

    boolean seesOtherRun() {
        return seesOtherRun;
    }
}
