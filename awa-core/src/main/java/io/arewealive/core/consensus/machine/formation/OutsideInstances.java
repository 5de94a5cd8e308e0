package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reports instances that renew their rows in the discovery table but do not join the cluster. A monitoring system that
 * queries the cluster would otherwise not see them. Called from the node's loop only.
 */
final class OutsideInstances {
    private static final Duration JOIN_TIME = Duration.ofSeconds(45);

    private final MachineContext context;
    private final DiscoveryView view;
    private final Map<String, Long> sinceNanos = new TreeMap<>();
    private long syncedReadNanos;

    OutsideInstances(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
    }

    /**
     * Updates the set of instances that have not joined. While this node is out of sync with the cluster, as after a
     * database outage, it cannot tell which instances have joined. It then keeps the instances that were already
     * overdue, so that their problem is not resolved and raised again. For all other instances, the time allowed for
     * joining starts over.
     */
    void tableRead() {
        if (!context.isSynced()) {
            sinceNanos.values().removeIf(since -> !isOverdue(since, syncedReadNanos));
            return;
        }
        syncedReadNanos = context.nanos();
        List<String> addresses = view.instances()
                .filter(entry -> view.isRenewed(entry.node())
                        && context.state().table().find(entry.node()).isEmpty())
                .map(InstanceEntry::address)
                .toList();
        sinceNanos.keySet().retainAll(addresses);
        addresses.forEach(address -> sinceNanos.putIfAbsent(address, context.nanos()));
    }

    /**
     * Returns a problem for the first instance that has failed to join for too long. The time allowed for joining
     * includes the discovery timeout, because an instance that has exited still appears to be running until that
     * timeout has passed.
     */
    Optional<Problem> problem() {
        return sinceNanos.entrySet().stream()
                .filter(each -> context.raft().quorum() && isOverdue(each.getValue(), context.nanos()))
                .findFirst()
                .map(
                        each -> new Problem(
                                ProblemCode.NOT_JOINED,
                                Severity.WARNING,
                                "instances",
                                describe(each.getKey())
                                        + " reaches the database, but has not joined, so it cannot run jobs or acquire locks",
                                "instances must be able to connect to each other: see its log, and check the firewall, NAT and awa.node.host"));
    }

    private boolean isOverdue(long firstSeenNanos, long nowNanos) {
        return nowNanos - firstSeenNanos > JOIN_TIME.plus(view.timeout()).toNanos();
    }

    private String describe(String address) {
        return view.instances()
                .filter(entry -> entry.address().equals(address) && view.isRenewed(entry.node()))
                .map(InstanceEntry::describe)
                .findFirst()
                .orElse(address);
    }
}
