package io.arewealive.core.problems;

import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reduces problems to information while they are in maintenance, as the {@link AlertPolicy} of their code says.
 *
 * @param viewer the name of the node that observes the problems
 * @param nodes the names of the nodes in maintenance
 * @param windows the subjects of all maintenance windows: nodes, packages and the cluster
 */
public record Mutes(String viewer, Set<String> nodes, Set<String> windows) {
    /** The subject of the maintenance of the whole cluster. */
    public static final String CLUSTER = "cluster";

    /** Returns the mutes for problems that include the notices of the maintenance windows. */
    public static Mutes of(String viewer, List<NodeStatus> nodes, List<Problem> problems) {
        return new Mutes(
                viewer,
                nodes.stream()
                        .filter(node -> node.maintenance().isPresent())
                        .map(NodeStatus::name)
                        .collect(Collectors.toSet()),
                problems.stream()
                        .filter(each -> each.code() == ProblemCode.MAINTENANCE)
                        .map(Problem::subject)
                        .collect(Collectors.toSet()));
    }

    public static Mutes of(ClusterStatus status) {
        return of(status.viewer(), status.nodes(), status.problems());
    }

    /** Returns the mutes for the problems that another node has reported. */
    public static Mutes of(NodeStatus node) {
        return of(node.name(), List.of(node), List.of());
    }

    /** Returns a problem that the viewer observes with the severity that counts. */
    public Problem apply(Problem problem) {
        AlertPolicy policy = AlertPolicy.of(problem.code());
        boolean isMuted = switch (policy.mute()) {
            case NODE ->
                windows.contains(CLUSTER)
                        || nodes.contains(problem.subject())
                        || (policy.isOfNode() && nodes.contains(viewer));
            case PACKAGE ->
                SubjectKind.PACKAGE.nameIn(problem.subject()).isPresent() && windows.contains(problem.subject());
            case CAUSE, NEVER -> false;
        };
        return isMuted ? asInformation(problem) : problem;
    }

    /** The same for a problem on a node that its subject does not name, such as that of a package on one of its hosts. */
    public Problem apply(Problem problem, String node) {
        boolean isMuted = nodes.contains(node) && AlertPolicy.of(problem.code()).mute() != AlertPolicy.Mute.NEVER;
        return isMuted ? asInformation(problem) : apply(problem);
    }

    public static Problem asInformation(Problem problem) {
        return new Problem(problem.code(), Severity.INFO, problem.subject(), problem.message(), problem.remedy());
    }
}
