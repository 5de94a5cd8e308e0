package io.arewealive.core.failover.packages;

import io.arewealive.core.failover.packages.PackageStep.Proposal;
import io.arewealive.core.failover.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which node calls a fence, and follows the call of this one. A fence belongs to one revision of a {@link Presence}: it begins only
 * after the cluster has confirmed that revision, and is abandoned when the record changes. Not thread-safe.
 */
final class FenceRules {
    private record Target(Presence presence, long revision) {}

    private Optional<Target> target = Optional.empty();
    private long call;
    private Optional<CallResult> result = Optional.empty();

    /**
     * Returns how long this node leaves the fence to others; empty if it does not fence now. The holder is first. After each failure the next
     * candidate is, because it may have a better connection to the device.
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
        return Optional.of(order.indexOf(step.self().id()))
                .filter(index -> index >= 0)
                .map(index -> view.definition()
                        .start()
                        .plus(RunRules.RETRY_DELAY)
                        .multipliedBy(Math.floorMod(index - presence.failedFences(), order.size())));
    }

    /** Asks the cluster whether the presence is still the latest. This node may not have received a report of the stop yet. */
    Proposal proposeFence(PackageStep step, Presence presence) {
        var next = new Target(presence, step.view().revisionOf(presence.node()));
        return new Proposal(
                new Change(step.writes().requireUnchanged(presence.node())), () -> target = Optional.of(next));
    }

    void decide(PackageStep step) {
        if (target.isEmpty()) {
            return;
        }
        PackageView view = step.view();
        Presence presence = target.get().presence();
        boolean isBack = view.hasLease(presence)
                && !view.isLost(presence.node())
                && result.filter(CallResult::isOk).isEmpty();
        if (isBack
                || view.namesake(presence).isPresent()
                || view.revisionOf(presence.node()) != target.get().revision()
                || !view.presence(presence.node()).equals(Optional.of(presence))) {
            if (call != 0 && result.isEmpty()) {
                step.decide(new PackageDecision.CancelFence());
            }
            target = Optional.empty();
            call = 0;
            result = Optional.empty();
        } else if (call == 0) {
            long token = view.held()
                    .filter(any -> !view.hasLease(presence))
                    .map(HeldLease::lease)
                    .orElse(0L);
            call = step.call(number -> new PackageDecision.Fence(
                    number, view.nameOf(presence), token, view.definition().start()));
        }
    }

    void returned(long number, CallResult returned) {
        if (number == call) {
            result = Optional.of(returned);
        }
    }

    Optional<Proposal> proposeResult(PackageStep step) {
        return result.map(each -> {
            Presence presence = target.orElseThrow().presence();
            return new Proposal(
                    each.isOk()
                            ? fenced(step, presence)
                            : step.writes()
                                    .presence(presence.afterFailedFence(
                                            "its node could not be fenced: " + each.message())));
        });
    }

    private static Change fenced(PackageStep step, Presence presence) {
        Presence.Run run = step.view().definition().fences() ? presence.run().unsupervised() : presence.run();
        Change change =
                step.writes().presence(new Presence(presence.host(), Presence.State.PRESUMED, presence.round(), run));
        return step.view().hasLease(presence) ? change.and(new Change(new KvWrite.Revoke(run.token()))) : change;
    }
}
