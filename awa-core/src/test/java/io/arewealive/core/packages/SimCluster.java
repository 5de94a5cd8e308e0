package io.arewealive.core.packages;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.failover.leadership.LeadershipView;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.rules.PackageSection;
import io.arewealive.core.records.RecordCache;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Wording;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * Hosts in virtual time that share the package {@value #NAME}. The store, the rules of leaderships and packages, the operations and the status
 * are the real ones. Raft is replaced by one copy of the store, which works while a majority of the hosts is in contact.
 */
final class SimCluster {
    static final String NAME = "db";
    static final long SECOND = 1_000_000_000;
    static final long TICK = SECOND / 5;
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    /** What the control does for {@code fence}. */
    enum Fence {
        /** A control file without the command. */
        NONE,
        /** A script that ignores the argument. */
        IGNORED,
        /** A script that switches the host off. */
        UNDECLARED,
        /** The same, with the variable {@code fence}. */
        DECLARED,
        /** Nothing, but each node has a fence agent. */
        AGENT,
        /** Nothing, but each host has a watchdog. */
        WATCHDOG;

        boolean isReal() {
            return this != NONE && this != IGNORED;
        }
    }

    record Alert(long nanos, ClusterEventDraft event) {}

    final SplittableRandom random;
    final Fence fence;
    final List<SimHost> hosts = new ArrayList<>();
    final KvState store = new KvState();
    final List<KvChange> changes = new ArrayList<>();
    final List<Alert> alerts = new ArrayList<>();
    final List<String> trace = new ArrayList<>();
    final SimChecks checks = new SimChecks(this);
    long now;
    boolean isInMaintenance;

    /** Whether the hosts have a watchdog in addition to their fence agents. */
    boolean hasFallback;

    boolean usesBlockStorage;
    /** The wait between the expiry of a lease and the call of a fence agent. Zero stands for an explicit lease. */
    Duration fenceDelay = Duration.ZERO;

    private final RecordCache records = new RecordCache();
    private final Map<Long, Long> leaseEnds = new TreeMap<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();

    SimCluster(long seed, Fence fence) {
        this(seed, fence, 3);
    }

    SimCluster(long seed, Fence fence, int size) {
        this.random = new SplittableRandom(seed);
        this.fence = fence;
        for (int number = 1; number <= size; number++) {
            add("n" + number, new NodeId(new UUID(0, number)));
        }
    }

    SimHost add(String name, NodeId id) {
        var host = new SimHost(this, name, id, "127.0.0." + (hosts.size() + 1));
        hosts.add(host);
        host.startServer();
        return host;
    }

    /** Deletes the node of a host that stays cut off, and adds another host of the same name. */
    SimHost replace(SimHost old) {
        old.retire();
        return add(old.name, new NodeId(new UUID(0, hosts.size() + 1L)));
    }

    /** Returns the hosts that are in the node table. */
    List<SimHost> members() {
        return hosts.stream().filter(host -> !host.isRetired).toList();
    }

    List<SimHost> running() {
        return hosts.stream().filter(host -> host.programRuns).toList();
    }

    boolean hasQuorum() {
        return hosts.stream().filter(SimHost::isInContact).count() >= 2;
    }

    Instant wall() {
        return EPOCH.plusNanos(now);
    }

    void log(String line) {
        trace.add(now / 1_000_000 + " " + line);
    }

    void after(long nanos, Runnable action) {
        timers.computeIfAbsent(now + nanos, unused -> new ArrayList<>()).add(action);
    }

    void run(long seconds) {
        for (long end = now + seconds * SECOND; now < end; ) {
            tick();
        }
    }

    void tick() {
        now += TICK;
        expireLeases();
        hosts.forEach(SimHost::tick);
        while (!timers.isEmpty() && timers.firstKey() <= now) {
            timers.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        checks.tick();
    }

    private void expireLeases() {
        for (KvState.Term term : store.terms()) {
            if (!hasQuorum()) {
                restartLease(term.lease());
            } else if (now > leaseEnds.getOrDefault(term.lease(), now)) {
                store.expire(term.lease(), term.renewals(), context(""));
            }
        }
    }

    private void restartLease(long lease) {
        store.term(lease).ifPresent(term -> leaseEnds.put(lease, now + term.millis() * 1_000_000));
    }

    WriteContext context(String author) {
        return new WriteContext(
                author,
                wall().toEpochMilli(),
                1 << 20,
                change -> {
                    changes.add(change);
                    records.changed(change);
                    log("  " + author + " " + change.key() + " "
                            + change.value().map(KvValue::text).orElse("deleted"));
                },
                this::restartLease);
    }

    Outcome apply(String author, Command command) {
        KvWrite write =
                command instanceof Command.WriteAndPublish both ? both.write() : ((Command.Write) command).write();
        Outcome outcome = store.apply(write, context(author)).outcome(CommandId.madeAt(0), false);
        if (outcome.isDone() && command instanceof Command.WriteAndPublish both) {
            for (ClusterEventDraft event : both.events()) {
                log("event " + event.severity().word() + " " + event.message());
                if (event.severity() != Severity.INFO) {
                    alerts.add(new Alert(now, event));
                }
            }
        }
        return outcome;
    }

    RecordSnapshot records() {
        return records.snapshot();
    }

    /** Returns the package as an operator sees it. This and the following methods need a host that is in contact. */
    PackageView view() {
        SimHost viewer = hosts.stream().filter(SimHost::isInContact).findFirst().orElseThrow();
        return new PackageView(NAME, records(), status(viewer), wall());
    }

    PackageStatus shown() {
        ClusterStatus status = view().status();
        return PackageSection.read(
                        records(), LeadershipView.lastKnown(records(), status).withPrefix(""), status)
                .get(0);
    }

    List<Problem> problems() {
        return PackageProblems.of(List.of(shown()), records(), view().status(), Wording.COMMANDS);
    }

    /** Returns the problems that the status derives from events. */
    List<Problem> recentOverlaps() {
        List<Event> events = alerts.stream()
                .map(each -> new Event(
                        EventStream.CLUSTER,
                        0,
                        Instant.EPOCH.plusNanos(each.nanos()),
                        each.event().type(),
                        each.event().severity(),
                        each.event().subject(),
                        each.event().message(),
                        each.event().details()))
                .toList();
        return RecentOverlaps.of(List.of(shown()), events, problems(), Instant.EPOCH.plusNanos(now));
    }

    List<ProblemCode> alarms() {
        return problems().stream()
                .filter(problem -> problem.severity() != Severity.INFO)
                .map(Problem::code)
                .toList();
    }

    List<String> criticalProblems() {
        return problems().stream()
                .filter(problem -> problem.severity() == Severity.CRITICAL)
                .map(Problem::message)
                .toList();
    }

    /** Executes a command of an operator. Returns false if it is rejected. */
    boolean operate(Function<PackageOperations, Change> command) {
        try {
            return hasQuorum()
                    && apply(
                                    "operator",
                                    command.apply(new PackageOperations(records(), view().status(), wall()))
                                            .firstTransaction())
                            .isDone();
        } catch (RejectedException e) {
            log("rejected: " + e.getMessage());
            return false;
        }
    }

    boolean change(PackageChange change) {
        log("operator: " + change);
        return operate(operations -> operations.change(change));
    }

    boolean define(Map<String, String> variables) {
        Map<String, String> all = new TreeMap<>(
                Map.of("start_timeout", "3", "stop_timeout", "3", "timeout", "2", "status_interval", "2"));
        all.put("fence", fence == Fence.DECLARED ? "yes" : "no");
        all.put("watchdog", hasFallback ? "fallback" : fence == Fence.WATCHDOG ? "yes" : "no");
        all.putAll(variables);
        return operate(operations -> operations.define(NAME, all));
    }

    boolean beginMaintenance(long seconds) {
        return operate(operations ->
                operations.maintenance(NAME, Optional.of(new ResourceMaintenance(wall().plusSeconds(seconds), ""))));
    }

    /** Lets all nodes report that they can keep a package running. */
    void supportKeeping() {
        hosts.forEach(host -> host.facts = new HostFacts("", HostFacts.Link.UNKNOWN, true));
    }

    boolean keepRunning(long seconds) {
        return operate(
                operations -> operations.keepRunning(NAME, new ResourceMaintenance(wall().plusSeconds(seconds), "")));
    }

    ClusterStatus status(SimHost viewer) {
        List<NodeStatus> rows = members().stream()
                .map(host -> host.row(host == viewer || (host.seemsOnline() && viewer.seemsOnline())))
                .toList();
        boolean quorum = viewer.seemsOnline() && hasQuorum();
        return new ClusterStatus(
                "sim",
                wall(),
                viewer.name,
                viewer.id,
                1,
                ChangeHash.EMPTY,
                quorum,
                quorum,
                Optional.empty(),
                1,
                1,
                rows.stream().map(NodeStatus::name).toList(),
                "loopback",
                rows,
                List.of(),
                Sections.EMPTY);
    }
}
