package io.arewealive.core.simulation;

import static io.arewealive.core.alerts.rules.AlertKey.SUMMARY;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.alerts.MemoryAlertFile;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.AlertWriter;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.event.Event;
import io.arewealive.node.Lifetime;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds alerts to a {@link Simulation}: a controller in each process, further problems of every code, a receiver, and the invariants. */
final class AlertWorld {
    /** Includes the longest pause between attempts, the turn of the third sender, and the time for which a new process clears nothing. */
    private static final Duration LIMIT = Duration.ofSeconds(150);

    private static final int MAX_OPEN = 100;

    final Simulation simulation;
    final SplittableRandom random;
    final AlertInbox inbox;
    final EventInbox traps;

    /** The problems that all nodes know, beside those of their state machines. */
    final List<Problem> ofCluster = new ArrayList<>();

    final Set<SimHost> cannotSend = new HashSet<>();
    final Map<SimHost, MemoryAlertFile> alertFiles = new HashMap<>();
    boolean isReceiverDown;

    private final Map<NodeProcess, SimAlerts> controllers = new HashMap<>();
    private final Map<String, Alert> stored = new HashMap<>();
    private final boolean isOnAllNodes;
    private long lastTransition;
    private boolean hasLostRecords;

    AlertWorld(long seed, Trace.Detail detail) {
        this(seed, detail, Plan.of(seed));
    }

    AlertWorld(long seed, Trace.Detail detail, Plan plan) {
        simulation = new Simulation(seed, detail, plan);
        random = new SplittableRandom(seed + 1);
        inbox = new AlertInbox(simulation.trace);
        traps = new EventInbox(simulation.trace);
        isOnAllNodes = random.nextBoolean();
        simulation.onStart =
                process -> controllers.put(process, new SimAlerts(this, process, hasReceiver(process.host)));
    }

    boolean hasReceiver(SimHost host) {
        return isOnAllNodes || host.number() % 2 == 1;
    }

    /** Runs the faults of the plan, while problems come and go and the receiver fails. */
    void runFaults() {
        simulation.run(
                () -> {
                    simulation.repeat(SECOND, this::disturb);
                    simulation.repeat(SECOND / 4, this::watchLog);
                    simulation.cluster.run(Duration.ofSeconds(random.nextInt(20)));
                    simulation.faults.inject();
                },
                () -> {
                    simulation.progress.check();
                    isReceiverDown = false;
                    injectLastingProblems();
                    settle();
                    ofCluster.clear();
                    controllers.values().forEach(each -> each.injected.clear());
                    settle();
                });
    }

    static boolean suitsPlannedOperations(Plan plan) {
        return plan.size() >= 3 && plan.size() <= 5 && plan.protocol() == Protocol.VERSION;
    }

    /** Restarts each node and adds one, without a fault. */
    void runPlannedOperations() {
        simulation.run(this::restartEachAndGrow, () -> assertEquals(List.of(), inbox.notices, "alert without a fault"));
    }

    static boolean suitsOutages(Plan plan) {
        return suitsPlannedOperations(plan) && plan.lifetime() == Lifetime.PERMANENT && plan.maxVoters() >= 3;
    }

    /** With a database or a tie-breaker, the leader would continue without its followers. */
    static boolean suitsStalls(Plan plan) {
        return suitsOutages(plan) && plan.size() == 3 && plan.discovery().compareTo(Plan.Discovery.LIST) <= 0;
    }

    /** The first sender loses its peers and its receiver together. Only its loss may be reported. */
    void runPulledCable() {
        simulation.run(
                () -> {
                    simulation.cluster.run(Duration.ofSeconds(20));
                    SimHost host = simulation.running().get(0);
                    cannotSend.add(host);
                    simulation.faults.isolate(List.of(host), 40 * SECOND);
                    simulation.cluster.run(Duration.ofSeconds(50));
                    cannotSend.clear();
                    simulation.cluster.run(Duration.ofSeconds(40));
                },
                () -> assertEquals(List.of(), inbox.statesOf(ProblemCode.NO_QUORUM)));
    }

    /** All nodes crash and restart. If one of them lives long enough to report the lost quorum, that alert must be resolved, too. */
    void runFullRestart(boolean isOneLate) {
        simulation.run(
                () -> {
                    simulation.cluster.run(Duration.ofSeconds(20));
                    List<SimHost> all = simulation.running();
                    all.subList(1, all.size()).forEach(host -> simulation.faults.end(host, true));
                    if (isOneLate) {
                        simulation.faults.isolate(all.subList(0, 1), 20 * SECOND);
                        simulation.cluster.run(Duration.ofSeconds(20));
                    }
                    simulation.faults.end(all.get(0), true);
                    simulation.cluster.run(Duration.ofSeconds(30));
                    all.forEach(simulation::boot);
                    simulation.cluster.run(Duration.ofSeconds(70));
                },
                () -> {
                    assertEquals(
                            isOneLate ? List.of("raised", "cleared") : List.of(),
                            inbox.statesOf(ProblemCode.NO_QUORUM));
                    assertEquals(List.of("raised", "cleared"), inbox.statesOf(ProblemCode.CLUSTER_OUTAGE));
                });
    }

    /**
     * The disks of all followers hang, which raises one alert.
     *
     * @param losesQuorum whether the leader is partitioned during the stall, which must not resolve the alert
     */
    void runStall(boolean losesQuorum) {
        LocalCluster cluster = simulation.cluster;
        simulation.run(
                () -> {
                    cluster.run(Duration.ofSeconds(20));
                    SimHost leader = leader().orElseThrow();
                    List<SimHost> followers = simulation.running().stream()
                            .filter(host -> host != leader)
                            .toList();
                    followers.forEach(host -> host.diskBusyUntil = Long.MAX_VALUE / 2);
                    if (losesQuorum) {
                        cluster.run(Duration.ofSeconds(90));
                        followers.forEach(host -> cluster.network.cut(leader.number(), host.number()));
                    }
                    cluster.run(Duration.ofSeconds(100));
                    assertEquals(Set.of("raised"), Set.copyOf(inbox.statesOf(ProblemCode.WRITES_STALLED)));
                    cluster.network.heal();
                    followers.forEach(Faults::repairDisk);
                    cluster.run(Duration.ofSeconds(40));
                },
                () -> {
                    assertEquals(Map.of(), inbox.openDirect);
                    if (!losesQuorum) { // otherwise each partition has its own sender
                        assertEquals(List.of("raised", "cleared"), inbox.statesOf(ProblemCode.WRITES_STALLED));
                    }
                    assertEquals(List.of(), inbox.statesOf(ProblemCode.NO_QUORUM));
                });
    }

    private void restartEachAndGrow() {
        simulation.cluster.run(Duration.ofSeconds(15));
        for (SimHost host : simulation.running()) {
            simulation.faults.stop(host, 12 * SECOND);
            simulation.cluster.run(Duration.ofSeconds(25));
        }
        simulation.add(Optional.empty());
        simulation.cluster.run(Duration.ofSeconds(20));
    }

    /** Most of the problems of nodes have ended with their processes by now. */
    private void injectLastingProblems() {
        ofCluster.add(new Problem(ProblemCode.SEVERAL_MASTERS, Severity.CRITICAL, "last", "it is broken", "mend it"));
        simulation.running().stream().findFirst().ifPresent(host -> {
            of(host).injected
                    .add(new Problem(ProblemCode.HOOK_FAILED, Severity.WARNING, "last", "it fails", "mend it"));
            if (isOnAllNodes && simulation.running().size() > 1 && cannotSend.isEmpty()) {
                cannotSend.add(host);
            }
        });
    }

    private void disturb() {
        if (simulation.faults.haveEnded || simulation.running().isEmpty()) {
            return;
        }
        SimHost host = anyOf(simulation.running());
        switch (random.nextInt(12)) {
            case 0 -> isReceiverDown = !isReceiverDown;
            case 1 -> {
                if (cannotSend.isEmpty() && isOnAllNodes) {
                    cannotSend.add(host);
                }
            }
            case 2, 3 -> toggle(ofCluster, AlertPolicy.Source.CLUSTER, 1);
            case 4 -> toggle(ofCluster, AlertPolicy.Source.CLUSTER, Plan.any(random, 1, 8, 130));
            case 5, 6, 7 -> toggle(of(host).injected, AlertPolicy.Source.NODE, 1);
            default -> {}
        }
    }

    private void toggle(List<Problem> problems, AlertPolicy.Source source, int count) {
        if (!problems.isEmpty() && random.nextInt(3) == 0) {
            problems.clear();
            return;
        }
        List<ProblemCode> codes = Stream.of(ProblemCode.values())
                .filter(code -> AlertPolicy.of(code).source() == source && isSoonDue(code))
                .filter(code -> AlertPolicy.of(code).hold() != AlertPolicy.Hold.ANNOUNCED)
                .filter(code -> code != ProblemCode.STATUS_INCOMPLETE && code != ProblemCode.MORE_PROBLEMS)
                .toList();
        for (int i = 0; i < count; i++) {
            Severity severity = Plan.any(random, Severity.WARNING, Severity.CRITICAL);
            problems.add(new Problem(anyOf(codes), severity, "thing " + i, "it is broken", "mend it"));
        }
    }

    private static boolean isSoonDue(ProblemCode code) {
        return AlertPolicy.of(code).hold().compareTo(AlertPolicy.Hold.ANNOUNCED) <= 0;
    }

    private <T> T anyOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    SimAlerts of(SimHost host) {
        return controllers.get(simulation.process(host));
    }

    private Optional<SimHost> leader() {
        return simulation.running().stream()
                .filter(host -> host.published.isPresent() && host.snapshot().joined())
                .filter(host -> host.raft().role() == RaftRole.LEADER
                        && host.snapshot().status().quorum())
                .findFirst();
    }

    private Optional<SimHost> writer() {
        return leader().flatMap(any -> simulation.running().stream()
                .filter(host -> host.published.isPresent())
                .filter(host -> AlertWriter.isViewer(host.snapshot().status()))
                .findFirst());
    }

    /** Collects what the cluster has stored, to compare it with what the receiver gets. */
    private void watchLog() {
        leader().ifPresent(host -> {
            AlertLog log = of(host).log();
            hasLostRecords |= log.last() < lastTransition || host.epoch.number() > 1 || simulation.faults.hasRestored;
            inbox.hasGap |= hasLostRecords;
            lastTransition = log.last();
            log.alerts().forEach(each -> stored.put(each.id(), each));
            Set<AlertKey> keys =
                    keys(log.open().stream().map(each -> each.report().problem()));
            assertEquals(log.open().size(), keys.size(), () -> "two open alerts with one key: " + log.open());
        });
    }

    private static Set<AlertKey> keys(Stream<Problem> problems) {
        return problems.map(AlertKey::of).collect(Collectors.toSet());
    }

    /** Requires that status, log and receiver come to agree. */
    private void settle() {
        long endNanos = simulation.cluster.nanos() + LIMIT.toNanos();
        Optional<String> difference;
        do {
            simulation.cluster.run(Duration.ofSeconds(3));
            if (!isTracked()) {
                return;
            }
            SimHost writer = writer().orElseThrow();
            AlertLog log = of(writer).log();
            List<Event> events = writer.snapshot().clusterEvents();
            boolean isComplete = !hasLostRecords && simulation.plan.protocol() == Protocol.VERSION;
            difference = compareWithProblems(log)
                    .or(() -> compareNodes(log))
                    .or(() -> compareWithReceiver(log))
                    .or(() -> traps.compare(events, isComplete));
            if (difference.isEmpty()) {
                traps.checkPublished(events, log.open());
            }
        } while (difference.isPresent() && simulation.cluster.nanos() < endNanos);
        assertEquals("", difference.orElse(""));
        simulation.trace.reached("alerts compared", true);
        simulation.trace.reached("alert raised and cleared", !inbox.cleared.isEmpty());
    }

    private boolean isTracked() {
        return writer().filter(host -> !has(host, ProblemCode.ALERTS_NOT_RECORDED))
                        .isPresent()
                && simulation.running().stream().anyMatch(this::canDeliver);
    }

    private boolean canDeliver(SimHost host) {
        return hasReceiver(host) && !cannotSend.contains(host);
    }

    private boolean has(SimHost host, ProblemCode code) {
        return of(host).status().problems().stream().anyMatch(each -> each.code() == code);
    }

    private Stream<Problem> problems() {
        return simulation.running().stream()
                .flatMap(host -> of(host).status().problems().stream()
                        .filter(each -> AlertPolicy.of(each.code()).isOfNode() || writer().equals(Optional.of(host))))
                .filter(each -> each.severity() != Severity.INFO);
    }

    /** A node that is away may still have the problems that only it knows. */
    private Optional<String> compareWithProblems(AlertLog log) {
        Set<AlertKey> open = keys(log.open().stream().map(each -> each.report().problem()));
        boolean isFull = open.contains(SUMMARY) && open.size() > MAX_OPEN;
        simulation.trace.reached("alerts beyond the limit", isFull);
        Optional<String> missing = problems()
                .filter(each -> isSoonDue(each.code()))
                .filter(each -> AlertPolicy.of(each.code()).source() != AlertPolicy.Source.DIRECT)
                .filter(each -> !isFull && !open.contains(AlertKey.of(each)))
                .map(each -> "a problem without an alert: " + each)
                .findFirst();
        boolean isAnyAway = leader().orElseThrow().snapshot().status().nodes().size()
                > simulation.running().size();
        Set<AlertKey> present = keys(problems());
        return missing.or(() -> log.openReports().stream()
                .filter(each ->
                        !present.contains(each.key()) && !(isFull && each.key().equals(SUMMARY)))
                .filter(each ->
                        !(isAnyAway && AlertPolicy.of(each.problem().code()).isOfNode()))
                .map(each -> "an alert without a problem: " + each)
                .findFirst());
    }

    private Optional<String> compareNodes(AlertLog log) {
        return simulation.running().stream()
                .filter(host -> !of(host).log().open().equals(log.open()))
                .map(host -> "other open alerts on " + host)
                .findFirst();
    }

    private Optional<String> compareWithReceiver(AlertLog log) {
        Set<String> known = new TreeSet<>(inbox.open.keySet());
        Set<String> open = log.open().stream().map(Alert::id).collect(Collectors.toCollection(TreeSet::new));
        if (hasLostRecords) {
            known.retainAll(open); // a cluster that has lost the position of the receiver cannot know what to clear
        }
        if (!known.equals(open)) {
            return Optional.of("the receiver knows " + known + " instead of " + open);
        }
        Optional<String> undelivered = stored.values().stream()
                .filter(each -> !inbox.hasGap && !(each.isOpen() ? inbox.raised : inbox.cleared).contains(each.id()))
                .map(each -> "never delivered: " + each)
                .findFirst();
        return undelivered.or(() -> inbox.openDirect.entrySet().stream()
                .filter(each -> each.getValue().isRunning() && !cannotSend.contains(each.getValue().host))
                .map(each -> "the loss of the quorum was never cleared: " + each.getKey())
                .findFirst());
    }
}
