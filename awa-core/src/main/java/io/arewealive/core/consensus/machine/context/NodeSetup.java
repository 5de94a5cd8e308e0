package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.bootstrap.BootstrapMembers;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.step.Platform;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.spi.RemedyStyle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The fixed parameters of a node's state machine.
 *
 * @param self the node table entry that this node announces
 * @param zone the failure zone: nodes in the same zone may fail together
 * @param cluster the name of the cluster
 * @param software the version of AWA
 * @param home the data directory, as written in commands; empty if the node stores no data
 * @param security the value shown in the status: {@code loopback}, {@code tls} or {@code insecure}
 * @param remedyStyle how messages name operations
 * @param starts the current and previous incarnations of this node
 * @param join the addresses through which to join
 * @param joinOptions how a node without a cluster joins or bootstraps one
 * @param seedSettings cluster-wide settings from this node's own configuration; used only when the cluster is
 *     bootstrapped
 * @param snapshots when a snapshot is due
 * @param storeRoom the size of the key-value store that the heap of this process can hold, in bytes
 * @param runsPackages whether this node is set up to run failover packages
 * @param tuning the tuning to use until the cluster-wide settings are known
 * @param underCluster computes the tuning from the cluster-wide settings; must depend on nothing else
 */
public record NodeSetup(
        Node self,
        Optional<String> zone,
        String cluster,
        String software,
        String home,
        String security,
        RemedyStyle remedyStyle,
        IncarnationHistory starts,
        List<String> join,
        JoinOptions joinOptions,
        Map<String, String> seedSettings,
        Snapshots snapshots,
        long storeRoom,
        boolean runsPackages,
        Tuning tuning,
        Function<Map<String, String>, Tuning> underCluster) {

    /** Copies the collections. */
    public NodeSetup {
        join = List.copyOf(join);
        seedSettings = Map.copyOf(seedSettings);
    }

    /** Returns the incarnation of this process, a number that identifies the current startup of the node. */
    public long incarnation() {
        return starts.last();
    }

    public Platform platform() {
        return new Platform(
                Platform.CURRENT.java(),
                runsPackages ? OptionalLong.of(incarnation()) : OptionalLong.empty(),
                joinOptions.discovery().map(DiscoverySetup::quorum),
                zone);
    }

    /** Returns the command that recovers this node without the other voters. */
    public String recovery() {
        return "awa recover --force" + (home.isEmpty() ? "" : " --data " + home);
    }

    /** Returns true if only processes on the same host can reach this node. Such a node has no TLS keys. */
    public boolean isOnLoopback() {
        return security.equals("loopback");
    }

    /**
     * How a node without a cluster joins or bootstraps one.
     *
     * @param replace whether the node replaces an offline node of the same name
     * @param bootstrapMembers the nodes that bootstrap the cluster together, if configured
     * @param first present if the node bootstraps the cluster alone: how long it first waits for contact from an
     *     existing cluster
     * @param discovery present if the nodes find each other through a database
     */
    public record JoinOptions(
            boolean replace,
            Optional<BootstrapMembers> bootstrapMembers,
            Optional<FirstWait> first,
            Optional<DiscoverySetup> discovery) {
        /** Joins an existing cluster as a new node. */
        public static final JoinOptions PLAIN =
                new JoinOptions(false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * How long the first node waits for contact from an existing cluster before it bootstraps a new cluster.
     *
     * @param silent the wait if no peer connects
     * @param connected the wait if a peer connects, because the peer needs time to identify itself
     */
    public record FirstWait(Duration silent, Duration connected) {}

    /**
     * When a snapshot is due: as soon as one of the two limits is reached.
     *
     * @param entries the number of entries applied since the last snapshot
     * @param bytes the size of these entries
     */
    public record Snapshots(int entries, long bytes) {

        /** Limits only the number of entries. */
        public static Snapshots every(int entries) {
            return new Snapshots(entries, Long.MAX_VALUE);
        }
    }

    public NodeSetup renamed(NodeId id) {
        var renamed = new Node(
                id,
                self.name(),
                self.host(),
                self.port(),
                self.lifetime(),
                self.votes(),
                self.witness(),
                self.claimed(),
                self.pinned());
        return new NodeSetup(
                renamed,
                zone,
                cluster,
                software,
                home,
                security,
                remedyStyle,
                starts,
                join,
                joinOptions,
                seedSettings,
                snapshots,
                storeRoom,
                runsPackages,
                tuning,
                underCluster);
    }
}
