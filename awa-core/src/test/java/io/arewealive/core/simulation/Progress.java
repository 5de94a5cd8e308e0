package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.ZoneStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the section "Availability and recovery time" of docs/guarantees.md after the faults have ended. */
final class Progress {
    static final Duration LIMIT = Duration.ofSeconds(45);

    /** Includes the minute for which a permanent node keeps its vote. */
    private static final Duration REDUNDANCY_LIMIT = Duration.ofSeconds(90);

    /** How long the status may need to notice a fault. A restored tie-breaker takes ten seconds more. */
    private static final Duration DETECTION = Duration.ofSeconds(5);

    private static final Pattern CAUSE = Pattern.compile(
            "no quorum.*missing: \\w|has not joined|lets the other node continue alone|takes no part|does not admit|recovered by force");

    /** The longest time that the cluster has needed to work again. */
    long longestNanos;

    private long lastFaultNanos;

    private final Simulation simulation;
    private final Map<SimHost, Long> writtenNanos = new HashMap<>();

    Progress(Simulation simulation) {
        this.simulation = simulation;
    }

    void check() {
        lastFaultNanos = simulation.cluster.nanos();
        simulation.cluster.run(simulation.faults.hasLostRecord ? DETECTION.plusSeconds(10) : DETECTION);
        if (simulation.random.nextBoolean()) {
            loseOneIfRedundant();
        }
        if (recovers() && mustBecomeRedundant()) {
            assertTrue(await(REDUNDANCY_LIMIT, this::showsRedundancy), "no redundancy");
            if (simulation.plan.zones().equals("-")) {
                loseOneIfRedundant();
            } else {
                loseZoneUnlessEssential();
            }
        }
        startStopped();
        if (!recovers()) {
            recoverByForce();
        } else if (simulation.plan.reliesOnDatabase() && !simulation.cluster.hasLostCommits()) {
            new DatabaseDrills(simulation).run();
        }
    }

    /** Requires that all running nodes work again after this event. */
    void requireWork(String event) {
        lastFaultNanos = simulation.cluster.nanos();
        simulation.cluster.run(Duration.ofSeconds(1));
        awaitWork(() -> false).ifPresent(stall -> fail("no progress after " + event + ": " + stall));
    }

    /** Requires that these nodes complete writes again, and that their work runs on some node. */
    void requireWorkOn(List<SimHost> hosts, String event) {
        long since = simulation.cluster.nanos();
        hosts.forEach(host -> write(simulation.process(host)));
        Predicate<SimHost> works = host -> writtenNanos.getOrDefault(host, 0L) >= since
                && simulation.process(host).work.names.stream()
                        .allMatch(name -> simulation.work.workedNanos.getOrDefault(name, 0L) > since);
        assertTrue(await(LIMIT, () -> hosts.stream().allMatch(works)), "no progress after " + event);
    }

    /** Follows the remedy for a node that has commits which the database and its leader have lost. */
    private void replaceDiverged() {
        List<SimHost> diverged = simulation.running().stream()
                .filter(host -> host.outdated || host.raft().role() == RaftRole.HALTED)
                .toList();
        if (simulation.cluster.hasLostCommits() && !diverged.isEmpty()) {
            simulation.trace.reached("node with lost commits replaced", true);
            simulation.faults.retire(diverged, false);
            diverged.forEach(host -> simulation.add(Optional.of(host)));
            simulation.cluster.run(Duration.ofSeconds(1));
            simulation.running().forEach(host -> write(simulation.process(host)));
        }
    }

    private void startStopped() {
        simulation.faults.stopped().forEach(simulation::boot);
        lastFaultNanos = simulation.cluster.nanos();
    }

    /** Returns whether the cluster works again. If it need not, each node must name the cause. */
    private boolean recovers() {
        Optional<String> stall = awaitWork(() -> !isPromised() && silentNode().isEmpty());
        assertFalse(stall.isPresent() && isPromised(), () -> "no progress: " + stall.get());
        assertFalse(
                stall.isPresent() && silentNode().isPresent(),
                () -> "no cause shown on " + silentNode().get());
        simulation.trace.reached("stopped, with the cause in the status", stall.isPresent());
        return stall.isEmpty();
    }

    private void loseOneIfRedundant() {
        if (showsRedundancy()) {
            List<SimHost> voters = simulation.running().stream()
                    .filter(host -> host.raft().membership().isVoter(host.id))
                    .toList();
            simulation.trace.print("status", "shows redundancy:\n" + simulation.cluster.describe());
            simulation.trace.reached("voter lost while the status showed redundancy", true);
            simulation.faults.end(simulation.any(voters), simulation.random.nextBoolean());
            lastFaultNanos = simulation.cluster.nanos();
            simulation.cluster.run(DETECTION);
            awaitWork(() -> false).ifPresent(stall -> fail("false redundancy: " + stall));
        }
    }

    private void loseZoneUnlessEssential() {
        simulation.cluster.run(DETECTION);
        List<ZoneStatus> zones = simulation.running().stream()
                .filter(host -> host.raft().role() == RaftRole.LEADER)
                .flatMap(host -> host.snapshot().status().sections().of(Section.ZONES).stream())
                .filter(zone -> !zone.essential() && !zone.voters().isEmpty())
                .toList();
        if (!zones.isEmpty()) {
            ZoneStatus zone = simulation.any(zones);
            simulation.trace.reached("zone lost that was not essential", true);
            simulation.runningIn(zone.name()).forEach(host -> simulation.faults.end(host, true));
            simulation.cluster.run(DETECTION);
            requireWork("the loss of " + zone);
        }
    }

    /** Follows docs/recovery.md, if any node has data. */
    private void recoverByForce() {
        Comparator<SimHost> byData = Comparator.<SimHost>comparingLong(host -> host.epoch.number())
                .thenComparing(host -> host.raft().applied());
        simulation.running().stream()
                .filter(host -> host.raft().applied() > 0 && simulation.cluster.database.isEmpty())
                .max(byData)
                .ifPresent(survivor -> {
                    simulation.trace.reached("recovered by force", true);
                    simulation.running().forEach(host -> simulation.faults.end(host, false));
                    simulation.cluster.run(DETECTION);
                    simulation.cluster.recover(survivor.number());
                    startStopped();
                    awaitWork(() -> false).ifPresent(stall -> fail("no progress after a recovery: " + stall));
                });
    }

    private Optional<String> awaitWork(BooleanSupplier isHopeless) {
        long since = simulation.cluster.nanos();
        simulation.running().forEach(host -> write(simulation.process(host)));
        await(
                LIMIT.minusNanos(since - lastFaultNanos),
                () -> findStall(since).isEmpty()
                        || (simulation.cluster.nanos() > since + 10 * SECOND && isHopeless.getAsBoolean()));
        longestNanos =
                Math.max(longestNanos, findStall(since).isEmpty() ? simulation.cluster.nanos() - lastFaultNanos : 0);
        return findStall(since);
    }

    private void write(SimProcess process) {
        long sent = simulation.cluster.nanos();
        var write = new Command.Write(new KvWrite.Set("progress", KvValue.of("at " + sent), 0));
        process.context.store().submit(write, Duration.ofSeconds(1), outcome -> {
            if (outcome.isDone()) {
                writtenNanos.merge(process.host, sent, Math::max);
            } else {
                process.after(SECOND / 2, () -> write(process));
            }
        });
    }

    private boolean await(Duration limit, BooleanSupplier condition) {
        long end = simulation.cluster.nanos() + limit.toNanos();
        do {
            simulation.cluster.run(Duration.ofMillis(simulation.random.nextInt(20, 300)));
            replaceDiverged();
        } while (!condition.getAsBoolean() && simulation.cluster.nanos() < end);
        return condition.getAsBoolean();
    }

    private Optional<String> findStall(long since) {
        List<SimHost> running = simulation.running();
        List<NodeId> ids = running.stream().map(host -> host.id).toList();
        Set<String> work = new TreeSet<>();
        for (SimHost host : running) {
            if (writtenNanos.getOrDefault(host, 0L) < since
                    || !host.snapshot().joined()
                    || !host.epoch.equals(running.get(0).epoch)) {
                return Optional.of("no write through " + host);
            }
            List<NodeId> online = host.snapshot().status().nodes().stream()
                    .filter(row -> row.state() == NodeState.ONLINE)
                    .map(NodeStatus::id)
                    .sorted()
                    .toList();
            if (!online.equals(ids)) {
                return Optional.of("wrong states of nodes on " + host);
            }
            if (host.runsPackages && !simulation.packages.isRunning()) {
                return Optional.of("the package does not run");
            }
            work.addAll(simulation.process(host).work.names);
        }
        work.removeIf(name -> simulation.work.workedNanos.getOrDefault(name, 0L) > since);
        return running.isEmpty() || !work.isEmpty() ? Optional.of("no node works on " + work) : Optional.empty();
    }

    /** Returns whether the nodes run that the manual asks for. */
    private boolean isPromised() {
        List<SimHost> running = simulation.running();
        Map<Epoch, RaftView> epochs = simulation.safety.furthest;
        if (running.isEmpty() || simulation.faults.hasLostEpoch) {
            return false;
        }
        boolean startsAgain = simulation.cluster.database.isPresent()
                && simulation.plan.lifetime() == Lifetime.EPHEMERAL
                && running.stream().allMatch(host -> host.raft().lastIndex() == 0);
        Epoch epoch = Collections.max(epochs.keySet(), Comparator.comparingLong(Epoch::number));
        RaftView furthest = epochs.get(epoch);
        Stream<RaftView> later = running.stream()
                .filter(host -> host.epoch.equals(epoch))
                .map(SimHost::raft)
                .filter(raft -> raft.lastIndex() >= furthest.applied());
        return startsAgain
                || (simulation.plan.reliesOnDatabase() && simulation.plan.lifetime() == Lifetime.EPHEMERAL)
                || simulation.plan.discovery() == Plan.Discovery.RECOVERING
                || Stream.concat(Stream.of(furthest), later)
                        .map(RaftView::membership)
                        .allMatch(this::hasQuorum);
    }

    private boolean hasQuorum(Membership membership) {
        Predicate<NodeId> isUp = id -> simulation.cluster.hosts.get(id).isUp();
        if (membership.usesDatabase()) {
            // A lost leader may have been the only one to know that the change of the voters had ended.
            boolean isStored = simulation
                    .cluster
                    .database
                    .flatMap(SimDatabase::head)
                    .filter(head -> head.log().isOpen() == membership.isOpen())
                    .isPresent();
            return membership.hasQuorum(id ->
                    id.equals(Membership.DATABASE) ? isStored && !simulation.cluster.hasLostCommits() : isUp.test(id));
        }
        Predicate<Set<NodeId>> hasMajority =
                voters -> voters.stream().filter(isUp).count() > voters.size() / 2;
        if (membership.isJoint()) {
            return hasMajority.test(membership.voters()) && hasMajority.test(membership.outgoing());
        }
        return hasMajority.test(membership.voters())
                || simulation
                        .cluster
                        .witness
                        .flatMap(each -> each.record)
                        .filter(record -> record.isOf(membership.voters()) && !simulation.faults.hasLostRecord)
                        .filter(record -> record.alone().map(Set::of).orElse(membership.voters()).stream()
                                .anyMatch(isUp))
                        .isPresent();
    }

    /** The number of voters does not shrink when some are lost. */
    private boolean mustBecomeRedundant() {
        List<SimHost> running = simulation.running();
        int voters = running.get(0).raft().membership().voters().size();
        return !simulation.faults.hasLostEpoch
                && running.size() >= Math.max(voters, simulation.plan.hasTieBreaker() ? 2 : 3);
    }

    private boolean showsRedundancy() {
        return simulation.running().stream()
                .filter(host -> host.raft().membership().isVoter(host.id))
                .anyMatch(host -> host.snapshot().joined()
                        && problems(host)
                                .noneMatch(each -> List.of("cluster", "witness", "discovery")
                                        .contains(each.subject())));
    }

    /** A node that lags behind may only refer to the voters. */
    private Optional<SimHost> silentNode() {
        boolean isKnown = simulation.running().stream().anyMatch(host -> shows(host, CAUSE));
        return simulation.running().stream()
                .filter(host -> !host.snapshot().joined()
                        && !shows(host, CAUSE)
                        && !(isKnown && shows(host, Pattern.compile("they elect no leader"))))
                .findFirst();
    }

    private static Stream<Problem> problems(SimHost host) {
        return host.snapshot().status().problems().stream();
    }

    private static boolean shows(SimHost host, Pattern message) {
        return problems(host).map(Problem::message).anyMatch(message.asPredicate());
    }
}
