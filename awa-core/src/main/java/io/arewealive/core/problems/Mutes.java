package io.arewealive.core.problems;

import io.arewealive.core.problems.TargetFacts.HostNode;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which problems are muted, that is, reduced to information. The {@link AlertPolicy} of a code says what can
 * mute it: a maintenance window ({@link #apply}), or a known cause ({@link #causeOf}).
 *
 * @param viewer the name of the node that observes the problems
 * @param nodes the names of the nodes in maintenance
 * @param windows the subjects of all maintenance windows: nodes, packages and the cluster
 */
public record Mutes(String viewer, Set<String> nodes, Set<String> windows) {
    /** The subject of a cluster-wide maintenance window. */
    public static final String CLUSTER = "cluster";

    private static final Duration REBOOT = Duration.ofMinutes(2);

    private static final Duration STARTUP_GRACE = Duration.ofMinutes(2);

    /** During a host shutdown, the host's services may stop up to this long before the host's node does. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(10);

    /**
     * Returns the mutes for the given nodes and problems. The maintenance windows are taken from the
     * {@code MAINTENANCE} entries among the problems.
     */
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

    /** Returns true if the problems include the entry for a cluster-wide maintenance window. */
    public static boolean hasClusterWindow(List<Problem> problems) {
        return problems.stream()
                .anyMatch(each ->
                        each.code() == ProblemCode.MAINTENANCE && each.subject().equals(CLUSTER));
    }

    /** Returns the problem, reduced to information if a maintenance window mutes it. */
    public Problem apply(Problem problem) {
        AlertPolicy policy = AlertPolicy.of(problem.code());
        boolean isMuted = switch (policy.mute()) {
            case NODE ->
                windows.contains(CLUSTER)
                        || nodes.contains(problem.subject())
                        || (policy.isOfNode() && nodes.contains(viewer));
            case CLUSTER -> windows.contains(CLUSTER);
            case PACKAGE ->
                SubjectKind.PACKAGE.nameIn(problem.subject()).isPresent() && windows.contains(problem.subject());
            case CAUSE, NEVER -> false;
        };
        return isMuted ? asInformation(problem) : problem;
    }

    /**
     * Like {@link #apply(Problem)}, but also considers the maintenance of the given node. Used for a problem that
     * occurs on one node but has another subject, such as a package problem on one host.
     */
    public Problem apply(Problem problem, String node) {
        AlertPolicy.Mute mute = AlertPolicy.of(problem.code()).mute();
        boolean isMuted = nodes.contains(node) && mute != AlertPolicy.Mute.NEVER && mute != AlertPolicy.Mute.CLUSTER;
        return isMuted ? asInformation(problem) : apply(problem);
    }

    /**
     * Returns the first cause that explains the failure of a service, machine or check; empty if it should raise an
     * alert.
     */
    public static Optional<String> causeOf(TargetFacts facts, Instant now) {
        return facts.plannedDowntime()
                .or(facts::acknowledgement)
                .or(facts::dependency)
                .or(() -> hostOutage(facts, now))
                .or(() -> proberOutage(facts, now));
    }

    /**
     * Returns the cause if the host of a service has just booted, and the service may still be starting.
     *
     * @param lastHealthy when the service was last seen running
     */
    public static Optional<String> startupGrace(TargetFacts facts, Instant lastHealthy, Instant now) {
        if (facts.failingSince().isPresent()) {
            // Grant no startup grace period to a failure that began earlier and was not muted. The alert for that
            // failure may already be open.
            return Optional.empty();
        }
        for (HostNode node : facts.isLocal() ? facts.probers() : facts.hostNodes()) {
            Duration uptime = Duration.ofSeconds(node.status().uptimeSeconds().orElse(0));
            Instant online = node.status().since();
            boolean hasJustStarted = uptime.compareTo(STARTUP_GRACE) < 0
                    && online.plus(STARTUP_GRACE).isAfter(now);
            if (node.status().state() == NodeState.ONLINE && hasJustStarted && lastHealthy.isBefore(online)) {
                return Optional.of(
                        "it may still be starting, because " + node.status().name() + " has just started");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the cause if the target's host is down. A host counts as down if all its nodes are down.
     *
     * <p>The exception is a host that still responds although one of its nodes was stopped long ago. Such a host counts
     * as up, because only AWA is stopped there.
     */
    private static Optional<String> hostOutage(TargetFacts facts, Instant now) {
        List<HostNode> nodes = facts.hostNodes();
        if (nodes.isEmpty()
                || nodes.stream()
                        .anyMatch(node -> nodeOutage(node.status(), facts).isEmpty())) {
            return Optional.empty();
        }
        boolean isOnlyAwaStopped = nodes.stream().anyMatch(node -> isLongStopped(node, now))
                && facts.hostAnswers().getAsBoolean();
        return isOnlyAwaStopped ? Optional.empty() : nodeOutage(nodes.get(0).status(), facts);
    }

    /**
     * Returns the cause if all nodes that can probe the target are unavailable. For a service on the same host as its
     * probing node, an outage of the node explains the failure. For a service on another host, the unknown state is
     * muted only if the probing nodes are down for maintenance.
     */
    private static Optional<String> proberOutage(TargetFacts facts, Instant now) {
        for (HostNode prober : facts.probers()) {
            boolean isInMaintenance = prober.status().maintenance().isPresent();
            NodeState state = prober.status().state();
            boolean isRebooting = state == NodeState.LEFT && !isLongStopped(prober, now);
            boolean explains = facts.isLocal()
                    ? isInMaintenance || state == NodeState.OFFLINE || isRebooting
                    : isInMaintenance && state != NodeState.ONLINE;
            if (!explains) {
                return Optional.empty();
            }
        }
        return facts.probers().isEmpty()
                ? Optional.empty()
                : nodeOutage(facts.probers().get(0).status(), facts);
    }

    /**
     * Returns the cause if the node is in maintenance or down. Returns empty if the node is down, but the target's
     * failure began before the node went down. Muting such a failure would resolve its alert although the target has
     * not recovered.
     */
    private static Optional<String> nodeOutage(NodeStatus node, TargetFacts facts) {
        if (node.maintenance().isPresent()) {
            return Optional.of(node.name() + " is in maintenance");
        }
        boolean hasFailedBefore = facts.failingSince().isPresent()
                && facts.failingSince().get().plus(SHUTDOWN).isBefore(node.since());
        if (hasFailedBefore || node.state() == NodeState.ONLINE || node.state() == NodeState.UNKNOWN) {
            return Optional.empty();
        }
        return Optional.of(node.state().describe(node.name()));
    }

    /** Returns whether a node was stopped without maintenance, and for longer than a reboot would explain. */
    public static boolean isLongStopped(HostNode node, Instant now) {
        NodeStatus status = node.status();
        if (status.maintenance().isPresent()) {
            return false;
        }
        return status.state() == NodeState.LEFT ? status.since().plus(REBOOT).isBefore(now) : node.hasNotReturned();
    }

    public static Problem asInformation(Problem problem) {
        return new Problem(problem.code(), Severity.INFO, problem.subject(), problem.message(), problem.remedy());
    }
}
