package io.arewealive.test;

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
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.PeerListener;
import io.arewealive.status.Section;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A fake {@link Awa} for unit tests: a single node without sockets or files. The test controls its clock, leaderships and quorum.
 *
 * <pre>{@code
 * try (var awa = new InMemoryAwa()) {
 *     awa.schedule("report", Schedule.cron("0 2 * * *", ZoneOffset.UTC), reports::add);
 *     awa.advanceClock(Duration.ofDays(2));
 *     assertEquals(2, reports.size());
 * }
 * }</pre>
 *
 * <p>This class supports leaderships, scheduled jobs, locks, the key-value store, health checks, tags, the status, listeners and requests.
 * All other operations throw {@link UnsupportedOperationException}. The node has a quorum and wins every election immediately, until the
 * test changes that.
 *
 * <p>Listeners and watches are called one at a time, on the thread that caused the change, and must not block. Health checks are called in
 * the same way: when they are registered, and whenever the clock has advanced by their interval. Jobs and leader tasks run on their own
 * threads.
 *
 * <p>Control methods such as {@link #advanceClock} return once listeners have been called, due jobs have finished and interrupted leader
 * tasks have returned. They throw {@link IllegalStateException} if one of these steps takes more than 30 s. They do not wait for a leader
 * task to start. Timeouts, such as the timeout of {@link Failover#awaitLock}, use real time.
 *
 * <p>This class is thread-safe.
 */
public final class InMemoryAwa implements Awa {

    /** The name of this node. */
    public static final String NODE = "this-node";

    /** The name of the leader after {@link #loseLeadership}. It is not among the nodes of the status. */
    public static final String OTHER_NODE = "other-node";

    static final NodeId ID = new NodeId(new UUID(0, 1));
    static final String NO_QUORUM = "the test has called loseQuorum()";

    private static final long DEFAULT_START_SECONDS = 1_767_225_600;

    private final NodeContext node;
    private final TaskThreads threads;
    private final EventListeners listeners;
    private final Store store;
    private final InMemoryJobs jobs;
    private final InMemoryFailover failover;
    private final Locks locks;
    private final KeyValue keyValue;
    private final InMemoryRequests requests = new InMemoryRequests();
    private final InMemoryHealth health;
    private final InMemoryPeers peerListeners;
    private final StatusReport report;

    /** Creates a node whose clock is set to 2026-01-01T00:00:00Z. */
    public InMemoryAwa() {
        this(Instant.ofEpochSecond(DEFAULT_START_SECONDS));
    }

    /** Creates a node whose clock is set to this time. */
    public InMemoryAwa(Instant start) {
        node = new NodeContext(Objects.requireNonNull(start, "start"));
        threads = new TaskThreads(node);
        listeners = new EventListeners(node);
        var history = new ChangeHistory(node);
        store = new Store(node, history::add);
        jobs = new InMemoryJobs(node, threads);
        locks = new Locks(node, store);
        failover = new InMemoryFailover(node, threads, listeners, jobs, locks);
        keyValue = new InMemoryKeyValue(node, store, history);
        peerListeners = new InMemoryPeers(node, () -> status().nodes());
        health = new InMemoryHealth(node, peerListeners::publishChanges);
        report = new StatusReport(node, ID, start, health);
    }

    /** Returns the clock of this node in UTC, for the application under test. Only {@link #advanceClock} moves it. */
    public Clock clock() {
        return node.clock.withZone(ZoneOffset.UTC);
    }

    /**
     * Advances the clock by this duration. On the way, the clock stops at each scheduled job run, at each call of a
     * health check and at each lease or lock expiration, in chronological order. After starting a job, this method waits
     * for the job to finish before it advances the clock further.
     *
     * @throws IllegalArgumentException if the time is negative
     */
    public void advanceClock(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot be advanced by " + time
                    + ", because it never goes back; pass an earlier start to the constructor");
        }
        node.requireOpen();
        Instant target = node.clock.instant().plus(time);
        do {
            threads.awaitIdle();
        } while (node.compute(() -> node.clock.stepTowards(target)));
    }

    /**
     * Makes {@link #OTHER_NODE} the leader until {@link #regainLeadership} is called. You can call this method before
     * the application joins the election; the application then starts as a follower.
     */
    public void loseLeadership(String name) {
        control(() -> failover.election(name).setHeldElsewhere(true));
    }

    /**
     * Withdraws {@link #OTHER_NODE}. This node becomes the leader with a greater token, if it is a candidate and has a
     * quorum.
     *
     * @throws IllegalStateException if {@link #loseLeadership} has not been called for this name
     */
    public void regainLeadership(String name) {
        control(() -> {
            Election election = failover.election(name);
            if (!election.isHeldElsewhere()) {
                throw new IllegalStateException(
                        "no other node holds the leadership " + name + "; call loseLeadership first");
            }
            election.setHeldElsewhere(false);
        });
    }

    /**
     * Simulates another node that holds a lock. The lock is held until the returned registration is closed, and does
     * not expire when the clock advances.
     *
     * @throws IllegalStateException if the lock is already held
     */
    public Registration holdLockElsewhere(String name) {
        return node.compute(() -> failover.holdLockElsewhere(name));
    }

    /**
     * Simulates the loss of the quorum. This node loses all leaderships. Writes, linearizable reads and attempts to
     * acquire a lock fail. No job starts, and no lease expires. Job runs and tasks that hold a lock are interrupted.
     * Idempotent.
     */
    public void loseQuorum() {
        control(() -> setQuorum(false));
    }

    /**
     * Restores the quorum. Leaders are elected, jobs catch up on missed runs, overdue locks expire, and every other
     * lease restarts with its full duration. Idempotent.
     */
    public void regainQuorum() {
        control(() -> setQuorum(true));
    }

    /**
     * Returns the exceptions that leader tasks, jobs and listeners have thrown, oldest first. Like a real node, this
     * node logs such exceptions and continues.
     */
    public List<Throwable> failures() {
        return node.failures();
    }

    private void setQuorum(boolean quorum) {
        node.requireOpen();
        if (node.hasQuorum() != quorum) {
            node.setQuorum(quorum);
            listeners.quorumChanged(quorum);
            failover.elections().forEach(Election::decide);
            if (quorum) {
                store.resume();
            } else {
                failover.interruptLockedTasks();
            }
            jobs.quorumChanged();
        }
    }

    private void control(Runnable change) {
        node.change(change);
        threads.awaitIdle();
    }

    /**
     * Gives job runs their stop timeout to finish, then interrupts them and the leader tasks, and waits for their
     * threads to exit. Idempotent.
     */
    @Override
    public void close() {
        jobs.finish();
        control(() -> {
            node.close();
            peerListeners.removeAll();
            health.removeChecks();
            failover.elections().forEach(Election::withdraw);
            jobs.interrupt();
            failover.interruptLockedTasks();
        });
    }

    @Override
    public NodeId id() {
        return report.id();
    }

    @Override
    public List<LockStatus> locks(Duration timeout) {
        keyValue().get("locks", Consistency.LINEAR, timeout).orElseThrow(); // fails without a quorum, as in a real node
        return node.read(locks::list);
    }

    @Override
    public Failover failover() {
        return failover;
    }

    @Override
    public Jobs jobs() {
        return jobs;
    }

    @Override
    public KeyValue keyValue() {
        return keyValue;
    }

    @Override
    public Requests requests() {
        return requests;
    }

    @Override
    public ClusterStatus status() {
        return node.read(() -> jobs.addTo(report.create()).with(Section.LEADERSHIPS, failover.leaderships()));
    }

    @Override
    public ClusterStatus refreshStatus(Duration timeout) {
        return status();
    }

    @Override
    public void addListener(AwaListener listener, Set<EventStream> streams) {
        Objects.requireNonNull(listener, "listener");
        node.change(() -> listeners.add(listener, streams));
    }

    @Override
    public void removeListener(AwaListener listener) {
        node.change(() -> listeners.remove(listener));
    }

    @Override
    public HealthReporter healthCheck(String name, HealthOptions options, HealthCheck check) {
        return node.compute(() -> health.add(name, options, Optional.of(check)));
    }

    @Override
    public HealthReporter healthReporter(String name, HealthOptions options) {
        return node.compute(() -> health.add(name, options, Optional.empty()));
    }

    @Override
    public void setTag(String name, String value) {
        node.change(() -> health.setTag(name, value));
    }

    @Override
    public void removeTag(String name) {
        node.change(() -> health.removeTag(name));
    }

    @Override
    public Registration addPeerListener(PeerListener listener) {
        Objects.requireNonNull(listener, "listener");
        return node.compute(() -> peerListeners.add(listener));
    }

    @Override
    public LocalState localState() {
        return new LocalState(
                node.isClosed() ? LocalState.Phase.STOPPING : LocalState.Phase.RUNNING,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public boolean awaitsFirstJoin() {
        return false;
    }

    @Override
    public boolean awaitJoined(Duration timeout) {
        return true;
    }

    @Override
    public Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    public Monitoring monitoring() {
        throw unsupported("monitoring()");
    }

    @Override
    public String renewKeys() {
        throw unsupported("renewKeys()");
    }

    @Override
    public NodeTable nodes() {
        throw unsupported("nodes()");
    }

    @Override
    public Log log() {
        throw unsupported("log()");
    }

    @Override
    public Events events() {
        throw unsupported("events()");
    }

    @Override
    public Maintenance maintenance() {
        throw unsupported("maintenance()");
    }

    @Override
    public Packages packages() {
        throw unsupported("packages()");
    }

    @Override
    public Settings settings() {
        throw unsupported("settings()");
    }

    @Override
    public Exec exec() {
        throw unsupported("exec()");
    }

    @Override
    public Checks checks() {
        throw unsupported("checks()");
    }

    @Override
    public String command(String json) {
        throw unsupported("command()");
    }

    @Override
    public Cluster by(String author) {
        throw unsupported("by()");
    }

    static UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException("InMemoryAwa does not support " + what
                + "; test this on real nodes with the JUnit extension AwaCluster of io.arewealive:awa-junit");
    }
}
