package io.arewealive.core.network.peers;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the failure detection protocol of JGroups by forwarding the suspicions of AWA's own failure detector to the
 * JGroups membership protocol.
 *
 * <p>A suspicion holds until it is withdrawn. The suspicion is repeated periodically while the suspected node is still
 * in the view, because JGroups discards suspicions during a merge. A node that returns to the view is not suspected
 * until the next round of repetitions, because its heartbeats may still be in transit.
 *
 * <p>This protocol detects only one kind of failure itself. When a node restarts, the address of its previous process
 * stays in the view, under the same node id. The previous address is suspected as soon as nothing listens there.
 */
public final class SuspicionProtocol extends Protocol {

    private final Duration repeatInterval;
    private final ViewMode viewMode;
    private final BiPredicate<Address, Address> isGone;
    private final Set<NodeId> lost = new HashSet<>();
    private final Set<Address> spared = new HashSet<>();
    private final Set<Address> suspected = new HashSet<>();
    private List<Address> members = List.of();

    private @Nullable Future<?> repeatTask;

    /**
     * Creates the protocol.
     *
     * @param again the interval after which a suspicion without effect is repeated
     * @param isGone takes the addresses of an earlier and a later incarnation of the same node, and returns true if
     *     nothing listens at the earlier address anymore
     */
    public SuspicionProtocol(Duration again, BiPredicate<Address, Address> isGone, ViewMode viewMode) {
        this.viewMode = viewMode;
        this.repeatInterval = again;
        this.isGone = isGone;
    }

    /** Replaces the set of lost nodes. Thread-safe; returns immediately. */
    public void lost(Set<NodeId> nodes) {
        if (updateLost(nodes)) {
            reportLater();
        }
    }

    /**
     * Reports the current suspicions on a pool thread. Reporting can block, because a coordinator uses the reporting
     * thread to install the new view and to wait for acknowledgments.
     *
     * <p>While the view is suspended, all other members are suspected, so that this node ends up in a view by itself.
     */
    public void reportLater() {
        getTransport().getTimer().execute(() -> report(false));
    }

    /** Replaces the set of lost nodes and returns whether it changed. */
    synchronized boolean updateLost(Set<NodeId> nodes) {
        if (lost.equals(nodes)) {
            return false;
        }
        lost.clear();
        lost.addAll(nodes);
        return true;
    }

    @Override
    public synchronized void start() throws Exception {
        super.start();
        repeatTask = getTransport()
                .getTimer()
                .scheduleWithFixedDelay(
                        this::repeatSuspicions,
                        repeatInterval.toMillis(),
                        repeatInterval.toMillis(),
                        TimeUnit.MILLISECONDS,
                        false);
    }

    @Override
    public synchronized void stop() {
        super.stop();
        if (repeatTask != null) {
            repeatTask.cancel(true);
            repeatTask = null;
        }
        members = List.of();
        spared.clear();
        suspected.clear();
    }

    @Override
    public Object down(Event event) {
        Object result = down_prot.down(event);
        if (event.getType() == Event.VIEW_CHANGE) {
            View view = event.getArg();
            synchronized (this) {
                List<Address> arrived = new ArrayList<>(view.getMembers());
                arrived.removeAll(members);
                members = List.copyOf(view.getMembers());
                spared.retainAll(members);
                arrived.stream().filter(this::isLost).forEach(spared::add);
                suspected.retainAll(members);
                suspected.removeAll(arrived);
            }
        }
        return result;
    }

    /** Repeats all suspicions that are still valid. Called periodically. */
    void repeatSuspicions() {
        report(true);
        synchronized (this) {
            spared.clear();
        }
    }

    private boolean isLost(Address member) {
        return NodeAddress.of(member)
                .filter(found -> lost.contains(found.node()))
                .isPresent();
    }

    /**
     * Reports new and withdrawn suspicions to the membership.
     *
     * @param repeat whether to repeat suspicions that have had no effect
     */
    void report(boolean repeat) {
        List<Address> gone = new ArrayList<>();
        List<Address> back = new ArrayList<>();
        synchronized (this) {
            Set<Address> previous = previousStarts();
            for (Address member : members) {
                boolean suspect = viewMode.isSuspended() || previous.contains(member) || isLost(member);
                if (!suspect) {
                    if (suspected.remove(member)) {
                        back.add(member);
                    }
                } else if (!member.equals(local_addr) && !spared.contains(member)) {
                    if (suspected.add(member) || repeat) {
                        gone.add(member);
                    }
                }
            }
        }
        if (!gone.isEmpty()) {
            log.debug("%s: lost %s", local_addr, gone);
            up_prot.up(new Event(Event.SUSPECT, gone));
            down_prot.down(new Event(Event.SUSPECT, gone));
        }
        for (Address member : back) {
            up_prot.up(new Event(Event.UNSUSPECT, member));
            down_prot.down(new Event(Event.UNSUSPECT, member));
        }
    }

    /** Returns the members that are earlier incarnations of another member and are no longer reachable. */
    private Set<Address> previousStarts() {
        Map<NodeId, NodeAddress> newest = new HashMap<>();
        List<NodeAddress> known =
                members.stream().map(NodeAddress::of).flatMap(Optional::stream).toList();
        known.forEach(member -> newest.merge(
                member.node(), member, (one, other) -> one.incarnation() >= other.incarnation() ? one : other));
        Set<Address> previous = new HashSet<>();
        for (NodeAddress member : known) {
            Address latest = Objects.requireNonNull(newest.get(member.node())).address();
            if (!latest.equals(member.address()) && isGone.test(member.address(), latest)) {
                previous.add(member.address());
            }
        }
        return previous;
    }
}
