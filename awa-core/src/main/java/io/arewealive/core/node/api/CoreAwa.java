package io.arewealive.core.node.api;

import io.arewealive.Awa;
import io.arewealive.StartException;
import io.arewealive.ask.Requests;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.NodeFailover;
import io.arewealive.core.failover.lock.StoredLock;
import io.arewealive.core.fleet.command.CommandDispatcher;
import io.arewealive.core.health.NodeHealthParts;
import io.arewealive.core.network.requests.NodeRequests;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.publish.EventBus;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.failover.LockStatus;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.spi.ProblemSources;
import io.arewealive.spi.TrafficState;
import io.arewealive.status.LocalState;
import io.arewealive.status.PeerListener;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Implements the part of the public API that is only available within the JVM of the node. Contains no logic. */
public final class CoreAwa extends CoreCluster implements Awa, ProblemSources, TrafficState {

    private final SnapshotHolder snapshots;
    private final StatusAssembler statusAssembler;
    private final NodeFailover failover;
    private final CoreMonitoring monitoring;
    private final NodeHealthParts health;
    private final NodeRequests requests;
    private final EventBus bus;
    private final Wording wording;
    private final CommandDispatcher.KeyOperations keys;
    private final Supplier<LocalState> localState;
    private final BooleanSupplier awaitsFirstJoin;
    private final boolean failFast;
    private final Runnable closing;

    public CoreAwa(
            Sources sources,
            CommandSubmitter commands,
            NodeFailover failover,
            CoreMonitoring.Registries registries,
            NodeHealthParts health,
            NodeRequests requests,
            EventBus bus,
            Supplier<LocalState> localState,
            BooleanSupplier awaitsFirstJoin,
            boolean failFast,
            Runnable closing) {
        super(sources, commands);
        this.snapshots = sources.snapshots();
        this.statusAssembler = sources.statusAssembler();
        this.failover = failover;
        this.monitoring = new CoreMonitoring(registries, operations(), commands.wording());
        this.health = health;
        this.requests = requests;
        this.bus = bus;
        this.wording = commands.wording();
        this.keys = sources.dispatch().keys();
        this.localState = localState;
        this.awaitsFirstJoin = awaitsFirstJoin;
        this.failFast = failFast;
        this.closing = closing;
    }

    @Override
    public NodeId id() {
        return snapshots.latest().status().viewerId();
    }

    @Override
    public LocalState localState() {
        return localState.get();
    }

    @Override
    public boolean awaitsFirstJoin() {
        return awaitsFirstJoin.getAsBoolean();
    }

    @Override
    public HealthReporter healthCheck(String name, HealthOptions options, HealthCheck check) {
        return health.checks().add(name, options, Optional.of(check));
    }

    @Override
    public HealthReporter healthReporter(String name, HealthOptions options) {
        return health.checks().add(name, options, Optional.empty());
    }

    @Override
    public void setTag(String name, String value) {
        health.description().setTag(name, value);
    }

    @Override
    public void setRefusesTraffic(boolean refuses) {
        health.description().setRefusesTraffic(refuses);
    }

    @Override
    public void removeTag(String name) {
        health.description().removeTag(name);
    }

    @Override
    public Registration addPeerListener(PeerListener listener) {
        return health.listeners().add(listener);
    }

    @Override
    public Requests requests() {
        return requests;
    }

    @Override
    public NodeFailover failover() {
        return failover;
    }

    @Override
    public List<LockStatus> locks(Duration timeout) {
        return StoredLock.all(keyValue(), timeout);
    }

    @Override
    public Monitoring monitoring() {
        return monitoring;
    }

    @Override
    public String renewKeys() throws InterruptedException {
        try {
            return keys.renew();
        } catch (RejectedException e) {
            throw new IllegalStateException(e.describe(wording), e);
        }
    }

    @Override
    public Registration addProblemSource(Supplier<List<Problem>> source) {
        return statusAssembler.addProblemSource(source);
    }

    @Override
    public void addListener(AwaListener listener, Set<EventStream> streams) {
        bus.add(listener, streams);
    }

    @Override
    public void removeListener(AwaListener listener) {
        bus.remove(listener);
    }

    @Override
    public boolean awaitJoined(Duration timeout) throws InterruptedException {
        boolean known = snapshots.await(snapshot -> snapshot.joined() || (failFast && isRefused(snapshot)), timeout);
        if (failFast && isRefused(snapshots.latest())) {
            throw new StartException(
                    StartException.Reason.REFUSED,
                    "the cluster refuses this node: " + refusal().orElse(""));
        }
        return known;
    }

    @Override
    public Optional<String> refusal() {
        return snapshots.latest().refusal();
    }

    private static boolean isRefused(NodeSnapshot snapshot) {
        return snapshot.refusal().isPresent();
    }

    @Override
    public void close() {
        closing.run();
    }
}
