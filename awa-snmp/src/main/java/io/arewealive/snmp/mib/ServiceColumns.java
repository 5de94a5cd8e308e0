package io.arewealive.snmp.mib;

import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaServiceTable}. */
final class ServiceColumns {

    private ServiceColumns() {}

    static Table<ServiceStatus> table() {
        return new Table<>(
                6,
                "awaService",
                ServiceStatus.COLUMNS.description(),
                "The monitored services, as known to the reporting node. Unknown values have no instance.",
                "Number of the service: 31 bits of the CRC-32 of its name, identical on all agents and stable for that"
                        + " name.",
                List.of(
                        Leaf.of(2, "awaServiceName", column("name")),
                        Leaf.of(3, "awaServiceCode", column("code")),
                        Leaf.of(4, "awaServiceState", column("state")),
                        Leaf.of(5, "awaServiceKind", column("kind")),
                        Leaf.of(6, "awaServiceMode", column("mode")),
                        Leaf.of(7, "awaServiceRole", column("role")),
                        Leaf.of(8, "awaServiceCluster", column("cluster")),
                        Leaf.of(9, "awaServiceHost", column("host")),
                        Leaf.of(10, "awaServiceSince", column("since")),
                        Leaf.of(11, "awaServicePrevious", column("previous")),
                        Leaf.of(12, "awaServiceNode", column("node")),
                        Leaf.of(13, "awaServiceProblem", column("problem")),
                        Leaf.of(14, "awaServiceCause", column("cause"))),
                View::services);
    }

    private static Column<ServiceStatus> column(String name) {
        return ServiceStatus.COLUMNS.column(name);
    }
}
