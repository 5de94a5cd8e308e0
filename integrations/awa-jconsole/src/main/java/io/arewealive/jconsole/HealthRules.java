package io.arewealive.jconsole;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Derives the health from the attributes of the {@code Cluster} MBean, by the same rules as
 * {@code io.arewealive.status.Health}.
 *
 * <p>The tab cannot use the {@code Health} MBean. If several nodes of a cluster run in one JVM, only one of them
 * provides that MBean.
 */
final class HealthRules {

    private HealthRules() {}

    static Verdict of(Items status) {
        List<Items> nodes = status.rows("Nodes");
        List<Verdict> verdicts = new ArrayList<>();
        verdicts.add(ofSeverity(status.text("Severity")));
        if (!isClusterInMaintenance(nodes, status.rows("Problems"))) {
            verdicts.add(ofQuorum(status));
        }
        for (Items node : nodes) {
            if (!isInMaintenance(node)) {
                verdicts.add(ofNode(node));
            }
        }
        return Collections.max(verdicts);
    }

    static boolean isInMaintenance(Items node) {
        return !node.text("maintenanceUntil").isEmpty();
    }

    private static boolean isClusterInMaintenance(List<Items> nodes, List<Items> problems) {
        boolean hasClusterWindow = nodes.stream().anyMatch(node -> node.flag("maintenanceOfCluster"))
                || problems.stream().anyMatch(HealthRules::isClusterWindow);
        return hasClusterWindow && nodes.stream().allMatch(HealthRules::isInMaintenance);
    }

    private static boolean isClusterWindow(Items problem) {
        return problem.text("code").equals("maintenance")
                && problem.text("subject").equals("cluster");
    }

    private static Verdict ofQuorum(Items status) {
        if (!status.flag("Quorum")) {
            return Verdict.CRITICAL;
        }
        return status.flag("Synced") ? Verdict.OK : Verdict.WARNING;
    }

    private static Verdict ofSeverity(String severity) {
        return switch (severity) {
            case "info" -> Verdict.OK;
            case "critical" -> Verdict.CRITICAL;
            default -> Verdict.WARNING;
        };
    }

    private static Verdict ofNode(Items node) {
        boolean isPermanent = node.text("lifetime").equals("permanent");
        return switch (node.text("status")) {
            case "online" -> node.number("lag") > 0 ? Verdict.WARNING : Verdict.OK;
            case "left" -> isPermanent ? Verdict.WARNING : Verdict.OK;
            case "offline" -> isPermanent ? Verdict.CRITICAL : Verdict.WARNING;
            default -> Verdict.WARNING;
        };
    }
}
