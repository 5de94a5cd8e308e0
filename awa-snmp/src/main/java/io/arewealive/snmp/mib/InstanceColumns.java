package io.arewealive.snmp.mib;

import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaInstanceTable}. */
final class InstanceColumns {

    private InstanceColumns() {}

    static Table<InstanceStatus> table() {
        return new Table<>(
                7,
                "awaInstance",
                InstanceStatus.COLUMNS.description(),
                "The instances that services run on, as known to the reporting node. Unknown values have no object"
                        + " instance.",
                "Number of the instance: 31 bits of the CRC-32 of its name, identical on all agents and stable for that"
                        + " name.",
                List.of(
                        Leaf.of(2, "awaInstanceName", column("name")),
                        Leaf.of(3, "awaInstanceCode", column("code")),
                        Leaf.of(4, "awaInstanceState", column("state")),
                        Leaf.of(5, "awaInstanceIp", column("ip")),
                        Leaf.of(6, "awaInstanceProvider", column("provider")),
                        Leaf.of(7, "awaInstanceSince", column("since")),
                        Leaf.of(8, "awaInstancePrevious", column("previous")),
                        Leaf.of(9, "awaInstanceNode", column("node")),
                        Leaf.of(10, "awaInstanceProblem", column("problem")),
                        Leaf.of(11, "awaInstanceCause", column("cause"))),
                View::instances);
    }

    private static Column<InstanceStatus> column(String name) {
        return InstanceStatus.COLUMNS.column(name);
    }
}
