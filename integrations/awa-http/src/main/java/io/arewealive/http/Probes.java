package io.arewealive.http;

import io.arewealive.Awa;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import java.util.Optional;
import java.util.Set;

/**
 * The health checks for load balancers and Kubernetes. Each check responds with status 200 or 503 and a one-line
 * reason, and never blocks.
 */
record Probes(Awa awa) {

    private static final String HEALTH = "/health";
    private static final String READY = "/ready";
    private static final String JOINED = "/joined";
    private static final String MASTER = "/master";
    private static final String LEADERSHIP = "/leadership/";
    private static final String PACKAGE = "/package/";
    private static final Set<String> WITHOUT_NAME = Set.of(HEALTH, READY, JOINED, MASTER);
    private static final Set<String> NEEDS_QUORUM = Set.of("majority", "majority=", "majority=true");

    static boolean isProbe(String path) {
        return WITHOUT_NAME.contains(path) || path.startsWith(LEADERSHIP) || path.startsWith(PACKAGE);
    }

    Response respond(Request request) {
        String path = request.path();
        if (path.startsWith(LEADERSHIP)) {
            return leadership(path.substring(LEADERSHIP.length()));
        }
        if (path.startsWith(PACKAGE)) {
            return runningPackage(path.substring(PACKAGE.length()));
        }
        return switch (path) {
            case HEALTH -> failure(awa.localState()).map(Probes::no).orElseGet(() -> yes("alive"));
            case READY -> readiness(request);
            case JOINED -> awa.awaitsFirstJoin() ? no("waits for its first join") : yes("waits for no first join");
            default -> leadership(LeadershipStatus.MASTER);
        };
    }

    private static Optional<String> failure(LocalState state) {
        if (state.isAlive()) {
            return Optional.empty();
        }
        return Optional.of(
                state.phase() == LocalState.Phase.FAILED
                        ? "the main loop has failed"
                        : "the main loop has not run for " + state.statusAge().toSeconds() + " s");
    }

    /**
     * Answers the readiness check. An unknown parameter is rejected, because ignoring a misspelled parameter could keep
     * an instance in service that should be taken out.
     */
    private Response readiness(Request request) {
        if (!request.parameters().stream()
                .allMatch(parameter -> parameter.isEmpty() || NEEDS_QUORUM.contains(parameter))) {
            return Response.text(400, "unknown parameter; use /ready or /ready?majority");
        }
        boolean needsQuorum = request.parameters().stream().anyMatch(NEEDS_QUORUM::contains);
        return obstacle(needsQuorum).map(Probes::no).orElseGet(() -> yes("ready"));
    }

    private Optional<String> obstacle(boolean needsQuorum) {
        LocalState state = awa.localState();
        if (state.phase() == LocalState.Phase.STOPPING) {
            return Optional.of("stopping");
        }
        if (!state.isAlive()) {
            return failure(state);
        }
        if (state.phase() == LocalState.Phase.JOINING) {
            return Optional.of("has not joined the cluster");
        }
        ClusterStatus status = awa.status();
        Optional<NodeStatus> own = status.nodes().stream()
                .filter(node -> node.id().equals(status.viewerId()))
                .findFirst();
        // Maintenance of the whole cluster does not count, because it would take every instance out of service at once.
        if (own.filter(NodeStatus::isDrained).isPresent()) {
            return Optional.of("in maintenance");
        }
        if (own.filter(node -> node.info().fitness() == Fitness.AVOIDED).isPresent()) {
            return Optional.of("an essential health check is not up");
        }
        return needsQuorum && !status.quorum() ? Optional.of("no quorum") : Optional.empty();
    }

    private Response leadership(String name) {
        try {
            return awa.failover().isLeader(name) ? yes("held by this node") : no("not held by this node");
        } catch (IllegalArgumentException e) {
            return Response.text(404, "not a valid leadership name");
        }
    }

    /**
     * Answers whether the package runs on this node. The status must name this node, and this node must hold the
     * package's leadership. The status alone is not enough: after a process pause, it can still name this node although
     * another node has taken over.
     */
    private Response runningPackage(String name) {
        ClusterStatus status = awa.status();
        boolean runsHere = status.sections().of(Section.PACKAGES).stream()
                        .anyMatch(each -> each.name().equals(name)
                                && each.state().isRunning()
                                && each.node().equals(Optional.of(status.viewer())))
                && awa.failover().isLeader(PackageStatus.LEADERSHIP_PREFIX + name);
        return runsHere ? yes("running") : no("not running on this node");
    }

    private static Response yes(String reason) {
        return Response.text(200, reason);
    }

    private static Response no(String reason) {
        return Response.text(503, reason);
    }
}
