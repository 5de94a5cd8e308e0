package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;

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
}
