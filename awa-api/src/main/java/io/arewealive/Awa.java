package io.arewealive;

import io.arewealive.ask.Requests;
import io.arewealive.command.NotDoneException;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.LockStatus;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduledTask;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import io.arewealive.status.PeerListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster node that runs inside this JVM. Start one in each instance of your service to get cluster-wide scheduled jobs, leader election,
 * distributed locks and the status of all instances.
 *
 * <p>Most applications need only these methods:
 *
 * <ul>
 *   <li>{@link #builder()} configures and starts the node.
 *   <li>{@link #healthCheck(String, HealthCheck) healthCheck} publishes whether this instance works.
 *   <li>{@link #schedule(String, Schedule, ScheduledTask) schedule} runs a job at certain times, on one node each time.
 *   <li>{@link #leadership(String) leadership} elects one node to run a continuous task, such as a queue consumer.
 *   <li>{@link #tryRun tryRun} runs a task under a distributed lock.
 *   <li>{@link #status()} reports which nodes are online, and any problems.
 *   <li>{@link #close()} hands this node's work over and leaves the cluster.
 * </ul>
 *
 * <p>Every instance runs the same code:
 *
 * <pre>{@code
 * Awa awa = Awa.builder().cluster("orders").database(dataSource).keysInDatabase().start();
 *
 * awa.healthCheck("queue", () -> queue.isConnected() ? HealthResult.UP : HealthResult.down("not connected"));
 * awa.schedule("report", Schedule.cron("0 2 * * *", ZoneOffset.UTC), due -> writeReport(due));
 * awa.leadership("import").whileLeader(token -> consumeQueue());
 * boolean ran = awa.tryRun("cleanup", Duration.ofMinutes(5), token -> cleanUp());
 * awa.status().nodes().forEach(node -> System.out.println(node.name() + " " + node.state().title()));
 *
 * awa.close(); // when the service shuts down
 * }</pre>
 *
 * <p>{@link #failover()} has further operations for jobs, leader election and locks. The key-value store, the node table and maintenance
 * mode are inherited from {@link Cluster}.
 *
 * <p>Implementations are thread-safe. One JVM can run several nodes.
 */
public interface Awa extends Cluster, AutoCloseable {

    /** Returns a builder that configures and starts a node. */
    static AwaBuilder builder() {
        return new AwaBuilder();
    }

    /** Returns the id of this node. */
    NodeId id();

    /**
     * Returns this node's own lifecycle state, for liveness and readiness probes: whether the node has joined or is
     * stopping, and whether its main loop is working. Never blocks.
     */
    LocalState localState();

    /**
     * Returns whether this node started without the cluster's data and is not yet ready to replace another node. Let a
     * readiness probe fail while this method returns true, so that a rolling update does not stop the next node too
     * early. Never blocks.
     *
     * <p>The result becomes false once the node has caught up and has become a voter. A node that is not made a voter
     * waits 10 s for a vote. The result also becomes false after five minutes without a response from any node that has
     * a quorum, so that a broken cluster does not take the service down. Once false, it stays false.
     */
    boolean awaitsFirstJoin();

    /**
     * Publishes a health check of this instance, with the {@linkplain HealthOptions#DEFAULT default options}. All nodes
     * show its result, even without a quorum. Two failed calls in a row raise an alert.
     *
     * @see #healthCheck(String, HealthOptions, HealthCheck)
     */
    default HealthReporter healthCheck(String name, HealthCheck check) {
        return healthCheck(name, HealthOptions.DEFAULT, check);
    }

    /**
     * Publishes a health check of this instance. AWA calls the check now, and then periodically.
     *
     * @param name 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}, not beginning with {@code .} or
     *     {@code -}. Use the same name on all instances
     * @return pushes results between the calls, and removes the check when closed
     * @throws IllegalArgumentException if the name is invalid or in use on this node, or if this node already has 64
     *     checks
     */
    HealthReporter healthCheck(String name, HealthOptions options, HealthCheck check);

    /**
     * Like {@link #healthCheck(String, HealthOptions, HealthCheck)}, for a check whose results the application pushes,
     * for example from a connection listener. The result is unknown until the first report.
     */
    HealthReporter healthReporter(String name, HealthOptions options);

    /**
     * Adds a tag to this node, or changes its value. All nodes, including this one, see the change a moment later.
     *
     * @param name 1 to 64 letters, digits, {@code _} and {@code -}
     * @param value up to 256 characters, without control characters. Secrets in the value are masked
     * @throws IllegalArgumentException if the name or the value is invalid, or if this node already has 32 tags
     */
    void setTag(String name, String value);

    /** Removes a tag from this node. Does nothing if the node does not have the tag. */
    void removeTag(String name);

    /**
     * Returns the {@linkplain NodeInfo#isReady ready} nodes that have a tag, including this node, sorted by name.
     * Never blocks.
     *
     * <pre>{@code
     * List<String> urls = awa.peers("http").stream().map(node -> node.info().tags().get("http")).toList();
     * }</pre>
     */
    default List<NodeStatus> peers(String tag) {
        return status().nodes().stream()
                .filter(node -> node.info().isReady() && node.info().tags().containsKey(tag))
                .toList();
    }

    /**
     * Adds a listener that is called when a node joins, leaves or is lost, and when its health or tags change. The
     * listener first receives {@link PeerEvent.Type#JOINED} for each node that is online, including this node.
     *
     * <p>The listener has its own thread. A slow listener skips intermediate states, but always ends up with the
     * current state.
     *
     * @return removes the listener when closed
     */
    Registration addPeerListener(PeerListener listener);

    /**
     * Drains this node: starts a {@linkplain Maintenance maintenance window} for it, or replaces its window. The node
     * is not ready and raises no alerts until the window expires or {@link #endDrain} is called. The window outlasts a
     * pause or a crash. Closing an ephemeral node ends the window.
     *
     * <pre>{@code
     * awa.drain(Duration.ofMinutes(10), "heap dump");
     * }</pre>
     *
     * @param time the duration, from {@link Maintenance#MIN_TIME} to {@link Maintenance#MAX_TIME}
     * @param reason at most {@link Maintenance#MAX_REASON} characters; may be empty
     * @throws NotDoneException if the cluster has not confirmed the window within five seconds, for example because it
     *     has no quorum
     */
    default void drain(Duration time, String reason) {
        Maintenance maintenance = maintenance();
        maintenance
                .begin(maintenance.newCommandId(), Optional.of(id()), time, reason, Duration.ofSeconds(5))
                .orElseThrow();
    }

    /**
     * Ends this node's own maintenance window. Does nothing if the node is not drained. A window of the whole cluster
     * continues.
     *
     * @throws NotDoneException if the cluster has not confirmed the change within five seconds
     */
    default void endDrain() {
        Maintenance maintenance = maintenance();
        Outcome outcome = maintenance.end(maintenance.newCommandId(), Optional.of(id()), Duration.ofSeconds(5));
        boolean hasOnlyClusterWindow = outcome.isRefused(Refusal.INVALID)
                && status().nodes().stream().noneMatch(node -> node.id().equals(id()) && node.isDrained());
        if (!hasOnlyClusterWindow) {
            outcome.orElseThrow();
        }
    }

    /**
     * Schedules a job. Each scheduled run starts at most once, on one of the nodes that registered the job.
     *
     * @see Failover#schedule(String, Schedule, ScheduledTask)
     */
    default Registration schedule(String name, Schedule schedule, ScheduledTask task) {
        return failover().schedule(name, schedule, task);
    }

    /**
     * Schedules a job with retries, a time limit or other {@linkplain JobOptions options}.
     *
     * @see Failover#schedule(String, Schedule, JobOptions, JobTask)
     */
    default Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        return failover().schedule(name, schedule, options, task);
    }

    /**
     * Makes this node a candidate in the leader election with this name. Use {@link Leadership#whileLeader} to run a
     * task on the leader.
     *
     * @see Failover#leadership(String, LeadershipOptions)
     */
    default Leadership leadership(String name) {
        return failover().leadership(name);
    }

    /**
     * Makes this node a candidate in a leader election, with a priority or other
     * {@linkplain LeadershipOptions options}.
     *
     * @see Failover#leadership(String, LeadershipOptions)
     */
    default Leadership leadership(String name, LeadershipOptions options) {
        return failover().leadership(name, options);
    }

    /**
     * Acquires a distributed lock if it is free. The lock expires after {@code atMost} unless it is released or
     * extended first.
     *
     * @see Failover#tryLock
     */
    default Optional<ClusterLock> tryLock(String name, Duration atMost) {
        return failover().tryLock(name, atMost);
    }

    /**
     * Acquires a distributed lock, waiting up to {@code timeout} while another caller holds it.
     *
     * @see Failover#awaitLock
     */
    default LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        return failover().awaitLock(name, atMost, timeout);
    }

    /**
     * Runs a task under a distributed lock if the lock is free, and returns whether the task ran. The lock is renewed
     * while the task runs, and released afterward.
     *
     * @see Failover#tryRun
     */
    default boolean tryRun(String name, Duration atMost, LeaderTask task) throws Exception {
        return failover().tryRun(name, atMost, task);
    }

    /**
     * Returns the locks that are currently held in the cluster, sorted by name.
     *
     * @throws io.arewealive.kv.ReadException if no quorum confirms the list within the timeout
     */
    List<LockStatus> locks(Duration timeout);

    /** Returns the complete API for leader election, jobs, locks and hooks. */
    Failover failover();

    /** Returns the API for monitoring, starting and stopping services. */
    Monitoring monitoring();

    /** Returns the API for sending requests directly to other nodes. */
    Requests requests();

    /**
     * Rotates the TLS keys of all nodes while the cluster keeps running. All nodes must be online.
     *
     * @return a human-readable report
     * @throws IllegalStateException if the keys cannot be rotated now; the message gives the reason and says what has
     *     already changed
     */
    String renewKeys() throws InterruptedException;

    /** Adds a listener for both local and cluster {@linkplain EventStream events}, starting with the next event. */
    default void addListener(AwaListener listener) {
        addListener(listener, Set.of(EventStream.values()));
    }

    /** Adds a listener for the given streams, starting with the next event. */
    void addListener(AwaListener listener, Set<EventStream> streams);

    /**
     * Removes a listener. It receives no further events, but a call may still be in progress when this method returns.
     */
    void removeListener(AwaListener listener);

    /**
     * Waits until this node has joined the cluster: it is in the node table and has caught up with the Raft leader.
     *
     * @return false if the node did not join within the timeout
     * @throws StartException if the cluster refuses this node and {@link AwaBuilder#failFast} is set
     */
    boolean awaitJoined(Duration timeout) throws InterruptedException;

    /**
     * Returns the reason why the cluster refuses this node, or empty if the node is not refused. A node is refused if
     * another node has its name, if another process uses its id, or if it was expelled.
     *
     * <p>A node that was refused because of its name keeps trying to join. An expelled node stays out of the cluster
     * until it is restarted.
     */
    Optional<String> refusal();

    /**
     * Shuts this node down gracefully: leaves the cluster and stops all of the node's threads, normally within 5 s. Idempotent. AWA
     * installs no shutdown hook, so call this method yourself, before you close the connection pool.
     *
     * <p>Running work is handled as follows, and can make the shutdown take longer:
     *
     * <ul>
     *   <li>No new job run starts. A run in progress has 3 of the 5 s to finish, or the job's
     *       {@linkplain JobOptions#withStopTimeout stop timeout}.
     *   <li>If a leadership has a {@linkplain Leadership#setStopTimeout stop timeout}, this method waits up to that long for its tasks.
     *   <li>Failover packages on this node are handed over first. That takes as long as they need to stop here and start on another node.
     * </ul>
     */
    @Override
    void close();
}
