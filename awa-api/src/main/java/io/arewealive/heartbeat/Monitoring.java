package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.List;

/**
 * Service monitoring on a node. Thread-safe. {@code awa.status().sections().of(Section.SERVICES)} contains the state of all services, and
 * every change of a state is an event.
 *
 * <pre>{@code
 * awa.monitoring().addService(
 *         Service.named("web-1.queue"),
 *         (now, timeout) -> queue.size() < 1_000
 *                 ? Finding.RUNNING
 *                 : Finding.of(StateCode.WRONG_ANSWER, queue.size() + " orders wait"));
 * }</pre>
 *
 * <p>The methods that operate services, actions and checks return when the cluster has recorded the request, and wait up to 10 s for that.
 * Otherwise they throw an {@link IllegalStateException} with the reason. Those for services return the ids of the actions that they have queued;
 * {@code Section.ACTIONS} of the status lists these until they are done. They know a service once the status lists it, which is some seconds after its
 * node has joined.
 */
public interface Monitoring {

    /**
     * Starts to monitor a service. Replaces a service of the same name that was added on this node before. If several nodes know a service
     * of this name, one of them monitors it at a time.
     *
     * @return stops the monitoring on this node when closed; the service disappears from the cluster when no node knows it any longer
     * @throws IllegalArgumentException if the configuration of this node contains a service of this name, or if this node already has 1,000
     *     services
     */
    Registration addService(Service service, Probe probe);

    /** Adds a type of probe that checks can use on this node, until the returned object is closed. Replaces a provider of the same kind. */
    Registration addProbeType(ProbeProvider provider);

    /**
     * Starts to monitor the machines of a provider.
     *
     * <p>If several nodes have a provider of this name, one of them queries it every {@code interval} and shares the result with the
     * others. The number of queries therefore does not depend on the number of nodes.
     *
     * @param name 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}; the provider itself is monitored as a service of this name
     * @param interval 1 s to 1 h
     * @return stops the monitoring on this node when closed
     * @throws IllegalArgumentException if the name is invalid, or if this node already knows a service of this name
     */
    Registration addMachines(String name, InstanceProvider provider, Duration interval);

    /**
     * Adds a handler that receives every change of a service or an instance from now on.
     *
     * <p>If several nodes have a handler of this name, one of them is active at a time; when its node is lost, another one continues from
     * the last recorded position. A failed delivery is retried, after pauses that increase to 1 min, and no later change is delivered
     * before it succeeds.
     *
     * @param name 1 to 57 letters, digits, {@code .}, {@code _} and {@code -}
     * @return removes the handler from this node when closed
     * @throws IllegalArgumentException if the name is invalid, or if this node already has a handler of this name
     */
    Registration addChangeHandler(String name, Worker worker);

    /** Starts the services with this name, or those of this cluster or host. */
    default List<Long> start(String services) {
        throw unsupported();
    }

    /** Stops services; see {@link #start}. */
    default List<Long> stop(String services) {
        throw unsupported();
    }

    /** Restarts services; see {@link #start}. */
    default List<Long> restart(String services) {
        throw unsupported();
    }

    /** Makes a service the master of a group that has none. */
    default List<Long> promote(String service) {
        throw unsupported();
    }

    /** Takes the role of master from a service. */
    default List<Long> demote(String service) {
        throw unsupported();
    }

    /** Demotes the master of a group, and then promotes this service. */
    default List<Long> switchMaster(String service) {
        throw unsupported();
    }

    /** Queues an action again that has failed, or whose outcome is unknown. */
    default void retryAction(long id) {
        throw unsupported();
    }

    /** Removes an action; those that wait for it continue. For a demote, this confirms that the service is no longer a master. */
    default void forgetAction(long id) {
        throw unsupported();
    }

    /** Removes an action and all that wait for it. */
    default void cancelAction(long id) {
        throw unsupported();
    }

    /** Removes all actions that are not running, and returns their number. */
    default int clearActions() {
        throw unsupported();
    }

    /** Acknowledges the present failures of a scheduled check on all nodes. */
    default void acknowledgeCheck(String check) {
        throw unsupported();
    }

    /** Suppresses the alerts of a scheduled check on a node, or on {@code all}, for 1 s to 30 days. */
    default void silenceCheck(String check, String node, Duration time) {
        throw unsupported();
    }

    /** Stops monitoring a service that was added for all nodes, or forgets one that no node has any longer, with its role. */
    default void deleteService(String service) {
        throw unsupported();
    }

    /** Ends the schedule of a check on all nodes, and deletes its results. */
    default void unscheduleCheck(String check) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException(
                "this node does not support operations on services, actions and checks");
    }
}
