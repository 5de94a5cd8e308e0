package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.SECOND;

import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.node.NodeId;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the guarantees of docs/guarantees.md against what really runs on the simulated hosts. */
final class SimChecks {
    /** How long status and alerts may lag behind the truth. */
    private static final long LAG = 30 * SECOND;

    private static final int HOLD_SECONDS = 5;

    /** A run of the program on a host, and what may excuse a second one. */
    private static final class ProgramRun {
        private long sinceNanos;
        private long incarnation;
        private boolean isByHand;
        private boolean isFrozen;
        private boolean isStopPrevented;
        private boolean wasPresumed;
    }

    /** A start beside the program on another host. */
    private record Overlap(long nanos, SimHost other, ProgramRun run) {}

    /** The calls of fence, as "CALLER fences TARGET". */
    final List<String> fences = new ArrayList<>();

    private final SimCluster cluster;
    private final Map<SimHost, ProgramRun> runs = new HashMap<>();
    private final List<Overlap> overlaps = new ArrayList<>();
    private final Map<String, Long> lastTrue = new HashMap<>();
    private int criticalSeconds;

    /** When a critical problem had last outlasted the hold of its alert. An event alone reaches neither receivers nor consoles that poll. */
    private long lastAlertNanos = -1;

    SimChecks(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Thrown when a guarantee is violated. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        private Violation(String message) {
            super(message);
        }
    }

    void require(boolean holds, String message) {
        if (!holds) {
            throw new Violation(message + " at " + cluster.now / 1_000_000 + " ms");
        }
    }

    private ProgramRun begin(SimHost host) {
        var run = new ProgramRun();
        run.sinceNanos = cluster.now;
        run.incarnation = host.incarnation();
        runs.put(host, run);
        return run;
    }

    /** Nothing excuses a start beside a run that its server has left behind. */
    void kept(SimHost host, boolean isKept) {
        runs.get(host).isFrozen = isKept;
    }

    void startedByHand(SimHost host) {
        begin(host).isByHand = true;
    }

    /** Reports that a stop has failed, or that nothing on the host could call it. */
    void stopPrevented(SimHost host) {
        runs.getOrDefault(host, new ProgramRun()).isStopPrevented = true;
    }

    void starting(SimHost host, Presence.Run announced) {
        host.log("starts the package");
        for (SimHost other : cluster.running()) {
            ProgramRun run = runs.get(other);
            boolean wasAway = !other.isInContactSince(run.sinceNanos);

            // An operator has declared that the status of such a node is not to be waited for.
            boolean isOverruled = cluster.view()
                    .presence(other.id)
                    .filter(each -> each.state() == Presence.State.OVERRULED)
                    .isPresent();
            require(
                    other != host && (run.isByHand ? wasAway || isOverruled : wasAway && isUnfenced(run)),
                    "runs twice: " + host + " starts beside " + other);
            overlaps.add(new Overlap(cluster.now, other, run));
        }
        begin(host).isFrozen = announced.isFrozen();
    }

    void fencing(SimHost caller, SimHost target) {
        caller.log("fences " + target);
        fences.add(caller + " fences " + target);
        require(caller != target, "needless fence: " + caller + " fences itself");
        boolean hasFailedStop = cluster.fence == SimCluster.Fence.AGENT
                && cluster.now - lastTrue.getOrDefault("failed " + target.address, 0L) <= 2 * SECOND;
        require(
                hasFailedStop || !target.isInContactSince(cluster.now - 5 * SECOND),
                "needless fence: " + target + " is healthy");
        require(
                cluster.now - lastTrue.getOrDefault("may run " + target.address, 0L) <= 2 * SECOND,
                "needless fence: " + target + " has reported its stop");
    }

    void tick() {
        Map<NodeId, Presence> presences = PresenceRecords.read(SimCluster.NAME, cluster.records());
        cluster.hosts.stream()
                .filter(host -> !presences.containsKey(host.id)
                        || presences.get(host.id).state() != Presence.State.STOPPED)
                .forEach(host -> lastTrue.put("may run " + host.address, cluster.now));
        presences.values().stream()
                .filter(each -> each.state() == Presence.State.STOP_FAILED)
                .forEach(each -> lastTrue.put("failed " + each.host().address(), cluster.now));
        cluster.running().forEach(host -> checkRecord(host, presences.get(host.id)));
        if (cluster.now % SECOND == 0) {
            checkStatus();
            followAlerts();
            overlaps.forEach(this::checkAlert);
        }
    }

    /** A wrong record would permit a second start, whether or not one follows. */
    private void checkRecord(SimHost host, Presence presence) {
        ProgramRun run = runs.get(host);
        // After a takeover without a fence, a node that cannot run its status command reports only that defect.
        if (run.isByHand
                || host.isRetired
                || (run.wasPresumed && presence != null && presence.defect().isPresent())) {
            return;
        }
        require(
                presence != null && presence.state() != Presence.State.STOPPED,
                "runs twice, or could: " + host + " runs it, and is recorded as stopped");
        require(
                presence.state() != Presence.State.PRESUMED || isUnfenced(run),
                "runs twice, or could: " + host + " runs it, and is presumed to have stopped");
        run.wasPresumed |= presence.state() == Presence.State.PRESUMED;
    }

    private boolean isUnfenced(ProgramRun run) {
        return !cluster.fence.isReal() && !run.isFrozen && run.isStopPrevented;
    }

    private void checkStatus() {
        boolean isWatched = cluster.hasQuorum() && cluster.view().allowsTakeover();
        long inContact = cluster.running().stream().filter(SimHost::isInContact).count();
        boolean isCritical = isWatched && !cluster.criticalProblems().isEmpty();
        boolean isAnyMute = cluster.hosts.stream().anyMatch(host -> host.isMute);
        requireSoon(
                !isWatched || inContact < 2 || isCritical,
                "silent: it runs on two nodes, and the status has no critical problem");
        requireSoon(
                !isWatched
                        || inContact > 0
                        || isAnyMute
                        || !cluster.shown().state().isRunning(),
                "wrong status: it is shown as running, but runs on no node");
    }

    private void requireSoon(boolean holds, String message) {
        if (holds) {
            lastTrue.put(message, cluster.now);
        }
        require(cluster.now - lastTrue.getOrDefault(message, 0L) < LAG, message);
    }

    private void followAlerts() {
        boolean isCritical = !overlaps.isEmpty()
                && cluster.hasQuorum()
                && !(cluster.criticalProblems().isEmpty()
                        && cluster.recentOverlaps().isEmpty());
        criticalSeconds = isCritical ? criticalSeconds + 1 : 0;
        if (criticalSeconds > HOLD_SECONDS) {
            lastAlertNanos = cluster.now;
        }
    }

    /** The server of the other host must have survived to tell of it. */
    private void checkAlert(Overlap overlap) {
        boolean isKnown = !overlap.run().isByHand
                && overlap.other().incarnation() == overlap.run().incarnation
                && cluster.now - overlap.nanos() > LAG
                && overlap.other().isInContactSince(cluster.now - LAG);
        require(
                !isKnown
                        || cluster.alerts.stream()
                                .anyMatch(alert -> alert.nanos() >= overlap.nanos() - 2 * SECOND
                                        && alert.event().severity() == Severity.CRITICAL),
                "silent: it ran on two nodes without a critical event");
        require(!isKnown || lastAlertNanos >= overlap.nanos(), "silent: it ran on two nodes without an alert");
    }

    int overlaps() {
        return overlaps.size();
    }
}
