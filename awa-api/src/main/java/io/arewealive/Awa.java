package io.arewealive;

import io.arewealive.ask.Questions;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.failover.Failover;
import io.arewealive.heartbeat.Heartbeat;
import io.arewealive.node.NodeId;
import io.arewealive.status.LocalState;
import java.time.Duration;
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

    /** Leader election, scheduled jobs and locks. */
    Failover failover();

    /** Service monitoring. */
    Heartbeat heartbeat();

    /** Direct requests between nodes. */
    Questions questions();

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
     * begins any more. One in progress has 3 of the 5 s to finish, or {@link io.arewealive.failover.JobOptions#withStopTimeout its own time}.
     */
    @Override
    void close();
}
