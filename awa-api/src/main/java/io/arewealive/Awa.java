package io.arewealive;

import io.arewealive.ask.Questions;
import io.arewealive.ask.Requests;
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
import io.arewealive.heartbeat.Heartbeat;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.status.LocalState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A node of a cluster that runs inside this JVM. Shows which nodes are alive and in which state, and gives access to the cluster's
 * services: leader election, key-value store, monitoring and others.
 *
 * <p>Created by {@link #builder()}. Thread-safe. One JVM can run several instances.
 *
 * <pre>{@code
 * try (Awa awa = Awa.builder().cluster("orders").name("web-2").join("127.0.0.1:7800").start()) {
 *     awa.status().nodes().forEach(node -> System.out.println(node.name() + " " + node.state().title()));
 * }
 * }</pre>
 */
public interface Awa extends Cluster, AutoCloseable {

    /** Returns a builder for a new instance. */
    static AwaBuilder builder() {
        return new AwaBuilder();
    }

    /** Returns the id of this node. */
    NodeId id();

    /** Returns the state of this node itself: whether it has joined, is stopping, and whether its main loop works. Never blocks. */
    default LocalState localState() {
        return new LocalState(status().synced() ? LocalState.Phase.RUNNING : LocalState.Phase.JOINING);
    }

    /**
     * Returns whether this node started without the data of its cluster, and cannot replace another node yet. A readiness probe that waits
     * for this keeps a platform from stopping the next node too early. Never blocks.
     *
     * <p>The wait ends when the node has caught up and has become a voter; a node that gets no vote waits 10 s for one. It also ends after five
     * minutes in which no node with a quorum has answered, so that a broken cluster does not take the service down. It never begins again.
     */
    default boolean awaitsFirstJoin() {
        return false;
    }

    /** Runs a job once per due time on one node; see {@link Failover#schedule(String, Schedule, ScheduledTask)}. */
    default Registration schedule(String name, Schedule schedule, ScheduledTask task) {
        return failover().schedule(name, schedule, task);
    }

    /** Runs a job with retries, a time limit or other options; see {@link Failover#schedule(String, Schedule, JobOptions, JobTask)}. */
    default Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        return failover().schedule(name, schedule, options, task);
    }

    /** Joins the election for a leadership; see {@link Failover#leadership(String, LeadershipOptions)}. */
    default Leadership leadership(String name) {
        return failover().leadership(name);
    }

    /** Joins the election for a leadership with a priority; see {@link Failover#leadership(String, LeadershipOptions)}. */
    default Leadership leadership(String name, LeadershipOptions options) {
        return failover().leadership(name, options);
    }

    /** Acquires a cluster-wide lock if it is free; see {@link Failover#tryLock}. */
    default Optional<ClusterLock> tryLock(String name, Duration atMost) {
        return failover().tryLock(name, atMost);
    }

    /** Acquires a cluster-wide lock, and waits while it is held elsewhere; see {@link Failover#awaitLock}. */
    default LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        return failover().awaitLock(name, atMost, timeout);
    }

    /** Runs a task under a cluster-wide lock if that is free, and renews the lock meanwhile; see {@link Failover#tryRun}. */
    default boolean tryRun(String name, Duration atMost, LeaderTask task) throws Exception {
        return failover().tryRun(name, atMost, task);
    }

    /**
     * Returns the locks that are held in the cluster, sorted by name.
     *
     * @throws io.arewealive.kv.ReadException if no quorum confirms them within the timeout
     */
    default List<LockStatus> locks(Duration timeout) {
        throw new UnsupportedOperationException("this node cannot list locks");
    }

    /** All operations for leader election, jobs, locks and hooks. */
    Failover failover();

    /** Service monitoring. */
    default Monitoring monitoring() {
        return heartbeat().asMonitoring();
    }

    /** @deprecated Use {@link #monitoring}. */
    @Deprecated
    Heartbeat heartbeat();

    /** Direct requests between nodes. */
    default Requests requests() {
        return questions().asRequests();
    }

    /** @deprecated Use {@link #requests}. */
    @Deprecated
    Questions questions();

    /**
     * Replaces the keys of all nodes with new ones while the cluster runs. All nodes must be online.
     *
     * @return a report for people
     * @throws IllegalStateException if that is not possible now; the message says why, and what was changed
     */
    default String renewKeys() throws InterruptedException {
        throw new UnsupportedOperationException("this node does not support the renewal of keys");
    }

    /** Adds a listener for both streams, starting with the next event. */
    default void addListener(AwaListener listener) {
        addListener(listener, Set.of(EventStream.values()));
    }

    /** Adds a listener for the given streams, starting with the next event. */
    void addListener(AwaListener listener, Set<EventStream> streams);

    /** Removes a listener. It receives no further events, but a call may still be in progress when this method returns. */
    void removeListener(AwaListener listener);

    /**
     * Waits until this node is in the node table and has caught up with the leader.
     *
     * @return false if that did not happen within the timeout
     * @throws StartException with {@link AwaBuilder#failFast}, if the cluster refuses this node
     */
    boolean awaitJoined(Duration timeout) throws InterruptedException;

    /**
     * Returns why the cluster refuses this node, if it does: another node has its name, another process uses its id, or it was expelled.
     *
     * <p>A node that was refused because of its name keeps trying to join. An expelled node does not take part until it is restarted.
     */
    Optional<String> refusal();

    /**
     * Leaves the cluster and ends all threads within 5 s. Idempotent.
     *
     * <p>Packages that run on this node are handed over first, which takes as long as they need to stop here and start elsewhere. No run of a job
     * begins any more. One in progress has 3 of the 5 s to finish, or {@link JobOptions#withStopTimeout its own time}. It also waits for
     * the tasks of a leadership that has a {@linkplain Leadership#setStopTimeout stop timeout}.
     */
    @Override
    void close();
}
