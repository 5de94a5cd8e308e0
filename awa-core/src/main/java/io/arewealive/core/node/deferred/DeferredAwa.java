package io.arewealive.core.node.deferred;

import io.arewealive.Awa;
import io.arewealive.Cluster;
import io.arewealive.ask.Requests;
import io.arewealive.check.Checks;
import io.arewealive.config.Settings;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import io.arewealive.exec.Exec;
import io.arewealive.failover.Failover;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.LockStatus;
import io.arewealive.failover.Packages;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.internal.ClusterName;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.part.Registration;
import io.arewealive.spi.ProblemSources;
import io.arewealive.spi.TrafficState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.PeerListener;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The API of a node that may not have started yet. Each method does one of three things until then. Thread-safe.
 *
 * <ul>
 *   <li>A registration is checked and queued, and does not start the node.
 *   <li>A method that never blocks lets the node start, and answers as a node does before it has joined.
 *   <li>Any other method starts the node and waits for it.
 * </ul>
 */
public final class DeferredAwa implements Awa, ProblemSources, TrafficState, ClusterName {

    private final DeferredStart start;
    private final UnstartedNode unstarted;
    private final Failover failover;

    public DeferredAwa(DeferredStart start, UnstartedNode unstarted) {
        this.start = start;
        this.unstarted = unstarted;
        this.failover = new DeferredFailover(start);
    }

    @Override
    public String clusterName() {
        return unstarted.cluster();
    }

    @Override
    public NodeId id() {
        return start.ifStarted().map(Awa::id).orElse(unstarted.id());
    }

    @Override
    public ClusterStatus status() {
        return start.poll().map(Awa::status).orElseGet(() -> unstarted.status(start.failure()));
    }

    @Override
    public LocalState localState() {
        return start.poll().map(Awa::localState).orElseGet(() -> unstarted.localState(phaseWithoutNode()));
    }

    private LocalState.Phase phaseWithoutNode() {
        if (start.failure().isPresent()) {
            return LocalState.Phase.FAILED;
        }
        return start.isCanceled() ? LocalState.Phase.STOPPING : LocalState.Phase.JOINING;
    }

    @Override
    public boolean awaitsFirstJoin() {
        return start.poll().map(Awa::awaitsFirstJoin).orElse(true);
    }

    @Override
    public Optional<String> refusal() {
        return start.poll().flatMap(Awa::refusal);
    }

    @Override
    public boolean awaitJoined(Duration timeout) throws InterruptedException {
        Optional<Duration> remaining = start.ifStarted().isPresent() ? Optional.of(timeout) : start.awaitEnd(timeout);

        return remaining.isPresent() && !start.isCanceled() && start.await().awaitJoined(remaining.get());
    }

    @Override
    public HealthReporter healthCheck(String name, HealthOptions options, HealthCheck check) {
        return unstarted.checks().add(name, options, Optional.of(check));
    }

    @Override
    public HealthReporter healthReporter(String name, HealthOptions options) {
        return unstarted.checks().add(name, options, Optional.empty());
    }

    @Override
    public void setTag(String name, String value) {
        unstarted.description().setTag(name, value);
    }

    @Override
    public void removeTag(String name) {
        unstarted.description().removeTag(name);
    }

    @Override
    public void setRefusesTraffic(boolean refuses) {
        unstarted.description().setRefusesTraffic(refuses);
    }

    @Override
    public Registration addPeerListener(PeerListener listener) {
        Objects.requireNonNull(listener, "listener");
        return start.register(node -> node.addPeerListener(listener));
    }

    @Override
    public Registration addProblemSource(Supplier<List<Problem>> source) {
        return start.register(node -> node.addProblemSource(source));
    }

    @Override
    public void addListener(AwaListener listener, Set<EventStream> streams) {
        Objects.requireNonNull(listener, "listener");
        Set<EventStream> selected = Set.copyOf(streams);
        start.requireOpen();
        start.whenStarted(node -> node.addListener(listener, selected));
    }

    @Override
    public void removeListener(AwaListener listener) {
        start.whenStarted(node -> node.removeListener(listener));
    }

    @Override
    public Failover failover() {
        return failover;
    }

    @Override
    public Requests requests() {
        return new DeferredRequests(start);
    }

    @Override
    public ClusterStatus refreshStatus(Duration timeout) {
        return start.await().refreshStatus(timeout);
    }

    @Override
    public NodeTable nodes() {
        return start.await().nodes();
    }

    @Override
    public KeyValue keyValue() {
        return start.await().keyValue();
    }

    @Override
    public Log log() {
        return start.await().log();
    }

    @Override
    public Events events() {
        return start.await().events();
    }

    @Override
    public Maintenance maintenance() {
        return start.await().maintenance();
    }

    @Override
    public Packages packages() {
        return start.await().packages();
    }

    @Override
    public Jobs jobs() {
        return start.await().jobs();
    }

    @Override
    public Settings settings() {
        return start.await().settings();
    }

    @Override
    public Exec exec() {
        return start.await().exec();
    }

    @Override
    public Checks checks() {
        return start.await().checks();
    }

    @Override
    public Monitoring monitoring() {
        return start.await().monitoring();
    }

    @Override
    public String command(String json) {
        return start.await().command(json);
    }

    @Override
    public Cluster by(String author) {
        return start.await().by(author);
    }

    @Override
    public List<LockStatus> locks(Duration timeout) {
        return start.await().locks(timeout);
    }

    @Override
    public String renewKeys() throws InterruptedException {
        return start.await().renewKeys();
    }

    @Override
    public void close() {
        start.close();
    }
}
