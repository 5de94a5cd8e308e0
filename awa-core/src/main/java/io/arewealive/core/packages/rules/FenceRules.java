package io.arewealive.core.packages.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.PackageWrites;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceEvents;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which node fences another node, and tracks this node's fence call. A fence call is tied to one revision of a
 * {@link Presence}: it starts only after the cluster has confirmed that revision, and is abandoned when the record
 * changes. Not thread-safe.
 */
final class FenceRules {
    /**
     * The presence that this node is fencing.
     *
     * @param others the revisions of other packages' presences on the same node, by package name, for the packages that
     *     this fence also stops
     */
    private record Target(
            Presence presence, long revision, boolean wasLost, boolean byAgent, Map<String, Long> others) {}

    private Optional<Target> target = Optional.empty();
    private long call;
    private Optional<CallResult> result = Optional.empty();

    /** The pending event for a fence that became unnecessary, but may still have powered off the host. */
    private Optional<ClusterEventDraft> notice = Optional.empty();

    /**
     * Returns true if an online node must be powered off because its stop has failed.
     *
     * <p>A node is not powered off in these cases:
     *
     * <ul>
     *   <li>A probe has merely found the package running there. The probe may be wrong on all nodes.
     *   <li>The node is in maintenance, so an operator is working on it.
     *   <li>Powering off all nodes with a failed stop would cost the quorum. Hanging storage makes the stops of several
     *       hosts fail at once.
     * </ul>
     */
    static boolean isDueAfterFailedStop(PackageStep step, Presence presence) {
        PackageView view = step.view();
        return hasFailedStop(presence)
                && view.row(presence.node()).flatMap(NodeStatus::maintenance).isEmpty()
                && view.hasMajorityWithout(Stream.concat(Stream.of(view), step.otherPackages())
                        .flatMap(PackageView::presences)
                        .filter(FenceRules::hasFailedStop)
                        .map(Presence::node)
                        .collect(Collectors.toSet()));
    }

    private static boolean hasFailedStop(Presence presence) {
        return presence.state() == Presence.State.STOP_FAILED
                && presence.run().guard().byAgent();
    }

    /**
     * Returns how long this node waits for other nodes to fence first; empty if this node does not fence now. The
     * holder has the first turn. After each failure, the next candidate goes first, because it may have a better
     * connection to the device.
     */
    Optional<Duration> turn(PackageStep step, Presence presence) {
        PackageView view = step.view();
        Optional<NodeId> holder = view.held().map(held -> held.holder().node());
        if (target.isPresent()
                || step.local().candidacy().isEmpty()
                || (!view.hasLease(presence) && holder.filter(step::isReporting).isEmpty())) {
            return Optional.empty();
        }
        List<NodeId> order = Stream.concat(holder.stream(), view.candidates().stream())
                .filter(node -> step.isReporting(node) && !node.equals(presence.node()))
                .distinct()
                .toList();
        int firstTurn = isLeftToOtherPackage(step, presence) ? 1 : 0;
        return Optional.of(order.indexOf(step.self().id()))
                .filter(index -> index >= 0)
                .map(index -> limit(step, presence)
                        .plus(RunRules.RETRY_DELAY)
                        .multipliedBy((long) firstTurn + Math.floorMod(index - presence.failedFences(), order.size())));
    }

    private static Duration limit(PackageStep step, Presence presence) {
        return step.usesAgent(presence)
                ? step.local().agentLimit(step.view().nameOf(presence))
                : step.view().definition().start();
    }

    /**
     * Returns true if another package is responsible for fencing the host. One call of the fence agent covers all
     * packages of a lost host, so only one package makes the call. Of the packages that another node can take over, the
     * package whose name sorts first is responsible.
     */
    private static boolean isLeftToOtherPackage(PackageStep step, Presence presence) {
        return step.usesAgent(presence)
                && step.view().isLost(presence.node())
                && step.otherPackages()
                        .filter(other -> other.name().compareTo(step.view().name()) < 0
                                && other.allowsTakeover()
                                && other.candidates().stream().anyMatch(step::isReporting))
                        .flatMap(other -> other.presence(presence.node()).stream())
                        .anyMatch(each -> each.mayRun()
                                && each.run().guard().byAgent()
                                && !each.run().isFrozen());
    }

    /**
     * Proposes a conditional write that succeeds only if the presence record is unchanged. Fencing starts once the
     * write succeeds. The check is needed because the record may already contain a stop report that has not reached
     * this node yet.
     */
    Proposal proposeFence(PackageStep step, Presence presence) {
        boolean byAgent = step.usesAgent(presence);
        Map<String, Long> others = step.otherPackages()
                .filter(other -> byAgent && !other.definition().fences())
                .collect(Collectors.toMap(PackageView::name, other -> other.revisionOf(presence.node())));
        var next = new Target(
                presence,
                step.view().revisionOf(presence.node()),
                step.view().isLost(presence.node()),
                byAgent,
                others);
        return new Proposal(
                new Change(step.writes().requireUnchanged(presence.node())), () -> target = Optional.of(next));
    }

    void decide(PackageStep step) {
        if (target.isEmpty()) {
            return;
        }
        PackageView view = step.view();
        Presence presence = target.get().presence();
        if (isUnneeded(step, target.get())
                || view.namesake(presence).isPresent()
                || view.revisionOf(presence.node()) != target.get().revision()
                || !view.presence(presence.node()).equals(Optional.of(presence))) {
            if (call != 0 && result.isEmpty()) {
                step.decide(new PackageDecision.CancelFence());
            }
            boolean isRecorded = view.presence(presence.node())
                    .filter(each -> each.state() == Presence.State.PRESUMED)
                    .isPresent();
            if (call != 0
                    && !isRecorded
                    && step.hasRealFence(presence)
                    && result.map(CallResult::isOk).orElse(true)) {
                notice = Optional.of(new PresenceEvents(view, presence).fenced(result.isPresent()));
            }
            target = Optional.empty();
            call = 0;
            result = Optional.empty();
        } else if (call == 0) {
            long token = view.hasLease(presence)
                    ? 0L
                    : view.held().map(HeldLease::lease).orElse(0L);
            call = step.call(number -> new PackageDecision.Fence(
                    number,
                    view.nameOf(presence),
                    token,
                    limit(step, presence),
                    target.orElseThrow().byAgent()));
        }
    }

    /**
     * Returns true if fencing has become unnecessary. This is checked before and during the fence call. Returns false
     * once the call has succeeded, so that a successful fence is always recorded.
     */
    private boolean isUnneeded(PackageStep step, Target fence) {
        PackageView view = step.view();
        Presence presence = fence.presence();
        if (result.filter(CallResult::isOk).isPresent()) {
            return false;
        }
        if (call == 0 && (!view.status().quorum() || !view.allowsTakeover())) {
            return true;
        }
        return !view.isLost(presence.node())
                && (fence.wasLost() || view.hasLease(presence))
                && !isDueAfterFailedStop(step, presence);
    }

    void returned(long number, CallResult returned) {
        if (number == call) {
            result = Optional.of(returned);
        }
    }

    Optional<Proposal> proposeResult(PackageStep step) {
        return result.map(each -> new Proposal(
                each.isOk()
                        ? succeeded(step, target.orElseThrow())
                        : step.writes()
                                .presence(target.orElseThrow()
                                        .presence()
                                        .afterFailedFence("its node could not be fenced: " + each.message()))));
    }

    Optional<Proposal> proposeNotice(PackageStep step) {
        return notice.map(event -> new Proposal(
                new Change(List.of(step.writes().requireUnchanged(step.self().id())), List.of(event)),
                () -> notice = Optional.empty()));
    }

    /**
     * Returns the next write that records a successful fence. Each package has a {@link Presence} record that says
     * whether the package may still run on the fenced host, and one write updates one such record. The records of the
     * host's other packages come first. This package's record comes last, because writing it completes the fence.
     */
    private static Change succeeded(PackageStep step, Target done) {
        Presence presence = done.presence();
        if (!step.hasRealFence(presence)) {
            return presumed(step.view(), presence, presence.run(), false);
        }
        return step.otherPackages()
                .filter(other -> done.others().getOrDefault(other.name(), -1L) == other.revisionOf(presence.node())
                        && other.implied().isEmpty())
                .flatMap(other -> other
                        .presence(presence.node())
                        .filter(Presence::mayRun)
                        .map(each -> presumed(other, each, each.run().unsupervised(), done.byAgent()))
                        .stream())
                .findFirst()
                .orElseGet(() -> new Change(
                                List.of(),
                                List.of(new PresenceEvents(step.view(), presence.in(Presence.State.PRESUMED))
                                        .fenced(true)))
                        .and(presumed(step.view(), presence, presence.run().unsupervised(), done.byAgent())));
    }

    private static Change presumed(PackageView view, Presence presence, Presence.Run run, boolean byAgent) {
        Change change = new PackageWrites(view)
                .presence(new Presence(presence.host(), Presence.State.PRESUMED, presence.round(), run)
                        .withDefect(byAgent ? Optional.of("it was fenced") : Optional.empty()));
        return view.hasLease(presence) ? change.and(new Change(new KvWrite.Revoke(run.token()))) : change;
    }
}
