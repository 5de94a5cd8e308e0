package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.lock.SimLocks;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Records for how long the cluster has granted each lease, and checks that it keeps to that, even if the holder has ended. */
final class LeaseLedger {
    private final Simulation simulation;

    /** The times that were requested together with each record. Repeated claims of a run have the same record. */
    private final Map<KvValue, Set<Long>> requestedNanos = new HashMap<>();

    private final Map<Long, Lease> leases = new HashMap<>();
    private final Map<String, List<Lease>> leasesByKey = new HashMap<>();
    private final Map<Long, Lease> current = new TreeMap<>();
    private final Map<Long, Long> grantedUntilByToken = new HashMap<>();

    private static final class Lease {
        private final Epoch epoch;
        private final long token;
        private long durationNanos;
        private long lastConfirmedRequestNanos;
        private long promisedUntilNanos;
        private long endedNanos = Long.MAX_VALUE;
        private boolean hasExpired;
        private boolean mayChange;

        Lease(Epoch epoch, long token, long durationNanos) {
            this.epoch = epoch;
            this.token = token;
            this.durationNanos = durationNanos;
        }
    }

    LeaseLedger(Simulation simulation) {
        this.simulation = simulation;
    }

    long grantedUntilNanos(long token) {
        return grantedUntilByToken.getOrDefault(token, 0L);
    }

    /** Reports a command. The result takes its outcome. */
    Consumer<Outcome> requested(Command command) {
        long sent = simulation.cluster.nanos();
        if (command.isRenewal()) {
            return outcome -> command.renewedLeases().stream()
                    .filter(any -> outcome.isDone())
                    .forEach(number -> confirmed(leases.get(number), sent));
        }
        if (command instanceof Command.ChangeLease change) {
            leasesByKey.getOrDefault(change.key(), List.of()).forEach(lease -> lease.mayChange = true);
        }
        if (command instanceof Command.WriteEach shared) {
            shared.writes().forEach(this::requested); // the outcome names no lease
            return outcome -> {};
        }
        List<KvWrite> writes = writesOf(command);
        Optional<KvWrite.Grant> grant = writes.stream()
                .filter(KvWrite.Grant.class::isInstance)
                .map(KvWrite.Grant.class::cast)
                .findAny();
        if (grant.isEmpty()) {
            return outcome -> {};
        }
        long nanos = grant.get().timeToLive().toNanos();
        for (KvWrite write : writes) {
            if (write instanceof KvWrite.Put put) {
                requestedNanos
                        .computeIfAbsent(put.value(), first -> new HashSet<>())
                        .add(nanos);
            }
        }
        return outcome -> {
            if (outcome instanceof Outcome.Done done && leases.containsKey(done.lease())) {
                leases.get(done.lease()).durationNanos = nanos;
                confirmed(leases.get(done.lease()), sent);
            }
        };
    }

    private static List<KvWrite> writesOf(Command command) {
        if (command instanceof Command.WriteAndPublish both) {
            return writesOf(new Command.Write(both.write()));
        }
        return command instanceof Command.Write write && write.write() instanceof KvWrite.All all
                ? all.writes()
                : List.of();
    }

    /** The store counts whole milliseconds. */
    private void confirmed(Lease lease, long sentNanos) {
        lease.lastConfirmedRequestNanos = Math.max(lease.lastConfirmedRequestNanos, sentNanos);
        grantedUntilByToken.merge(lease.token, sentNanos + lease.durationNanos, Math::max);
        lease.promisedUntilNanos =
                Math.max(lease.promisedUntilNanos, sentNanos + lease.durationNanos - Simulation.MILLI);
        check(lease, sentNanos <= lease.endedNanos, "it is renewed after its end");
        checkExpiry(lease);
    }

    /** Reports the first application of a change on any node. */
    void changed(SimHost host, KvChange change) {
        Epoch epoch = host.epoch;
        if (change.lease() == 0 || change.key().startsWith(KvKeys.OWN + KvState.LOCK_ENDS)) {
            return;
        }
        long now = simulation.cluster.nanos();
        Lease lease = leases.get(change.lease());
        if (lease != null && change.value().isPresent()) {
            followDuration(host, lease, change.lease());
        }
        if (change.value().filter(requestedNanos::containsKey).isPresent()
                && (lease == null || !simulation.areTokensUnique())) {
            // Where numbers can repeat, the record of a changed lease looks like a new grant.
            boolean mayChange = lease != null && lease.mayChange;
            lease = new Lease(epoch, SimLocks.tokenOf(change), grantedNanos(host, change));
            lease.mayChange = mayChange;
            followDuration(host, lease, change.lease());
            leases.put(change.lease(), lease);
            current.put(change.lease(), lease);
            leasesByKey
                    .computeIfAbsent(change.key(), first -> new ArrayList<>())
                    .add(lease);
            grantedUntilByToken.merge(lease.token, now + lease.durationNanos, Math::max);
        } else if (change.value().isEmpty() && lease != null) {
            simulation.work.leaseEnded(lease.token, epoch);
            if (epoch.equals(lease.epoch)) {
                current.remove(change.lease());
                lease.endedNanos = now;
                lease.hasExpired = change.cause() == KvChange.Cause.LEASE_EXPIRED;
                checkExpiry(lease);
            }
        }
    }

    /** Returns the time of a new lease if it is one of those requested, and otherwise the longest of them. */
    private long grantedNanos(SimHost host, KvChange change) {
        Set<Long> requested = requestedNanos.get(change.value().orElseThrow());
        return storedNanos(host, change.lease())
                .flatMap(
                        nanos -> requested.stream().filter(each -> each / Simulation.MILLI == nanos / Simulation.MILLI))
                .findAny()
                .orElseGet(() -> Collections.max(requested));
    }

    private static Stream<Long> storedNanos(SimHost host, long number) {
        return host.snapshot().keys().view().leases(Integer.MAX_VALUE).stream()
                .filter(stored -> stored.lease() == number)
                .map(stored -> stored.timeToLive().toNanos());
    }

    /**
     * A holder that shortens its lease gives up what was promised before. A longer duration also applies to earlier renewals, because their answers
     * may reach the holder after that of the change.
     */
    private void followDuration(SimHost host, Lease lease, long number) {
        if (!lease.mayChange) {
            return;
        }
        storedNanos(host, number).filter(any -> lease.epoch.equals(host.epoch)).forEach(nanos -> {
            boolean isLengthened = nanos > lease.durationNanos;
            simulation.trace.reached("held lease lengthened", isLengthened);
            if (nanos < lease.durationNanos) {
                simulation.trace.reached("held lease shortened", true);
                lease.promisedUntilNanos = 0;
                grantedUntilByToken.put(lease.token, simulation.cluster.nanos() + nanos);
            }
            lease.durationNanos = nanos;
            if (isLengthened) {
                confirmed(lease, lease.lastConfirmedRequestNanos);
            }
        });
    }

    /**
     * Requires that a leader that has applied all committed entries plans to end no lease early. Most would be renewed before it did. A lease that
     * has ended in this step still has a timer; {@link #changed} checks its end.
     */
    void checkTimers(SimHost leader) {
        NodeMachine machine = leader.machine.orElseThrow();
        current.forEach((number, lease) -> followDuration(leader, lease, number));
        current.forEach((number, lease) -> machine.leaseEndNanos(number)
                .ifPresent(end -> check(
                        lease,
                        !lease.epoch.equals(machine.epoch())
                                || leader.trueNanos(end) >= lease.promisedUntilNanos
                                || storedNanos(leader, number).findAny().isEmpty(),
                        "the timer of the leader is too short")));
    }

    private void checkExpiry(Lease lease) {
        check(lease, !lease.hasExpired || lease.endedNanos >= lease.promisedUntilNanos, "it has expired");
    }

    private void check(Lease lease, boolean isKept, String otherwise) {
        assertTrue(
                isKept || !simulation.areExclusive(lease.epoch, lease.epoch),
                () -> "a lease ends before its time: " + lease.token + ", " + otherwise);
    }
}
