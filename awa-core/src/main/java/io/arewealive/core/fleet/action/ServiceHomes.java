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
 * Determines which nodes are on the host of a target, and may therefore run commands that act on the local host. Has no side effects.
 *
 * @param probers all that are stored, also those of nodes that are away
 * @param states by key
 */
public record ServiceHomes(Collection<Prober> probers, Map<String, ServiceRecord> states, List<NodeStatus> nodes) {

    /** Returns whether a node may run an action, as far as the host is concerned. */
    boolean mayRun(Prober prober, ActionOrder order) {
        return !prober.isLocal(order.type().word(), order.key()) || isHome(prober.node(), order);
    }

    /** Returns an action that every node would refuse, because the host of the service matches no node and never has. */
    public Optional<ActionType> findRefusedEverywhere(String key) {
        ServiceRecord record = states.get(key);
        if (record == null
                || record.ties().hasHadNode()
                || ServiceHosts.isLoopback(record.info().host())
                || !ServiceHosts.nodesOn(record.info().host(), nodes).isEmpty()) {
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
     * Returns whether a node is on the host of the target. If the host is that of no node, and never was, the commands tell: they are set on one
     * host only.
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
        // A loopback address on several hosts stands for the one that is probed while all are online.
        Optional<String> home = able.stream()
                .max(Comparator.comparing(node -> RendezvousHash.of(order.key(), node.id())))
                .map(NodeStatus::host);
        return able.stream().anyMatch(node -> node.id().equals(id) && home.equals(Optional.of(node.host())));
    }
}
