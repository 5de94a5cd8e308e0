package io.arewealive.core.packages;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.ListedNodes;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.PackageWrites;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.core.packages.records.Resumption;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.failover.PackageChange;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the record changes for operator requests on packages. A change takes effect when the
 * {@link PackageController} of the package's holder or of a candidate reads it. The methods throw a
 * {@link RejectedException} if a request is not possible.
 *
 * @param records the records on which the changes are based
 * @param status the cluster status
 * @param now the cluster time
 */
public record PackageOperations(RecordSnapshot records, ClusterStatus status, Instant now) {

    /** Returns the records to write for a request. */
    public Change change(PackageChange request) {
        String name = request.name();
        requirePackage(name);
        DesiredPackageState desired = PackageRecords.desiredState(name, records);
        return switch (request.operation()) {
            case RUN -> write(name, desired.running(true));
            case STOP -> write(name, desired.running(false));
            case UNBIND -> write(name, desired.unbound());
            case BAN -> write(name, desired.banned(requireNode(request), now.plus(request.time())));
            case UNBAN ->
                write(
                        name,
                        desired.unbanned(findNode(request).orElse(request.node().orElseThrow())));
            case MOVE -> move(request, desired);
            case DELETE -> delete(name, request.force());
        };
    }

    private Change write(String name, DesiredPackageState desired) {
        return new Change(PackageRecords.DESIRED_STATES.writeAt(
                records.revision(PackageRecords.DESIRED_STATES, name), name, desired));
    }

    private void requirePackage(String name) {
        if (!PackageRecords.names(records).contains(name)) {
            throw noPackage(name);
        }
    }

    private static RejectedException noPackage(String name) {
        return new RejectedException(wording ->
                "no package is named \"" + name + "\"; list all with " + wording.name(Remedies.listPackages())
                        + ", or create one with " + wording.name(Remedies.definePackage()));
    }

    private Optional<String> findNode(PackageChange request) {
        String wanted = request.node().orElseThrow();
        return status.nodes().stream()
                .filter(node ->
                        node.name().equals(wanted) || node.id().toString().equals(wanted))
                .map(NodeStatus::name)
                .findFirst();
    }

    private String requireNode(PackageChange request) {
        return findNode(request)
                .orElseThrow(() -> new RejectedException(
                        "no node has the name or id \"" + request.node().orElseThrow() + "\"; list all with: ",
                        Remedies.listNodes()));
    }

    private Change move(PackageChange request, DesiredPackageState desired) {
        String name = request.name();
        String leading = new PackageRelations(PackageRecords.definitions(records))
                .group(name).stream()
                        .filter(each -> each.equals(name)
                                || PackageRecords.desiredState(each, records).run())
                        .findFirst()
                        .orElse(name);
        var view = new PackageView(name, records, status, now);
        if (!leading.equals(name) && !(request.force() && view.obstacle().isPresent())) {
            throw new RejectedException(
                    name + " must run on the same node as " + leading + "; move that package instead: ",
                    Remedies.movePackage(leading, request.node().orElseThrow()));
        }
        DesiredPackageState moved = desired.movedTo(requireNode(request));
        Optional<HeldLease> absentHolder =
                view.held().filter(held -> !isOnline(view, held.holder().node()));
        if (!request.force()) {
            view.obstacle()
                    .map(view::describe)
                    .or(() -> absentHolder.map(held -> held.holder().name()))
                    .ifPresent(node -> {
                        throw unverified(name, node);
                    });
            return write(name, moved);
        }
        // Select the presence records in which to declare the package stopped. Skip the records of nodes that are
        // online and have no problem, because these nodes report the stop themselves.
        List<Presence> cleared = view.presences()
                .filter(each -> each.mayRun() && (each.problem().isPresent() || !isOnline(view, each.node())))
                .toList();
        if (cleared.isEmpty() && absentHolder.isEmpty() && view.held().isPresent()) {
            throw new RejectedException(
                    view.held().orElseThrow().holder().name()
                            + " holds the package and is online: it transfers the package itself, without ",
                    Remedies.forceOption());
        }
        Optional<HeldLease> lease = view.held();
        boolean revokesLease = lease.isPresent()
                && (absentHolder.isPresent() || cleared.stream().anyMatch(view::hasLease));
        Change change = revokesLease ? new Change(new KvWrite.Revoke(lease.get().lease())) : new Change();
        for (Presence each : cleared) {
            change = change.and(new PackageWrites(view).presence(each.declaredStopped(isOnline(view, each.node()))));
        }
        // Record the move only for the first package of a group, because the other packages of the group follow the
        // first one.
        return leading.equals(name) ? change.and(write(name, moved)) : change;
    }

    private static boolean isOnline(PackageView view, NodeId node) {
        return view.row(node).filter(row -> row.state() == NodeState.ONLINE).isPresent();
    }

    private static RejectedException unverified(String name, String node) {
        return new RejectedException(
                "it cannot be verified that " + name + " is stopped on " + node
                        + "; make sure that it is, then repeat the command with ",
                Remedies.forceOption());
    }

    private Change delete(String name, boolean force) {
        String leadership = PackageController.LEADERSHIP + name;
        var view = new PackageView(name, records, status, now);
        List<KvWrite> writes = new ArrayList<>();
        // With force, revoke the lease if its holder is lost. Otherwise the lease of a frozen package
        // (quorum_loss=freeze) would remain, and block a new package with this name.
        if (force) {
            view.held()
                    .filter(held -> view.isLost(held.holder().node()))
                    .ifPresent(held -> writes.add(new KvWrite.Revoke(held.lease())));
        } else if (view.obstacle().isPresent()) {
            throw unverified(name, view.describe(view.obstacle().orElseThrow()));
        } else if (LeadershipController.tokenOf(leadership, records) != 0
                || view.unconfirmed().findAny().isPresent()) {
            throw new RejectedException(wording -> "package \"" + name + "\" is not stopped yet; stop it with "
                    + wording.name(Remedies.stopPackage(name)) + ", and delete it when it is halted");
        } else {
            writes.add(new KvWrite.RequireRevision(LeadershipController.holderKey(leadership), 0));
        }
        PresenceRecords.read(name, records).keySet().forEach(node -> writes.add(new PackageWrites(view).delete(node)));
        for (var type : List.of(
                PackageRecords.DEFINITIONS,
                PackageRecords.DESIRED_STATES,
                PackageRecords.REPORTS,
                Resumption.RECORDS,
                ListedNodes.RECORDS)) {
            if (records.revision(type, name) != 0) {
                writes.add(new KvWrite.Unset(type.key(name)));
            }
        }
        return new Change(writes, List.of());
    }

    /**
     * Returns the records to write for a new definition.
     *
     * @param variables see {@link io.arewealive.failover.Packages#define}
     */
    public Change define(String name, Map<String, String> variables) {
        PackageDefinition definition;
        try {
            definition = PackageVariables.definitionOf(variables);
        } catch (IllegalArgumentException e) {
            throw new RejectedException("package \"" + Node.requireName(name) + "\": " + e.getMessage());
        }
        Map<String, PackageDefinition> all = new TreeMap<>(PackageRecords.definitions(records));
        boolean hadScript = Optional.ofNullable(all.put(name, definition))
                .filter(PackageDefinition::scripted)
                .isPresent();
        if (hadScript && !definition.scripted()) {
            throw new RejectedException(
                    "package \"" + name + "\" has a control script; define ip, prefix and netdev there, and repeat ",
                    Remedies.definePackage());
        }
        definition.nodes().forEach(node -> requireNode(PackageChange.move(name, node)));
        new PackageRelations(all).contradiction().ifPresent(why -> {
            throw new RejectedException("package \"" + name + "\" conflicts with other packages: " + why
                    + "; change the before, together or apart setting of one of these packages");
        });
        for (String each : all.keySet()) {
            var view = new PackageView(each, records, status, now);
            if (view.keepsRunning() || view.kept().isPresent()) {
                requireKeepable(view, all);
            }
        }
        return new Change(PackageRecords.DEFINITIONS.writeAt(
                records.revision(PackageRecords.DEFINITIONS, name), name, definition));
    }

    /** Returns the records to write to start a package's maintenance, or to end it if {@code window} is empty. */
    public Change maintenance(String name, Optional<ResourceMaintenance> window) {
        requirePackage(name);
        return write(name, PackageRecords.desiredState(name, records).resting(window));
    }

    /**
     * Returns the records to write to start a maintenance window in which the package keeps running while its server
     * restarts.
     */
    public Change keepRunning(String name, ResourceMaintenance window) {
        requirePackage(name);
        var view = new PackageView(name, records, status, now);
        requireKeepable(view, PackageRecords.definitions(records));
        for (NodeStatus row : status.nodes()) {
            boolean isUnable = view.candidates().contains(row.id())
                    && view.presence(row.id())
                            .filter(each -> each.host().facts().canKeep())
                            .isEmpty();
            if (isUnable) {
                throw notKeepable(
                        name, row.name() + " has not reported support for this feature; upgrade all servers first");
            }
        }
        return write(name, view.desired().keptRunning(window));
    }

    private static void requireKeepable(PackageView view, Map<String, PackageDefinition> all) {
        String name = view.name();
        if (all.getOrDefault(name, view.definition()).watchdog()
                || view.presences()
                        .anyMatch(each -> each.mayRun() && each.run().guard().byWatchdog())) {
            throw notKeepable(name, "the watchdog would reset its host; use an ordinary maintenance");
        }
        var relations = new PackageRelations(all);
        if (relations.group(name).size() > 1
                || !relations.predecessors(name).isEmpty()
                || !relations.followers(name).isEmpty()
                || !relations.apart(name).isEmpty()) {
            throw notKeepable(
                    name, "a before, together or apart setting ties it to other packages; use an ordinary maintenance");
        }
    }

    private static RejectedException notKeepable(String name, String why) {
        return new RejectedException("package \"" + name + "\" cannot keep running without its server, because " + why);
    }
}
