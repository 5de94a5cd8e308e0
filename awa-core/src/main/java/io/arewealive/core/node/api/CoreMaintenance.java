package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.operation.ServiceOperations;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.packages.PackageOperations;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements the maintenance windows of the public API. */
record CoreMaintenance(CommandSubmitter commands, RecordChanges changes) implements Maintenance {

    @Override
    public CommandId newCommandId() {
        return commands.newCommandId();
    }

    @Override
    public Outcome begin(CommandId commandId, Optional<NodeId> node, Duration time, String reason, Duration timeout) {
        long millis = Maintenance.requireTime(time).toMillis();
        var command = new Command.BeginMaintenance(node, millis, Maintenance.requireReason(reason));
        return commands.submit(commandId, command, timeout);
    }

    @Override
    public Outcome end(CommandId commandId, Optional<NodeId> node, Duration timeout) {
        return commands.submit(commandId, new Command.EndMaintenance(node), timeout);
    }

    @Override
    public Outcome beginFor(CommandId commandId, String resource, Duration time, String reason, Duration timeout) {
        Maintenance.requireTime(time);
        Maintenance.requireReason(reason);
        return changes.apply(
                commandId,
                timeout,
                (records, status, now) -> change(
                        resource,
                        Optional.of(new ResourceMaintenance(now.plus(time), reason)),
                        new PackageOperations(records, status, now)));
    }

    @Override
    public Outcome beginKeepRunning(
            CommandId commandId, String packageName, Duration time, String reason, Duration timeout) {
        Maintenance.requireTime(time);
        Maintenance.requireReason(reason);
        return changes.apply(
                commandId,
                timeout,
                (records, status, now) -> new PackageOperations(records, status, now)
                        .keepRunning(packageName, new ResourceMaintenance(now.plus(time), reason)));
    }

    @Override
    public Outcome endFor(CommandId commandId, String resource, Duration timeout) {
        return changes.apply(
                commandId,
                timeout,
                (records, status, now) ->
                        change(resource, Optional.empty(), new PackageOperations(records, status, now)));
    }

    private static Change change(String resource, Optional<ResourceMaintenance> window, PackageOperations packages) {
        int dot = resource.indexOf('.');
        String kind = resource.substring(0, Math.max(0, dot));
        String name = resource.substring(dot + 1);
        if (kind.equals("package")) {
            return packages.maintenance(name, window);
        }
        return Stream.of(Level.SERVICES, Level.INSTANCES)
                .filter(level -> level.singular().equals(kind))
                .map(level -> level.key(name))
                .filter(key -> RegistrySnapshot.of(packages.records()).isKnown(key))
                .findFirst()
                .map(key -> ServiceOperations.maintenance(key, window).apply(packages.records()))
                .orElseThrow(() -> new RejectedException("no package, service or instance is named \"" + resource
                        + "\"; use package.NAME, service.NAME or instance.NAME"));
    }
}
