package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates the operations that start and end maintenance. */
public final class MaintenanceOperations {

    /** The value of the {@code node} argument that selects the whole cluster. */
    public static final String WHOLE_CLUSTER = "*";

    private static final Pattern RESOURCE = Pattern.compile("(package|service|instance)\\..+");
    private static final String NODE = "node";
    private static final String PACKAGE = "package";
    private static final String SECONDS = "seconds";
    private static final String REASON = "reason";

    private MaintenanceOperations() {}

    static List<Operation> of(Cluster cluster) {
        Parameter seconds = Parameter.number(
                SECONDS,
                "seconds",
                "Duration, 1 to " + Maintenance.MAX_TIME.toSeconds() + "; 0 for " + Maintenance.DEFAULT_TIME.toSeconds()
                        + ".");
        Parameter reason = Parameter.text(REASON, "Reason, shown in the status; may be empty.");
        List<Operation> operations = new ArrayList<>(WriteOperations.operations(
                cluster,
                "maintenanceOn",
                "Puts a node into maintenance: losing the node raises no alert, and its problems are"
                        + " shown as informational. Maintenance expires automatically.",
                List.of(node(), seconds, reason),
                List.of(),
                MaintenanceOperations::begin));
        operations.addAll(WriteOperations.operations(
                cluster,
                "maintenanceOff",
                "Takes a node out of maintenance.",
                List.of(node()),
                List.of(),
                MaintenanceOperations::end));
        operations.addAll(WriteOperations.operations(
                cluster,
                "maintenanceKeepRunning",
                "Puts a package into maintenance and keeps the package running while its server restarts.",
                List.of(Parameter.text(PACKAGE, "Name of the package."), seconds, reason),
                List.of(),
                MaintenanceOperations::keepRunning));
        return operations;
    }

    private static Outcome keepRunning(Cluster cluster, Arguments arguments) {
        Maintenance maintenance = cluster.maintenance();
        return maintenance.beginKeepRunning(
                CommandIds.readOptional(arguments, maintenance),
                arguments.text(PACKAGE),
                time(arguments.number(SECONDS)),
                arguments.exactText(REASON),
                Timeouts.LOG.read(arguments));
    }

    private static Outcome begin(Cluster cluster, Arguments arguments) {
        Maintenance maintenance = cluster.maintenance();
        CommandId id = CommandIds.readOptional(arguments, maintenance);
        Duration time = time(arguments.number(SECONDS));
        String reason = arguments.exactText(REASON);
        Duration timeout = Timeouts.LOG.read(arguments);
        return isResource(cluster, arguments)
                ? maintenance.beginFor(id, arguments.text(NODE), time, reason, timeout)
                : maintenance.begin(id, target(cluster, arguments), time, reason, timeout);
    }

    private static Outcome end(Cluster cluster, Arguments arguments) {
        Maintenance maintenance = cluster.maintenance();
        CommandId id = CommandIds.readOptional(arguments, maintenance);
        Duration timeout = Timeouts.LOG.read(arguments);
        return isResource(cluster, arguments)
                ? maintenance.endFor(id, arguments.text(NODE), timeout)
                : maintenance.end(id, target(cluster, arguments), timeout);
    }

    /**
     * Returns true if the target is a package, a service or an instance. A node with the same name takes precedence.
     */
    private static boolean isResource(Cluster cluster, Arguments arguments) {
        String target = arguments.text(NODE);
        return RESOURCE.matcher(target).matches()
                && cluster.nodes().find(target).isEmpty();
    }

    private static Parameter node() {
        return Parameter.text(
                NODE,
                "Name or id of a node, * for the whole cluster, or package.NAME, service.NAME or"
                        + " instance.NAME for a package, service or instance.");
    }

    private static Optional<NodeId> target(Cluster cluster, Arguments arguments) {
        String node = arguments.text(NODE);
        if (node.equals(WHOLE_CLUSTER)) {
            return Optional.empty();
        }
        return Optional.of(cluster.nodes()
                .find(node)
                .orElseThrow(() -> new IllegalArgumentException("no node has the name or id \"" + node + "\""))
                .id());
    }

    private static Duration time(long seconds) {
        return seconds == 0 ? Maintenance.DEFAULT_TIME : Maintenance.requireTime(Duration.ofSeconds(seconds));
    }
}
