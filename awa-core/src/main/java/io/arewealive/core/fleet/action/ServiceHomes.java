package io.arewealive.core.fleet.action;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines which nodes are on the host of a target, and may therefore run commands that act on the local host. Has no
 * side effects.
 *
 * @param probers all stored nodes that can run commands, including offline nodes
 * @param states the states of the targets, by key
 */
public record ServiceHomes(Collection<Prober> probers, Map<String, ServiceRecord> states, List<NodeStatus> nodes) {

    /**
     * Returns true if the node's location allows it to run the action: either the command works from any host, or the
     * node is on the target's host. Unless the settings say otherwise, a command is assumed to work from any host only
     * if no node has ever been on the target's host.
     */
    boolean mayRun(Prober prober, ActionOrder order) {
        return !prober.isLocal(order.type().word(), order.key())
                || isHome(prober.node(), order)
                || (prober.isLocalByDefault(order.key()) && isOutsideCluster(order.key()));
    }

    /** Returns true if it is known that no node is on the target's host, and that no node has ever been there. */
    private boolean isOutsideCluster(String key) {
        ServiceRecord record = states.get(key);
        return record != null
                && !record.ties().hasHadNode()
                && !ServiceHosts.isLoopback(record.info().host())
                && ServiceHosts.nodesOn(record.info().host(), nodes).isEmpty();
    }

    /**
     * Returns an action type that every node would refuse to run on the service; empty if there is no such action type.
     * All nodes refuse an action if its command must run on the service's host, but no node is on that host and no node
     * has ever been there.
     */
    public Optional<ActionType> findRefusedEverywhere(String key) {
        if (!isOutsideCluster(key)) {
            return Optional.empty();
        }
        for (ActionType type : ActionType.values()) {
            var order = new ActionOrder(Level.of(key), type, Level.nameIn(key));
            List<Prober> able = probers.stream()
                    .filter(prober -> prober.can(type.word(), key))
                    .toList();
            if (able.size() > 1 && able.stream().noneMatch(prober -> mayRun(prober, order))) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns true if the node is on the target's host.
     *
     * <p>A special rule applies if the target's configured host has never matched the host of any node. If all nodes
     * that have the action's command are on one host, that host is then assumed to be the target's host.
     */
    public boolean isHome(NodeId id, ActionOrder order) {
        ServiceRecord record = states.get(order.key());
        if (record == null) {
            return false;
        }
        String host = record.info().host();
        boolean isLoopback = ServiceHosts.isLoopback(host);
        List<NodeStatus> onHost = isLoopback ? List.of() : ServiceHosts.nodesOn(host, nodes);
        if (!onHost.isEmpty() || record.ties().hasHadNode()) {
            return onHost.stream().anyMatch(node -> node.id().equals(id));
        }
        List<NodeStatus> able = nodes.stream()
                .filter(node -> probers.stream()
                        .anyMatch(prober -> prober.node().equals(node.id())
                                && prober.can(order.type().word(), order.key())))
                .toList();
        if (!isLoopback && able.stream().map(NodeStatus::host).distinct().count() > 1) {
            return false;
        }
        // Several hosts may define the service with a loopback address. In that case, choose the host that would probe
        // the service if all nodes were online.
        Optional<String> home = able.stream()
                .max(Comparator.comparing(node -> RendezvousHash.of(order.key(), node.id())))
                .map(NodeStatus::host);
        return able.stream().anyMatch(node -> node.id().equals(id) && home.equals(Optional.of(node.host())));
    }
}
