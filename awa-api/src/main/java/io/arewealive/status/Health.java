package io.arewealive.status;

import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.Lifetime;

/** The severity of a status, as used for the exit codes of {@code awa status} and of monitoring plugins. */
public enum Health {
    /** No problem. */
    OK,
    /**
     * There is a warning. For example, a node is suspect, lagging or has never been seen, a permanent node has left, or
     * an ephemeral node is offline.
     */
    WARNING,
    /** A permanent node is offline, there is no quorum, or there is another critical problem. */
    CRITICAL;

    /** Returns the highest severity in the status. */
    public static Health of(ClusterStatus status) {
        Health health = isAllInMaintenance(status) ? OK : ofWhole(status);
        health = worse(health, of(status.severity()));
        for (NodeStatus node : status.nodes()) {
            health = worse(health, of(node));
        }
        return health;
    }

    private static Health ofWhole(ClusterStatus status) {
        if (!status.quorum()) {
            return CRITICAL;
        }
        return status.synced() ? OK : WARNING;
    }

    /** A node that has its own maintenance window might not show the cluster's window. */
    private static boolean isAllInMaintenance(ClusterStatus status) {
        return status.nodes().stream().allMatch(node -> node.maintenance().isPresent())
                && (status.nodes().stream()
                                .flatMap(node -> node.maintenance().stream())
                                .anyMatch(MaintenanceWindow::wholeCluster)
                        || status.problems().stream()
                                .anyMatch(each -> each.code() == ProblemCode.MAINTENANCE
                                        && each.subject().equals("cluster")));
    }

    /** Returns the exit code: 0 for {@link #OK}, 1 for {@link #WARNING} or 2 for {@link #CRITICAL}. */
    public int exitCode() {
        return switch (this) {
            case OK -> 0;
            case WARNING -> 1;
            case CRITICAL -> 2;
        };
    }

    private static Health of(NodeStatus node) {
        if (node.maintenance().isPresent()) {
            return OK;
        }
        return switch (node.state()) {
            case ONLINE -> node.lag().orElse(0) > 0 ? WARNING : OK;
            case SUSPECT, UNKNOWN -> WARNING;
            case LEFT -> node.lifetime() == Lifetime.PERMANENT ? WARNING : OK;
            case OFFLINE -> node.lifetime() == Lifetime.PERMANENT ? CRITICAL : WARNING;
        };
    }

    private static Health of(Severity severity) {
        return switch (severity) {
            case INFO -> OK;
            case WARNING -> WARNING;
            case CRITICAL -> CRITICAL;
        };
    }

    private static Health worse(Health one, Health other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
