package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.machine.membership.ApplicationMarker;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the running instances with {@code awa.min-instances}. Called from the node's loop only. */
record InstanceMinimum(MachineContext context) {

    static final String NONE_RUNNING = "no application instance is running";

    private static final int MAX_NAMED = 5;

    /**
     * Returns a problem if too few instances are running, or if only servers are left of an application's cluster.
     *
     * @param nodes all rows of the status
     * @param departed the names of the instances that have gone without a replacement, the latest first
     */
    Optional<Problem> problem(List<NodeStatus> nodes, List<String> departed) {
        List<NodeStatus> instances = instances(nodes);
        long running = instances.stream().filter(InstanceMinimum::isRunning).count();
        int minimum = context.state().replicatedSettings().minInstances();
        if (isApplicationStopped(nodes, instances)) {
            // If the quorum has gone with the instances, its problem says so, and already raises an alert.
            return minimum == 0 && new Quorum(context).reliesOnInstances()
                    ? Optional.empty()
                    : Optional.of(noneRunning(minimum, missing(instances, departed, minimum)));
        }
        return running < minimum && context.raft().quorum()
                ? Optional.of(tooFew(running, minimum, missing(instances, departed, minimum - running)))
                : Optional.empty();
    }

    /** Returns true if only servers are left of an application's cluster. */
    boolean isApplicationStopped(List<NodeStatus> nodes) {
        return isApplicationStopped(nodes, instances(nodes));
    }

    private boolean isApplicationStopped(List<NodeStatus> nodes, List<NodeStatus> instances) {
        if (!isOfApplication(nodes) || !context.isInTable()) {
            return false;
        }
        // Without a quorum, this node may be partitioned, so it relies only on stops that it knows of.
        return instances.stream().noneMatch(InstanceMinimum::isRunning)
                && (context.raft().quorum() || instances.stream().allMatch(InstanceMinimum::hasStopped));
    }

    private boolean isOfApplication(List<NodeStatus> nodes) {
        return ApplicationMarker.isSet(context.state())
                || nodes.stream().anyMatch(node -> node.info().kind() == NodeKind.APPLICATION);
    }

    private List<NodeStatus> instances(List<NodeStatus> nodes) {
        boolean isOfApplication = isOfApplication(nodes);
        return nodes.stream()
                .filter(node -> node.role() != Role.WITNESS)
                .filter(node -> !isOfApplication || node.info().kind() != NodeKind.SERVER)
                .toList();
    }

    private static boolean isRunning(NodeStatus node) {
        return node.maintenance().isPresent() || node.state() == NodeState.ONLINE || node.state() == NodeState.SUSPECT;
    }

    private static boolean hasStopped(NodeStatus node) {
        OfflineReason reason = OfflineReason.of(node.reason());
        return node.state() == NodeState.LEFT
                || reason == OfflineReason.PROCESS_ENDED
                || reason == OfflineReason.DID_NOT_RETURN;
    }

    private static String missing(List<NodeStatus> instances, List<String> departed, long count) {
        Set<String> present = instances.stream()
                .filter(InstanceMinimum::isRunning)
                .map(NodeStatus::name)
                .collect(Collectors.toSet());
        List<String> names = Stream.concat(instances.stream().map(NodeStatus::name), departed.stream())
                .filter(name -> !present.contains(name))
                .distinct()
                .limit(Math.min(MAX_NAMED, count))
                .toList();
        return names.isEmpty() ? "" : "; missing: " + String.join(", ", names);
    }

    private Problem noneRunning(int minimum, String missing) {

        if (minimum == 0) {
            return new Problem(
                    ProblemCode.TOO_FEW_INSTANCES,
                    Severity.INFO,
                    InstanceProblems.SUBJECT,
                    NONE_RUNNING,
                    "start the application; to get an alert in this case, set a minimum with: "
                            + context.name(Remedies.changeSetting(ReplicatedSettings.MIN_INSTANCES, "1")));
        }
        return critical(NONE_RUNNING + ", " + minimum + " required" + missing, "start the application");
    }

    private Problem tooFew(long running, int minimum, String missing) {
        return critical("only " + running + " running, " + minimum + " required" + missing, "start more instances");
    }

    private Problem critical(String message, String start) {
        return new Problem(
                ProblemCode.TOO_FEW_INSTANCES,
                Severity.CRITICAL,
                InstanceProblems.SUBJECT,
                message,
                start + ", or lower the minimum with: "
                        + context.name(Remedies.changeSetting(ReplicatedSettings.MIN_INSTANCES)));
    }
}
