package io.arewealive.core.packages.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.core.packages.records.PresenceEvents;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Resolves the {@link Presence} of other nodes that do not report for themselves. Clears the presence if there is
 * evidence of a stop, has the node fenced, or blocks the package with an alert. Not thread-safe.
 */
final class TakeoverRules {
    /**
     * The basic waiting time before this node acts on another node's presence or lease. For example, a frozen package
     * stays with a lost node for this long, and an online node has this long to show that it can still write.
     */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final String UNFENCED_STORAGE =
            "it uses block storage without fencing, and its node has not confirmed the stop";

    /** The circumstances of a wait for a node. The wait restarts when any component changes. */
    private record Situation(long revision, long token, boolean hasLease, boolean isLost) {
        Situation at(long other) {
            return new Situation(other, token, hasLease, isLost);
        }
    }

    /**
     * A wait for one node.
     *
     * @param runSinceNanos like {@code sinceNanos}, but not reset by a failed fence
     */
    private record Wait(Situation situation, int failedFences, long sinceNanos, long runSinceNanos) {
        Wait next(Situation now, int failures, long nanos) {
            if (now.equals(situation)) {
                return this;
            }
            boolean isFailedFence = failures > failedFences && now.equals(situation.at(now.revision()));
            return new Wait(now, failures, nanos, isFailedFence ? runSinceNanos : nanos);
        }
    }

    private final FenceRules fences;
    private final RejoinGrace rejoin = new RejoinGrace();
    private Map<NodeId, Wait> waits = Map.of();

    TakeoverRules(FenceRules fences) {
        this.fences = fences;
    }

    /** Records how long this node has been waiting for each other node. Time without a quorum does not count. */
    void observe(PackageStep step) {
        rejoin.observe(step);
        PackageView view = step.view();
        Set<NodeId> awaited = new TreeSet<>();
        if (view.status().quorum()) {
            view.held().ifPresent(held -> awaited.add(held.holder().node()));
        }
        if (view.status().quorum() && view.allowsTakeover()) {
            awaited.addAll(step.unreported());
            view.others().filter(Presence::mayRun).forEach(each -> awaited.add(each.node()));
        }
        Map<NodeId, Wait> now = new HashMap<>();
        for (NodeId node : awaited) {
            Optional<Presence> presence = view.presence(node);
            var situation = new Situation(
                    view.revisionOf(node),
                    presence.map(each -> each.run().token()).orElse(0L),
                    presence.filter(view::hasLease).isPresent(),
                    view.isLost(node));
            int failures = presence.map(Presence::failedFences).orElse(0);
            now.put(
                    node,
                    waits.getOrDefault(node, new Wait(situation, failures, step.nanos(), step.nanos()))
                            .next(situation, failures, step.nanos()));
        }
        waits = now;
    }

    private boolean hasWaited(PackageStep step, NodeId node, Duration time) {
        Wait wait = waits.get(node);
        return wait != null && step.hasElapsed(wait.sinceNanos(), time);
    }

    Optional<Proposal> propose(PackageStep step) {
        return first(step, each -> reportedBySupervisor(step, each))
                .or(() -> releaseUnusedLease(step))
                .or(() -> fences.proposeResult(step))
                .or(() -> !step.view().allowsTakeover() || step.local().isClosing()
                        ? Optional.empty()
                        : first(step, each -> each.mayRun() ? resolve(step, each) : forget(step, each))
                                .or(() -> reportSilence(step)))
                .or(() -> fences.proposeNotice(step));
    }

    private static Optional<Proposal> first(PackageStep step, Function<Presence, Optional<Proposal>> rule) {
        return step.view().others().flatMap(each -> rule.apply(each).stream()).findFirst();
    }

    private static Optional<Proposal> write(PackageStep step, Presence next) {
        return Optional.of(new Proposal(step.writes().presence(next)));
    }

    /**
     * Stores a report that this node has received from another node's stop supervisor. Every node that receives a
     * report stores it, because the other nodes may have missed the report. A report of a failed stop is stored even if
     * another node has already taken the package over.
     */
    private static Optional<Proposal> reportedBySupervisor(PackageStep step, Presence presence) {
        if (presence.mayRun() && step.local().hasReceived(presence.run().stoppedDigest())) {
            return write(step, presence.in(State.STOPPED));
        }
        boolean isUnrecorded = presence.state() != State.STOPPED && presence.state() != State.STOP_FAILED;
        if (!isUnrecorded || !step.local().hasReceived(presence.run().failureDigest())) {
            return Optional.empty();
        }
        String why = "it could not be stopped after its server had ended or lost its lease";
        return step.view().implied().equals(Optional.of(presence))
                ? step.writes().blockedReport(why).map(Proposal::new)
                : write(step, presence.in(State.STOP_FAILED).withProblem(why));
    }

    /**
     * Proposes to revoke the lease of a holder whose process is gone, if the package is known to be stopped on that
     * node. This is needed because the lease of a frozen package would never expire.
     */
    private Optional<Proposal> releaseUnusedLease(PackageStep step) {
        PackageView view = step.view();
        ClusterSnapshot.HeldLease held = view.held().orElse(null);
        if (held == null || !isKnownToBeStopped(view, held.holder().node()) || !isGone(step, held.holder())) {
            return Optional.empty();
        }
        return Optional.of(new Proposal(
                new Change(step.writes().requireUnchanged(held.holder().node()), new KvWrite.Revoke(held.lease()))));
    }

    private static boolean isKnownToBeStopped(PackageView view, NodeId node) {
        Presence presence = view.presence(node).orElse(null);
        return presence != null
                && !presence.mayRun()
                && (view.hasLease(presence) || presence.host().incarnation() != 0);
    }

    private boolean isGone(PackageStep step, LeaderRecord holder) {
        boolean isPreviousSelf = holder.node().equals(step.self().id())
                && holder.start() != step.self().incarnation();
        return (isPreviousSelf || step.view().isLost(holder.node())) && hasWaited(step, holder.node(), GRACE);
    }

    private Optional<Proposal> resolve(PackageStep step, Presence presence) {
        PackageView view = step.view();
        NodeId node = presence.node();
        // If a node has not answered a probe and is now gone, the holder presumes that the package is stopped on that
        // node. The node is treated as if it had never been online.
        if (presence.state() == State.UNANSWERED) {
            return step.isHolder() && !step.isReporting(node)
                    ? write(step, presence.in(State.PRESUMED))
                    : Optional.empty();
        }
        if (!view.isLost(node) && FenceRules.isDueAfterFailedStop(step, presence)) {
            return fence(step, presence, GRACE);
        }
        if (view.hasLease(presence)) {
            return presence.run().isFrozen() && view.isLost(node) ? resolveFrozen(step, presence) : Optional.empty();
        }
        if (view.isLost(node)) {
            return takeOver(step, presence, step.stopDelay());
        }
        return presence.state() == State.STARTED
                ? takeOver(
                        step,
                        presence,
                        view.definition().scripted() || step.usesAgent(presence)
                                ? GRACE.plus(step.stopDelay())
                                : Duration.ZERO)
                : block(
                        step,
                        presence,
                        reportTime(step),
                        "its node is online, but has not reported that it is stopped");
    }

    /**
     * Fences the lost holder of a frozen package. If fencing is not possible, records a problem instead. Any node may
     * record the problem, not only a holder: the lost node keeps its lease, so no new holder exists that could raise
     * the alert.
     */
    private Optional<Proposal> resolveFrozen(PackageStep step, Presence presence) {
        if (canFence(step, presence)) {
            return fence(step, presence, GRACE);
        }
        return presence.problem().isEmpty() && hasWaited(step, presence.node(), GRACE)
                ? write(step, presence.withProblem(PackageSection.UNKNOWN_ON_LOST_NODE))
                : Optional.empty();
    }

    /**
     * Decides whether to presume the stop, to fence, or to block the package, for a silent node whose lease has ended.
     */
    private Optional<Proposal> takeOver(PackageStep step, Presence presence, Duration delay) {
        HostGuard guard = presence.run().guard();
        // Consult this node's package file, too, because the lost node's record may not mention the storage.
        if (step.local().usesBlockStorage() && !guard.byWatchdog() && !hasFence(step, presence)) {
            return block(step, presence, delay, UNFENCED_STORAGE);
        }
        if (guard.byWatchdog() || (!presence.outlastsNode() && !hasFence(step, presence))) {
            Wait wait = waits.get(presence.node());
            if (step.isHolder()
                    && wait != null
                    && step.hasElapsed(wait.runSinceNanos(), delay.plus(guard.resetTime()))) {
                return Optional.of(presume(step, presence));
            }
            return guard.byAgent() && canFence(step, presence)
                    ? fence(step, presence, fenceDelay(step, presence, delay))
                    : Optional.empty();
        }
        if (canFence(step, presence)) {
            return fence(step, presence, fenceDelay(step, presence, delay));
        }
        if (presence.outlastsNode()) {
            return block(step, presence, delay, PackageSection.UNKNOWN_ON_LOST_NODE);
        }
        // A new node with the lost node's name and address may have probed the package and found it stopped. The
        // address may now belong to a different machine, so the probe is weak evidence. Trust it only if the package
        // has no real fence; see PackageStep.hasRealFence.
        if (presence.failedFences() == 0 && !step.hasRealFence(presence) && isStoppedAtSameAddress(step, presence)) {
            return write(step, presence.in(State.STOPPED));
        }
        return block(step, presence, GRACE, "its node was replaced, and a fence would hit the new node of that name");
    }

    /** Returns whether a new node with the name and address of a lost one has found the package stopped. */
    private static boolean isStoppedAtSameAddress(PackageStep step, Presence lost) {
        PackageView view = step.view();
        NodeStatus successor = view.namesake(lost).orElse(null);
        return successor != null
                && successor.host().equals(lost.host().address())
                && view.candidates().contains(successor.id())
                && step.hasReported(successor.id())
                && view.presence(successor.id()).map(Presence::state).equals(Optional.of(State.STOPPED));
    }

    /**
     * Proposes to record the package as presumably stopped.
     *
     * <p>The presence has digests that identify the reports of the node's stop supervisor. The digests are normally
     * kept, so that a later report of a failed stop is still recognized. Such a report shows that the watchdog has not
     * reset the host.
     *
     * <p>The digests are removed if a failed stop is already recorded. Otherwise, the old failure report would be
     * recognized again, although the watchdog has since reset the host.
     */
    private static Proposal presume(PackageStep step, Presence silent) {
        Presence.Run run = silent.state() == State.STOP_FAILED ? silent.run().unsupervised() : silent.run();
        var next = new Presence(silent.host(), State.PRESUMED, silent.round(), run);
        List<ClusterEventDraft> events =
                next.run().guard().byWatchdog() ? List.of(new PresenceEvents(step.view(), next).reset()) : List.of();
        return new Proposal(new Change(List.of(), events).and(step.writes().presence(next)));
    }

    /**
     * Returns how long to wait before fencing. A fence agent powers off a lost host without waiting for the stop,
     * once a short network interruption is ruled out. If only the server process has exited, fencing always waits
     * briefly, because a stop report is likely to arrive and make fencing unnecessary.
     */
    private static Duration fenceDelay(PackageStep step, Presence presence, Duration delay) {
        if (step.usesAgent(presence) && step.view().isLost(presence.node())) {
            return step.view().hasServerEnded(presence.node())
                    ? GRACE
                    : step.local().fenceDelay();
        }
        return Collections.max(List.of(delay, step.placement().longestStopDelay(presence.node())));
    }

    private static boolean hasFence(PackageStep step, Presence presence) {
        return presence.run().hasFence()
                || presence.failedFences() > 0
                || step.local().hasFence()
                || step.usesAgent(presence);
    }

    /**
     * Returns true if fencing can clear the presence. If the package is probably still running, only a
     * {@linkplain PackageStep#hasRealFence real fence} counts. A node whose name now belongs to another node cannot be
     * fenced.
     */
    private static boolean canFence(PackageStep step, Presence presence) {
        return (!presence.outlastsNode() || step.hasRealFence(presence))
                && step.view().namesake(presence).isEmpty();
    }

    private Optional<Proposal> fence(PackageStep step, Presence presence, Duration firstDelay) {
        boolean isRetry = presence.failedFences() > 0 && step.view().isLost(presence.node());
        Duration turn = fences.turn(step, presence).orElse(null);
        if (turn == null
                || rejoin.protects(step, presence.node(), turn)
                || !hasWaited(step, presence.node(), turn.plus(isRetry ? RunRules.RETRY_DELAY : firstDelay))) {
            return Optional.empty();
        }
        return Optional.of(fences.proposeFence(step, presence));
    }

    private Optional<Proposal> block(PackageStep step, Presence presence, Duration delay, String why) {
        return step.isHolder() && presence.problem().isEmpty() && hasWaited(step, presence.node(), delay)
                ? write(step, presence.withProblem(why))
                : Optional.empty();
    }

    /** Returns how long a node may need to stop the package and verify the stop. */
    private static Duration reportTime(PackageStep step) {
        PackageDefinition definition = step.view().definition();
        return definition
                .status()
                .plus(definition.stop())
                .plus(step.stopDelay())
                .plus(GRACE);
    }

    private Optional<Proposal> reportSilence(PackageStep step) {
        return step.unreported().stream()
                .filter(node -> step.isHolder() && hasWaited(step, node, reportTime(step)))
                .filter(node ->
                        step.view().presence(node).filter(Presence::mayRun).isEmpty())
                .flatMap(node -> step.view().row(node).stream())
                .findFirst()
                .flatMap(row -> write(
                        step,
                        new Presence(
                                        new Presence.Host(row.id(), row.name(), row.host(), 0),
                                        State.UNANSWERED,
                                        PackageView.NO_ROUND,
                                        Presence.Run.NONE)
                                .withProblem("its node is online, but has not reported whether it runs there")));
    }

    /** Deletes the record of a deleted node, once the package has started elsewhere. */
    private static Optional<Proposal> forget(PackageStep step, Presence presence) {
        return step.isHolder()
                        && step.view().mayRunHere()
                        && step.view().row(presence.node()).isEmpty()
                ? Optional.of(new Proposal(new Change(step.writes().delete(presence.node()))))
                : Optional.empty();
    }
}
