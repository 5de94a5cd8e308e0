package io.arewealive.core.packages.records;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.LeadershipEnd;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Derives a {@link Presence} from stored records that were written before presences existed. Such data contains only
 * the leadership and the reports of a package. A package that was blocked or frozen before a full-stop upgrade may
 * still be running, and must not start on a second node.
 *
 * @param leadership the leadership of the package
 * @param stored the presences that are stored
 */
record ImpliedPresence(
        PackageDefinition definition, LeadershipState leadership, Collection<Presence> stored, List<NodeStatus> nodes) {

    /**
     * Returns the implied presence, if any. An implied presence stands in for a missing {@link Presence} record. It
     * exists if the package report or the leadership shows that the package may be running on a node, but no stored
     * presence says so.
     */
    Optional<Presence> find(Optional<PackageReport> report) {
        return report.filter(last -> last.mayRun() && isUnrecorded(last.token()) && !wasReleased(last))
                .map(this::of)
                .or(() -> leadership
                        .held()
                        .filter(held -> definition.freezes() && isUnrecorded(held.lease()) && hasNoOwnPresence(held))
                        .filter(held -> report.filter(last -> last.token() == held.lease())
                                .isEmpty())
                        .map(this::of));
    }

    private boolean isUnrecorded(long token) {
        return stored.stream().noneMatch(each -> each.run().token() == token);
    }

    private boolean hasNoOwnPresence(HeldLease held) {
        return stored.stream()
                .noneMatch(each ->
                        each.node().equals(held.holder().node()) && each.host().incarnation() != 0);
    }

    private Optional<HeldLease> leaseOf(PackageReport report) {
        return leadership.held().filter(held -> held.lease() == report.token());
    }

    /**
     * Returns true if the lease under which the report was written has been released, as opposed to having expired. A
     * release proves that the package is stopped, because a node releases its lease only after the stop.
     */
    private boolean wasReleased(PackageReport report) {
        return report.state() != PackageState.BLOCKED
                && leaseOf(report).isEmpty()
                && leadership
                        .before()
                        .filter(previous ->
                                previous.name().equals(report.node()) && previous.end() != LeadershipEnd.LEASE_EXPIRED)
                        .isPresent();
    }

    private Presence of(PackageReport report) {
        Optional<NodeId> id = leaseOf(report)
                .map(held -> held.holder().node())
                .or(() -> nodes.stream()
                        .filter(node -> node.name().equals(report.node()))
                        .map(NodeStatus::id)
                        .findFirst());
        Presence presence = started(
                id.orElse(new NodeId(new UUID(0, 0))),
                report.node(),
                report.token(),
                report.stoppedDigest(),
                report.stopFailureDigest());
        if (report.state() == PackageState.BLOCKED) {
            presence =
                    presence.in(State.STOP_FAILED).withProblem(report.problem().orElse("it cannot be stopped"));
        }
        return id.isPresent() ? presence : presence.detached();
    }

    private Presence of(HeldLease held) {
        return started(
                held.holder().node(),
                held.holder().name(),
                held.lease(),
                held.holder().exitProofDigest(),
                "");
    }

    private Presence started(NodeId id, String name, long token, String stoppedDigest, String failureDigest) {
        return new Presence(
                new Presence.Host(id, name, "", 0),
                State.STARTED,
                0,
                new Presence.Run(
                        token,
                        definition.freezes(),
                        definition.fences(),
                        HostGuard.NONE,
                        stoppedDigest,
                        failureDigest));
    }
}
