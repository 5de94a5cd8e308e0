package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One caller's place in the queue for a lock. A place is a record with a lease, and places are ordered by revision. The
 * queue only provides fairness; the lock's key provides mutual exclusion. Used by the waiting thread.
 */
final class LockQueue implements AutoCloseable {
    /** The node of each waiting caller, keyed by {@code LOCK/TICKET}. */
    static final RecordType<NodeId> WAITERS = RecordType.in(
            KvState.LOCK_WAITERS, (node, fields) -> fields.put("node", node), fields -> fields.node("node"));

    private static final Duration LEASE = Duration.ofSeconds(6);
    private static final Duration RENEWAL = Duration.ofSeconds(2);

    private static final RenewedLease.Margins MARGINS = new RenewedLease.Margins(LEASE, RENEWAL, RENEWAL);

    private final ControllerContext context;
    private final CallerWaits waits;
    private final String lock;
    private final String ticket;
    private Optional<Outcome.Done> place = Optional.empty();
    private RenewedLease lease;

    /**
     * Creates an instance that has no place in the queue yet.
     *
     * @param request distinguishes the callers on this node
     */
    LockQueue(ControllerContext context, CallerWaits waits, String lock, String request) {
        this.waits = waits;
        this.context = context;
        this.lock = lock;
        this.ticket = lock + "/" + context.snapshot().get().status().viewerId() + "." + request;
        this.lease = new RenewedLease(context.nanos().getAsLong(), MARGINS);
    }

    /** Returns the name of the lock that a waiter's key refers to; empty for other keys. */
    static Optional<String> lockOf(String key) {
        return WAITERS.nameIn(key).map(ticket -> ticket.substring(0, Math.max(0, ticket.lastIndexOf('/'))));
    }

    /** Returns this caller's position as a sort key, which is lower for an earlier place. */
    long place() {
        return place.map(Outcome.Done::number).orElse(Long.MAX_VALUE);
    }

    /** Acquires the lock, and gives up this place in the same write. */
    Outcome leaveWith(Function<List<KvWrite>, Outcome> acquire) {
        Outcome outcome = acquire.apply(place.stream()
                .<KvWrite>map(taken -> new KvWrite.Revoke(taken.lease()))
                .toList());
        if (place.isPresent() && (outcome.isDone() || outcome.isRefused(Refusal.LEASE_GONE))) {
            place = Optional.empty();
            lease = new RenewedLease(context.nanos().getAsLong(), MARGINS);
        }
        return outcome;
    }

    /**
     * Takes a place in the queue, or renews the place when that is due. A caller whose place has expired goes to the
     * end of the queue.
     */
    void keepPlace() {
        ClusterStatus status = context.snapshot().get().status();
        if (!lease.isRenewalDue(context.nanos().getAsLong()) || !status.quorum()) {
            return;
        }
        place.ifPresent(taken -> write(new KvWrite.Renew(taken.lease())));
        if (!lease.isConfirmed()) {
            lease = new RenewedLease(context.nanos().getAsLong(), MARGINS);
            var entry = new KvWrite.Set(WAITERS.key(ticket), WAITERS.write(status.viewerId()), KvWrite.NEW_LEASE);
            Outcome outcome = write(new KvWrite.All(List.of(new KvWrite.Grant(LEASE), entry)));
            place = outcome instanceof Outcome.Done done ? Optional.of(done) : Optional.empty();
        }
    }

    /**
     * Returns how long to wait before calling {@link #keepPlace} again. If the renewal is overdue, returns a short
     * delay. A delay of zero would cause a busy loop, because the renewal stays overdue while there is no quorum.
     */
    long nanosUntilRenewal() {
        long now = context.nanos().getAsLong();
        return lease.isRenewalDue(now)
                ? RENEWAL.toNanos() / 4
                : Math.min(lease.deadlineNanos(now), now + RENEWAL.toNanos()) - now;
    }

    /** Returns whether no caller on an online node has waited longer. Any thread may call this. */
    boolean isFirst() {
        RecordSnapshot records = context.records().snapshot();
        long own = records.revision(WAITERS, ticket);
        return records.all(WAITERS).subMap(lock + "/", lock + "/~").values().stream()
                .filter(waiter -> (own == 0 || waiter.revision() < own) && waiter.lease() != 0)
                .flatMap(waiter -> waiter.record().stream())
                .noneMatch(this::isOnline);
    }

    private boolean isOnline(NodeId id) {
        return context.snapshot().get().status().nodes().stream()
                .anyMatch(node -> node.id().equals(id) && node.state() == NodeState.ONLINE);
    }

    private Outcome write(KvWrite write) {
        RenewedLease.Ticket sent = lease.requestSent(context.nanos().getAsLong());
        Outcome outcome = waits.outcomeOf(then -> context.write(write, RENEWAL, then));
        lease.answered(sent, outcome);
        return outcome;
    }

    @Override
    public void close() {
        // Revoke the lease of this caller's place. Even if no place was confirmed, a write with an unknown outcome may
        // have created one. In that case, take the lease number from the waiter record.
        long number = place.map(Outcome.Done::lease)
                .orElseGet(() -> context.records().snapshot().lease(WAITERS, ticket));
        if (number != 0) {
            context.write(new KvWrite.Revoke(number), LEASE, outcome -> {});
        }
    }
}
