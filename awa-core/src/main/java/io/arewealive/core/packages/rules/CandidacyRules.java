package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.failover.LeadershipOptions;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Decides when this node joins the election for a package, leaves it, and hands the package over. Not thread-safe. */
public final class CandidacyRules {
    /** How long a closing node waits for dependent packages, beyond the time that their stops may take. */
    public static final Duration CLOSE_MARGIN = Duration.ofSeconds(5);

    private static final Duration PREFERRED_NODE_DELAY = Duration.ofSeconds(5);

    /** A reason to move the package, when this node first saw that reason, and whether this node has acted on it. */
    private record PendingMove(String reason, long sinceNanos, boolean done) {}

    /**
     * The time at which the pause after a failure on this node began, and the revision of the desired state at that
     * time.
     */
    private record Failure(long nanos, long desiredRevision) {}

    private final MaintenanceMove maintenanceMove = new MaintenanceMove();

    /**
     * The predecessors on which the current run depends. A predecessor is a package that must be running before this
     * package starts. If a predecessor is added while this package is running, it is included only once it has started.
     */
    private final Set<String> obeyedPredecessors = new HashSet<>();

    private Optional<Failure> failure = Optional.empty();
    private Optional<PendingMove> move = Optional.empty();
    private OptionalLong wantedNanos = OptionalLong.empty();
    private OptionalLong closingNanos = OptionalLong.empty();
    private long resignedToken;
    private boolean isEnding;

    /**
     * Evaluates the candidacy.
     *
     * @param hasRun true if this node has begun a run that has not ended
     * @param isFit true if no local condition prevents this node from running the package
     */
    void decide(PackageStep step, boolean hasRun, boolean isFit) {
        PackageView view = step.view();
        if (!view.desired().run()) {
            wantedNanos = OptionalLong.empty();
        }
        if (step.local().isClosing() && closingNanos.isEmpty()) {
            closingNanos = OptionalLong.of(step.nanos());
        }
        maintenanceMove.observe(step, hasRun);
        observePredecessors(step, hasRun);
        Optional<LeadershipOptions> options = isFit
                        && view.isDefined()
                        && closingNanos.isEmpty()
                        && !isBlockedInOldRecords(step)
                        && (hasRun || !isMovedHereTooSoon(step))
                ? step.placement().options(view.name(), maintenanceMove.mayReturn(), obeyedPredecessors::contains)
                : Optional.empty();
        Optional<PackageDecision.Enter> entered = step.local().candidacy();
        if (entered.isEmpty()) {
            if (options.isPresent() && !hasRun && mayEnter(step)) {
                step.decide(new PackageDecision.Enter(view.definition(), options.get()));
            }
        } else if (options.isEmpty() || (!hasRun && !entered.get().definition().equals(view.definition()))) {
            // A run keeps the definition with which it was started. A new definition applies from the next start.
            if (haveFollowersStopped(step, hasRun)) {
                giveUp(step, new PackageDecision.Leave());
            }
        } else {
            if (!entered.get().options().equals(options.get())) {
                step.decide(new PackageDecision.Enter(entered.get().definition(), options.get()));
            }
            moveIfNeeded(step, hasRun);
        }
    }

    private void observePredecessors(PackageStep step, boolean hasRun) {
        Set<String> all = step.placement().relations().predecessors(step.view().name());
        obeyedPredecessors.retainAll(all);
        all.stream()
                .filter(each -> !hasRun || step.placement().hasStarted(each))
                .forEach(obeyedPredecessors::add);
    }

    /**
     * Returns true if an operator has moved the package to this node during the backoff pause that follows a failure of
     * the package on this node.
     *
     * <p>This node must then not become a candidate until the pause is over. Otherwise the holder would stop the
     * package to hand it over, although this node cannot claim the package yet. The operator's move would be lost,
     * because the holder attempts each move only once.
     */
    private boolean isMovedHereTooSoon(PackageStep step) {
        return failure.filter(last -> !step.hasElapsed(last.nanos(), PackageRules.FAILURE_PAUSE)
                                && last.desiredRevision() != step.desiredRevision())
                        .isPresent()
                && step.view().desired().move().equals(Optional.of(step.self().name()));
    }

    /**
     * Returns true if stored records from before presences existed show the package as blocked. This node must not be
     * a candidate until that state is cleared.
     */
    private static boolean isBlockedInOldRecords(PackageStep step) {
        return step.view().implied().filter(Presence::isStray).isPresent();
    }

    /**
     * Returns true if this node may join the election now.
     *
     * <p>Joining releases any lease that this node's previous process still holds. Before this node joins, the records
     * must therefore show that the package is stopped here, or that it was deliberately left running here
     * ({@code KEPT}). This node also waits a short time, so that a preferred node can join first.
     */
    private boolean mayEnter(PackageStep step) {
        if (step.isKeptHere()) {
            return !step.local().hasPreviousSupervisor();
        }
        if (step.view().mayRunHere()
                || step.local().hasPreviousSupervisor()
                || (step.view().definition().scripted()
                        && !step.hasReported(step.self().id()))) {
            return false;
        }
        wantedNanos = OptionalLong.of(wantedNanos.orElse(step.nanos()));
        return step.hasElapsed(wantedNanos.getAsLong(), PREFERRED_NODE_DELAY)
                || !step.placement().isBetterNodeComing(step.view().name());
    }

    private boolean haveFollowersStopped(PackageStep step, boolean hasRun) {
        String name = step.view().name();
        if (closingNanos.isPresent() && step.placement().isFollowerStoppingSlowly(name)) {
            closingNanos = OptionalLong.of(step.nanos());
        }
        boolean isOverdue = closingNanos.isPresent()
                && step.hasElapsed(
                        closingNanos.getAsLong(),
                        step.placement().relations().longestWait(name).plus(CLOSE_MARGIN));
        isEnding = hasRun && !isOverdue && step.placement().isNeeded(name);
        return !isEnding;
    }

    /**
     * Hands the package over at most once for each reason. The handover is delayed while the package could not start on
     * the other node.
     */
    private void moveIfNeeded(PackageStep step, boolean hasRun) {
        Optional<PackageRules.Move> wanted =
                step.placement().findMove(step.view().name());
        isEnding = false;
        if (wanted.isEmpty()) {
            move = Optional.empty();
        } else if (lease(step).isPresent()) {
            PendingMove pending = move.filter(
                            each -> each.reason().equals(wanted.get().reason()))
                    .orElse(new PendingMove(wanted.get().reason(), step.nanos(), false));
            boolean isDue = !pending.done()
                    && step.hasElapsed(pending.sinceNanos(), wanted.get().steady())
                    && step.isStoppedElsewhere()
                    && haveFollowersStopped(step, hasRun);
            move = Optional.of(isDue ? new PendingMove(pending.reason(), step.nanos(), true) : pending);
            if (isDue) {
                resign(step, wanted.get().rest());
            }
        }
    }

    /**
     * Records that the run has failed on this node, and ends the {@link MaintenanceMove}. That move lets a package
     * return to a node in maintenance, but only if the package left because of the maintenance. This package now leaves
     * because of the failure, so it must not return during the maintenance.
     */
    void runFailed() {
        maintenanceMove.end();
    }

    void resign(PackageStep step, Duration pause) {
        if (pause.equals(PackageRules.FAILURE_PAUSE)) {
            failure = Optional.of(new Failure(step.nanos(), step.desiredRevision()));
        }
        giveUp(step, new PackageDecision.Resign(pause));
    }

    private void giveUp(PackageStep step, PackageDecision how) {
        step.local().lease().ifPresent(lease -> resignedToken = lease.token());
        step.decide(how);
    }

    /** Returns this node's lease, unless this node is giving it up. */
    Optional<LocalNode.Lease> lease(PackageStep step) {
        return step.local()
                .lease()
                .filter(lease -> lease.token() != resignedToken
                        && step.local().candidacy().isPresent());
    }

    /**
     * Returns true if the stop is waiting for the dependent packages to stop first. These packages learn from this
     * package's report that they must stop.
     */
    boolean isEnding() {
        return isEnding;
    }
}
