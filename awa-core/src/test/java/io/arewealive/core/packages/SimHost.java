package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.SECOND;
import static io.arewealive.core.packages.SimCluster.TICK;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A simulated machine: what really runs on it, how its control script behaves, and its faults. */
final class SimHost {
    enum Word {
        START,
        STOP,
        STATUS,
        FENCE
    }

    enum Behavior {
        SUCCEED,
        FAIL,
        HANG,
        /** The command cannot be run at all. */
        UNUSABLE
    }

    /** A call of the script. Its effect takes place when it ends. */
    static final class ScriptCall {
        private final Consumer<Boolean> then;
        private final boolean succeeds;
        private boolean awaitsUnit;
        private long remainingNanos;

        private ScriptCall(long nanos, boolean succeeds, Consumer<Boolean> then) {
            this.remainingNanos = nanos;
            this.succeeds = succeeds;
            this.then = then;
        }

        void extend(Duration time) {
            remainingNanos = Math.max(remainingNanos, time.toNanos());
        }
    }

    private static final long DETECTION = SECOND;

    final SimCluster cluster;
    final NodeId id;
    final String address;
    final Map<Word, Behavior> behaviors = new EnumMap<>(Word.class);
    final List<SimSupervisor> supervisors = new ArrayList<>();
    final List<Long> incarnations = new ArrayList<>();
    final List<PackageDecision> decisions = new ArrayList<>();
    final SimWatchdog watchdog = new SimWatchdog(this);
    String name;
    Optional<SimServer> server = Optional.empty();
    boolean programRuns;
    boolean isRetired;

    /** Whether a closing server stays, because another package stops slowly. */
    boolean stopsOtherPackage;

    /** What its status command reports during a run, whatever the program does. */
    Optional<ResourceState> reportedState = Optional.empty();

    /** Whether its status command also sees the program on other hosts. */
    boolean hasSharedStatus;

    /** How long systemd needs to stop the program, whether or not a call still waits for it; 0 if the stop command does that itself. */
    long unitStopSeconds;

    /** When the stop supervisor kills the unit: {@link Long#MAX_VALUE} for never, and empty before the stop has begun. */
    OptionalLong killAt = OptionalLong.empty();

    int kills;

    HostFacts facts = HostFacts.UNKNOWN;
    boolean hasControl = true;
    boolean isInMaintenance;
    OptionalLong stoppedNanos = OptionalLong.empty();

    /** Whether the node sends heartbeats but takes no part in the log, as with a failed disk. */
    boolean isMute;

    private final List<ScriptCall> calls = new ArrayList<>();
    private final Map<String, NodeStatus> rows = new HashMap<>();
    private OptionalLong unitStopsAt = OptionalLong.empty();
    private long frozenUntil;
    private long pausedUntil;
    private long cutUntil;
    private long lastHeartbeat;
    private long lastAbsence;

    SimHost(SimCluster cluster, String name, NodeId id, String address) {
        this.cluster = cluster;
        this.name = name;
        this.id = id;
        this.address = address;
    }

    void tick() {
        watchdog.tick();
        lastHeartbeat = isServerAwake() && !isCut() ? cluster.now : lastHeartbeat;
        lastAbsence = isInContact() && cluster.hasQuorum() ? lastAbsence : cluster.now;
        if (cluster.now < frozenUntil) {
            return;
        }
        if (isUnitStopping() && cluster.now >= unitStopsAt.getAsLong()) {
            log("unit has stopped");
            unitStopsAt = OptionalLong.empty();
            programRuns = false;
        }
        if (isUnitStopping() && programRuns && cluster.now >= killAt.orElse(Long.MAX_VALUE)) {
            log("unit is killed");
            kills++;
            killAt = OptionalLong.of(Long.MAX_VALUE);
            unitStopsAt = OptionalLong.empty();
            stoppedNanos = OptionalLong.of(cluster.now);
            programRuns = false;
        }
        for (ScriptCall call : List.copyOf(calls)) {
            call.remainingNanos -= TICK;
            if ((call.remainingNanos <= 0 || (call.awaitsUnit && !programRuns)) && calls.remove(call)) {
                call.then.accept(call.succeeds);
            }
        }
        List.copyOf(supervisors).forEach(SimSupervisor::tick);
        server.filter(any -> isServerAwake()).ifPresent(SimServer::tick);
    }

    ScriptCall call(Word word, Duration limit, Consumer<Boolean> then) {
        Behavior behavior = behaviors.getOrDefault(word, Behavior.SUCCEED);
        long nanos = behavior == Behavior.HANG
                ? limit.toNanos()
                : cluster.random.nextLong(limit.toNanos() / (word == Word.STATUS ? 4 : 2));
        var call = new ScriptCall(nanos, behavior == Behavior.SUCCEED, then);
        calls.add(call);
        return call;
    }

    void cancel(ScriptCall call) {
        calls.remove(call);
    }

    ScriptCall callStop(Duration limit, Consumer<Boolean> then) {
        Consumer<Boolean> ended = succeeds -> {
            log(succeeds ? "stop succeeds" : "stop fails");
            programRuns &= !succeeds;
            if (programRuns && unitStopSeconds == 0) { // a slow unit excuses no second run
                cluster.checks.stopPrevented(this);
            } else if (!programRuns && stoppedNanos.isEmpty()) {
                stoppedNanos = OptionalLong.of(cluster.now);
            }
            then.accept(!programRuns && behaviors.getOrDefault(Word.STATUS, Behavior.SUCCEED) == Behavior.SUCCEED);
        };
        if (unitStopSeconds == 0) {
            return call(Word.STOP, limit, ended);
        }
        if (programRuns && !isUnitStopping()) {
            unitStopsAt = OptionalLong.of(cluster.now + unitStopSeconds * SECOND);
        }
        var call = new ScriptCall(limit.toNanos(), false, any -> ended.accept(!programRuns));
        call.awaitsUnit = true;
        calls.add(call);
        return call;
    }

    boolean isUnitStopping() {
        return unitStopsAt.isPresent();
    }

    void log(String what) {
        cluster.log(this + " " + what);
    }

    boolean isCut() {
        return isRetired || cluster.now < cutUntil;
    }

    private boolean isServerAwake() {
        return server.isPresent() && cluster.now >= Math.max(frozenUntil, pausedUntil);
    }

    boolean isInContact() {
        return isServerAwake() && !isCut() && !isMute;
    }

    /** Returns whether the server has been part of a quorum all the time since then. */
    boolean isInContactSince(long nanos) {
        return isInContact() && lastAbsence < nanos;
    }

    boolean seemsOnline() {
        return cluster.now - lastHeartbeat < DETECTION;
    }

    long incarnation() {
        return incarnations.get(incarnations.size() - 1);
    }

    NodeStatus row(boolean isOnline) {
        return isInMaintenance || cluster.isInMaintenance
                ? NodeStatus.COLUMNS.with(
                        plainRow(isOnline),
                        Map.of(
                                "maintenance.wholeCluster",
                                !isInMaintenance,
                                "maintenance.since",
                                Instant.EPOCH,
                                "maintenance.until",
                                cluster.wall().plusSeconds(600)))
                : plainRow(isOnline);
    }

    private NodeStatus plainRow(boolean isOnline) {
        return rows.computeIfAbsent(
                name + isOnline,
                unused -> NodeStatus.COLUMNS.with(
                        NodeStatus.unknown(id, name, address, 7800, Lifetime.PERMANENT, Instant.EPOCH, ""),
                        Map.of("status", (isOnline ? NodeState.ONLINE : NodeState.OFFLINE).word(), "protocol", (long)
                                Protocol.VERSION)));
    }

    void startServer() {
        if (server.isEmpty() && !isRetired) {
            log("starts its server");
            incarnations.add(100L * (incarnations.size() + 1) + cluster.hosts.indexOf(this));
            lastAbsence = cluster.now;
            server = Optional.of(new SimServer(this));
        }
    }

    void killServer() {
        log("server is killed");
        server.ifPresent(SimServer::cancelCalls);
        server = Optional.empty();
    }

    void killServerAndSupervisor() {
        killServer();
        log("supervisor is killed");
        supervisors.clear();
        killAt = OptionalLong.empty();
        calls.clear();
        cluster.checks.stopPrevented(this);
    }

    void powerOff() {
        killServerAndSupervisor();
        log("is off");
        watchdog.stopEnded(true);
        programRuns = false;
        unitStopsAt = OptionalLong.empty();
        frozenUntil = 0;
    }

    /** Suspends the machine with all its processes. */
    void freeze(long seconds) {
        log("freezes for " + seconds);
        frozenUntil = cluster.now + seconds * SECOND;
        cluster.checks.stopPrevented(this);
    }

    void pauseServer(long seconds) {
        log("pauses for " + seconds);
        pausedUntil = cluster.now + seconds * SECOND;
    }

    void cut(long seconds) {
        log("is cut off for " + seconds);
        cutUntil = cluster.now + seconds * SECOND;
    }

    void retire() {
        log("is deleted from the node table");
        isRetired = true;
    }

    void startByHand() {
        log("is started by hand");
        cluster.checks.startedByHand(this);
        programRuns = true;
    }

    @Override
    public String toString() {
        return name + (isRetired ? "(old)" : "");
    }

    boolean seesProgram() {
        return programRuns || (hasSharedStatus && !cluster.running().isEmpty());
    }
}
