package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Finds out whether the status command of a standby tells its own host from the one that runs the package. One that reads a shared file, or asks
 * the address of the package, sees the regular run, and a stop on this node could end that. Not thread-safe.
 */
final class StatusScope {
    /** The time for the report of a failed check to arrive. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(5);

    private boolean isLocal;
    private boolean seesOtherRun;

    /** The revision of the report that the package runs on another node; 0 if that is not known. */
    private long otherRun;

    private boolean isCallBesideRun;
    private OptionalLong stoppedNanos = OptionalLong.empty();

    /**
     * A shared status also says "stopped" when the regular run has just crashed. So that answer counts only when the holder has had the time to
     * check its run, and has reported no change.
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
