package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Column;
import io.arewealive.status.HealthCheckStatus;
import java.util.List;

/** Defines {@code awaHealthCheckTable}. */
final class HealthCheckColumns {

    static final String STEM = "awaHealthCheck";

    private HealthCheckColumns() {}

    static Table<HealthCheckStatus> table() {
        return new Table<>(
                14,
                STEM,
                HealthCheckStatus.COLUMNS.description(),
                "The latest results of the health checks of the application on all online nodes.",
                "Number of the health check on its node: 31 bits of the CRC-32 of both names, separated by a slash;"
                        + " identical on all agents and stable for these names.",
                List.of(
                        Leaf.of(2, "awaHealthCheckName", column("name")),
                        Leaf.of(3, "awaHealthCheckNode", column("node")),
                        Leaf.of(4, "awaHealthCheckState", Description.HEALTH.words(), column("state")),
                        Leaf.of(5, "awaHealthCheckSeverity", Description.SEVERITY.words(), column("severity")),
                        Leaf.of(6, "awaHealthCheckEssential", column("essential")),
                        Leaf.of(7, "awaHealthCheckSince", column("since")),
                        Leaf.of(8, "awaHealthCheckText", column("text"))),
                View::healthChecks);
    }

    private static Column<HealthCheckStatus> column(String name) {
        return HealthCheckStatus.COLUMNS.column(name);
    }
}
