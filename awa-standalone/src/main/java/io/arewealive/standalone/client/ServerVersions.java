package io.arewealive.standalone.client;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.function.Predicate;

/** Refuses commands that servers of an older version would ignore or misunderstand. */
public final class ServerVersions {

    /** The first protocol version that supports join tokens and key rotation. */
    private static final int KEY_EXCHANGE = Protocol.STEADY_RESTARTS;

    private ServerVersions() {}

    public static void requireJoinTokens(ClusterStatus status) {
        require(
                status,
                KEY_EXCHANGE,
                node -> node.id().equals(status.viewerId()),
                "join tokens; restart it with this version of AWA, or run this command on an upgraded server");
    }

    public static void requireKeyRenewal(ClusterStatus status) {
        require(status, KEY_EXCHANGE, node -> true, "awa keys renew; upgrade all servers, and restart them");
    }

    public static void requireJobOperations(ClusterStatus status) {
        require(
                status,
                Protocol.STORED_JOBS,
                node -> node.id().equals(status.viewerId()),
                "job operations; upgrade all nodes");
    }

    public static void requireReceivers(ClusterStatus status) {
        require(
                status,
                Protocol.ALERTS,
                node -> node.id().equals(status.viewerId()),
                "alert receivers; restart it" + " with this version of AWA");
    }

    private static void require(
            ClusterStatus status, int version, Predicate<NodeStatus> isInvolved, String featureAndRemedy) {
        List<String> old = status.nodes().stream()
                .filter(isInvolved)
                .filter(node -> node.protocol().orElse(version) < version)
                .map(NodeStatus::name)
                .toList();
        if (!old.isEmpty()) {
            throw new CommandFailed(
                    Exit.FAILED, "the server on " + String.join(", ", old) + " is too old for " + featureAndRemedy);
        }
    }
}
