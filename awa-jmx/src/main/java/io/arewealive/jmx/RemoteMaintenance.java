package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.bean.MaintenanceOperations;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;

/** Starts and ends maintenance through the Cluster MBean of a server. */
record RemoteMaintenance(Link link, String author) implements Maintenance {

    private static final String TYPE = "Cluster";

    @Override
    public CommandId newCommandId() {
        return link.newCommandId();
    }

    @Override
    public Outcome begin(CommandId commandId, Optional<NodeId> node, Duration time, String reason, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                TYPE,
                "maintenanceOn",
                commandId,
                timeout,
                target(node),
                Maintenance.requireTime(time).toSeconds(),
                Maintenance.requireReason(reason));
    }

    @Override
    public Outcome end(CommandId commandId, Optional<NodeId> node, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "maintenanceOff", commandId, timeout, target(node));
    }

    @Override
    public Outcome beginFor(CommandId commandId, String resource, Duration time, String reason, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                TYPE,
                "maintenanceOn",
                commandId,
                timeout,
                resource,
                Maintenance.requireTime(time).toSeconds(),
                Maintenance.requireReason(reason));
    }

    @Override
    public Outcome beginKeepRunning(
            CommandId commandId, String packageName, Duration time, String reason, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                TYPE,
                "maintenanceKeepRunning",
                commandId,
                timeout,
                packageName,
                Maintenance.requireTime(time).toSeconds(),
                Maintenance.requireReason(reason));
    }

    @Override
    public Outcome endFor(CommandId commandId, String resource, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "maintenanceOff", commandId, timeout, resource);
    }

    private static String target(Optional<NodeId> node) {
        return node.map(NodeId::toString).orElse(MaintenanceOperations.WHOLE_CLUSTER);
    }
}
