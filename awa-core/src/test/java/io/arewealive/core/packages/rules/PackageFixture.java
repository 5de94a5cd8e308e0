package io.arewealive.core.packages.rules;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.PackagesSnapshot.DesiredPackage;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Sections;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** A cluster of three nodes as observed by db-1. Unless a test changes that, every node can run every package. */
public final class PackageFixture {

    public static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    static final List<String> NODES = List.of("db-1", "db-2", "db-3");

    final Map<String, PackageDefinition> definitions = new TreeMap<>(Map.of("db", PackageDefinition.DEFAULT));
    final Map<String, String> holders = new TreeMap<>();
    final Set<String> notRunnableHere = new TreeSet<>();
    /** The nodes on which packages failed that no node holds now, by package. */
    final Map<String, String> failedOn = new TreeMap<>();

    public final Map<String, NodeStatus> nodes = new TreeMap<>();
    final Map<String, DesiredPackageState> desiredStates = new TreeMap<>();

    public PackageFixture() {
        NODES.forEach(name -> nodes.put(
                name,
                NodeStatus.COLUMNS.with(
                        NodeStatus.unknown(
                                new NodeId(
                                        UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8))),
                                name,
                                "localhost",
                                7800,
                                Lifetime.PERMANENT,
                                NOON,
                                ""),
                        Map.of("status", NodeState.ONLINE.word()))));
    }

    public void startMaintenance(String node, boolean wholeCluster) {
        Map<String, Object> window = Map.of(
                "maintenance.wholeCluster",
                wholeCluster,
                "maintenance.since",
                NOON,
                "maintenance.until",
                NOON.plusSeconds(600));
        nodes.computeIfPresent(node, (name, status) -> NodeStatus.COLUMNS.with(status, window));
    }

    public PackagesSnapshot snapshot() {
        Map<String, PackageStatus> packages = new TreeMap<>();
        definitions.keySet().forEach(name -> packages.put(name, status(name)));
        var status = new ClusterStatus(
                "orders",
                NOON,
                "db-1",
                nodes.get("db-1").id(),
                1,
                ChangeHash.EMPTY,
                true,
                true,
                Optional.empty(),
                1,
                1,
                List.of(),
                "loopback",
                new ArrayList<>(nodes.values()),
                List.of(),
                Sections.EMPTY);
        Map<String, DesiredPackage> desiredPackages = new TreeMap<>();
        desiredStates.forEach((name, desired) -> desiredPackages.put(name, new DesiredPackage(desired, 1)));
        var store = new KvState();
        holders.forEach((name, node) -> hold(store, name, node));
        return new PackagesSnapshot(
                RecordSnapshot.of(store),
                new TreeMap<>(definitions),
                desiredPackages,
                packages,
                status,
                Map.of(status.viewerId(), 1L),
                NOON);
    }

    /** Gives the leadership of a package to a node, and returns its token. */
    public long hold(KvState store, String name, String node) {
        var holder = new LeaderRecord(
                nodes.get(node).id(), node, 1, "", NOON, Optional.empty(), List.of(), Optional.empty());
        var claim = (Command.WriteAndPublish) LeadershipCommands.command(new LeadershipDecision.Claim(
                1,
                Duration.ZERO,
                PackageStatus.LEADERSHIP_PREFIX + name,
                holder,
                Duration.ofSeconds(3),
                Optional.empty()));
        return store.apply(claim.write(), new WriteContext("test", 0, 10_000, changed -> {}, lease -> {}))
                .lease();
    }

    private PackageStatus status(String name) {
        Optional<String> holder = Optional.ofNullable(holders.get(name));
        return new PackageStatus(
                name,
                holder.isPresent() ? PackageState.RUNNING : PackageState.WAITING,
                holder.or(() -> Optional.ofNullable(failedOn.get(name))),
                holder.isPresent() ? OptionalLong.of(7) : OptionalLong.empty(),
                Optional.empty(),
                NODES,
                List.of(),
                List.of(),
                Optional.ofNullable(failedOn.get(name)));
    }

    public void setState(String node, NodeState state) {
        nodes.computeIfPresent(node, (name, status) -> NodeStatus.COLUMNS.with(status, Map.of("status", state.word())));
    }
}
