package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.List;

/**
 * Monitors services with probes, and starts, stops and restarts services. This example monitors a queue in the application:
 *
 * <pre>{@code
 * awa.monitoring().addService(
 *         Service.named("queue"),
 *         (now, timeout) -> queue.size() < 1_000
 *                 ? Finding.RUNNING
 *                 : Finding.of(StateCode.WRONG_ANSWER, queue.size() + " orders wait"));
 * }</pre>
 *
 * <p>{@code awa.status().sections().of(Section.SERVICES)} contains the state of all services, and every state change is published as an
 * event.
 *
 * <p>The methods that operate on services, actions and checks wait up to 10 s for the cluster to record the request. If the request is not
 * recorded, they throw an {@link IllegalStateException} with the reason.
 *
 * <p>Operations on services return the ids of the actions that they queued. {@code Section.ACTIONS} of the status lists these actions until
 * they complete. You can operate on a service once it appears in the status, which happens a few seconds after its node has joined.
 *
 * <p>Implementations are thread-safe.
 */
public interface Monitoring {

    /**
     * Starts monitoring a service. Replaces any service of the same name that was added earlier on this node.
     *
     * <p>If the service has no {@linkplain Service#withHost host}, every node that adds it calls its own probe, and the
     * worst result counts. Otherwise, one of these nodes monitors it at a time.
     *
     * @return a registration that stops the monitoring on this node when closed. The service disappears from the
     *     cluster once no node has it
     * @throws IllegalArgumentException if this node's configuration contains a service of this name, or if this node
     *     already has 1,000 services
     */
    Registration addService(Service service, Probe probe);

    /**
     * Adds a type of probe that checks can use on this node, until the returned object is closed. Replaces a provider
     * of the same kind.
     */
    Registration addProbeType(ProbeProvider provider);

    /**
     * Starts to monitor the machines of a provider.
     *
     * <p>If several nodes have a provider of this name, one of them queries it every {@code interval} and shares the
     * result with the others. The number of queries therefore does not depend on the number of nodes.
     *
     * @param name 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}; the provider itself is monitored as a
     *     service of this name
     * @param interval 1 s to 1 h
     * @return stops the monitoring on this node when closed
     * @throws IllegalArgumentException if the name is invalid, or if this node already knows a service of this name
     */
    Registration addMachines(String name, InstanceProvider provider, Duration interval);

    /**
     * Adds a handler that receives every future state change of a service or a machine.
     *
     * <p>If several nodes have a handler of this name, one of them is active at a time. When the active node is lost,
     * another node continues from the last recorded position. A failed delivery is retried with a backoff of up to 1
     * min, and later changes wait until it succeeds.
     *
     * @param name 1 to 57 letters, digits, {@code .}, {@code _} and {@code -}
     * @return removes the handler from this node when closed
     * @throws IllegalArgumentException if the name is invalid, or if this node already has a handler of this name
     */
    Registration addChangeHandler(String name, Worker worker);

    /** Starts the service with this name, or all services in the service group or on the host with this name. */
    List<Long> start(String services);

    /** Stops services; see {@link #start}. */
    List<Long> stop(String services);

    /** Restarts services; see {@link #start}. */
    List<Long> restart(String services);

    /** Promotes a service to primary (role {@code master}) in a group that has no primary. */
    List<Long> promote(String service);

    /** Demotes a primary, so that it no longer has the role {@code master}. */
    List<Long> demote(String service);

    /**
     * Performs a switchover: demotes the group's current primary, and then promotes this service. While the primary is
     * running, the switchover fails unless this service reports that it is replicating.
     */
    List<Long> switchMaster(String service);

    /** Retries an action that failed or whose outcome is unknown. */
    void retryAction(long id);

    /**
     * Removes an action, and lets the actions that were waiting for it continue. By removing a demote action, you
     * confirm that the service is no longer a primary.
     */
    void forgetAction(long id);

    /** Removes an action and all actions that are waiting for it. */
    void cancelAction(long id);

    /** Removes all actions that are not running, and returns their number. */
    int clearActions();

    /** Acknowledges the current failures of a scheduled check on all nodes. */
    void acknowledgeCheck(String check);

    /** Suppresses the alerts of a scheduled check on a node, or on {@code all}, for 1 s to 30 days. */
    void silenceCheck(String check, String node, Duration time);

    /**
     * Stops monitoring a service that was added for all nodes. For a service that is no longer defined on any node,
     * deletes the stored service and its role.
     */
    void deleteService(String service);

    /** Unschedules a check on all nodes, and deletes its results. */
    void unscheduleCheck(String check);
}
