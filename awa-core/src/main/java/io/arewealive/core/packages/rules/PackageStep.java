package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.PackageWrites;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The input and the output of one evaluation of the rules of a package.
 *
 * @param placement the rules that decide where packages should run
 * @param nanos the current time of the monotonic clock
 * @param numbers generates call numbers
 * @param decisions collects the output
 */
record PackageStep(
        PackageView view,
        PackageRules placement,
        LocalNode local,
        long nanos,
        LongSupplier numbers,
        List<PackageDecision> decisions) {

    /**
     * A write that one of the rules needs. It is proposed in each step until the records show it.
     *
     * @param whenDone runs if the write is confirmed
     */
    record Proposal(Change change, Runnable whenDone) {
        Proposal(Change change) {
            this(change, () -> {});
        }
    }

    void decide(PackageDecision decision) {
        decisions.add(decision);
    }

    /** Requests a call, and returns its number. */
    long call(LongFunction<PackageDecision.Call> call) {
        long number = numbers.getAsLong();
        decide(call.apply(number));
        return number;
    }

    PackageWrites writes() {
        return new PackageWrites(view);
    }

    boolean hasElapsed(long sinceNanos, Duration time) {
        return nanos - sinceNanos >= time.toNanos();
    }

    boolean hasControl() {
        return placement.canRun().test(view.name());
    }

    /** Returns true if the presence's node is fenced by its fence agent rather than by the package's fence command. */
    boolean usesAgent(Presence presence) {
        return presence.run().guard().byAgent()
                || local.guard(view.definition()).byAgent();
    }

    /**
     * Returns true if a successful fence proves that the package is stopped. That requires a fence agent, or a package
     * definition that declares a fence command. Without that declaration a success proves nothing, because a control
     * script that ignores the argument {@code fence} also succeeds.
     */
    boolean hasRealFence(Presence presence) {
        return view.definition().fences() || usesAgent(presence);
    }

    /** Returns all packages but this one. */
    Stream<PackageView> otherPackages() {
        return placement.packages().definitions().keySet().stream()
                .filter(name -> !name.equals(view.name()))
                .map(placement.packages()::view);
    }

    /** Returns how long a stop may wait for the dependent packages. */
    Duration stopDelay() {
        return placement.relations().stopDelay(view.name());
    }

    /** Returns true if this node holds the lease, and the records already show that lease. */
    boolean isHolder() {
        return local.lease().filter(lease -> view.isCurrent(lease.token())).isPresent();
    }

    /** Returns true if the records say that a process with this data directory has left the package running. */
    boolean isKeptHere() {
        return view.own()
                .filter(own -> own.state() == Presence.State.KEPT
                        && local.isOwnIncarnation(own.host().incarnation()))
                .isPresent();
    }

    /** Returns the revision of the desired state, which every operator command changes. */
    long desiredRevision() {
        return placement().packages().desired(view.name()).revision();
    }

    Presence.Host self() {
        NodeId id = view.status().viewerId();
        return new Presence.Host(
                id,
                view.status().viewer(),
                view.row(id).map(NodeStatus::host).orElse(""),
                placement.packages().incarnationOf(id));
    }

    /** Returns true if a node is not lost and writes {@link Presence} records. */
    boolean isReporting(NodeId node) {
        return placement.packages().incarnationOf(node) != 0 && !view.isLost(node);
    }

    boolean hasReported(NodeId node) {
        return placement.packages().hasReported(view, node);
    }

    /**
     * Returns the other nodes that have not reported a probe in the current round. A package that consists only of
     * addresses needs no probes, because addresses expire by themselves.
     */
    List<NodeId> unreported() {
        return placement.packages().reporters().keySet().stream()
                .filter(node -> view.definition().scripted()
                        && !node.equals(view.status().viewerId()))
                .filter(node -> !hasReported(node) && isReporting(node))
                .sorted()
                .toList();
    }

    /** Returns true if the package is known to be stopped on all other nodes. Every start requires this. */
    boolean isStoppedElsewhere() {
        return view.others().noneMatch(Presence::mayRun) && unreported().isEmpty();
    }
}
