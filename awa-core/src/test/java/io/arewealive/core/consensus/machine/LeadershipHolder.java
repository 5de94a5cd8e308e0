package io.arewealive.core.consensus.machine;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Claims a leadership on one node and renews its lease with the commands that leader election uses.
 *
 * <p>No node may see the lease expire before its duration has passed since the last renewal that was confirmed, counted from its request.
 */
final class LeadershipHolder {

    static final Duration LEASE = Duration.ofSeconds(2);
    private static final Duration RENEWAL_INTERVAL = Duration.ofMillis(450);

    private final LocalCluster cluster;
    private final int node;
    /** When each pending request was sent, by its token. */
    private final Map<Long, Long> sentNanos = new LinkedHashMap<>();

    private int claims;
    private long lease;
    private long validUntilNanos;
    private long nextRequestNanos;
    private OptionalLong expiredNanos = OptionalLong.empty();
    private int renewals;

    LeadershipHolder(LocalCluster cluster, int node) {
        this.cluster = cluster;
        this.node = node;
    }

    long lease() {
        return lease;
    }

    /** Returns the number of confirmed renewals. */
    int renewals() {
        return renewals;
    }

    long validUntilNanos() {
        return validUntilNanos;
    }

    /** Returns when the expiry of the current lease was first seen on any node. */
    OptionalLong expiredNanos() {
        return expiredNanos;
    }

    /** Processes the replies, checks the lease, and sends the next request if one is due and allowed. */
    void tick(boolean maySend) {
        if (lease != 0 && expiredNanos.isEmpty() && hasExpired()) {
            expiredNanos = OptionalLong.of(cluster.nanos());
        }
        sentNanos.entrySet().removeIf(request -> answered(request.getKey(), request.getValue()));
        if (expiredNanos.orElse(Long.MAX_VALUE) < validUntilNanos) {
            long early = (validUntilNanos - expiredNanos.getAsLong()) / 1_000_000;
            throw new AssertionError(
                    "lease " + lease + " of n" + node + " has expired " + early + " ms before its time");
        }
        SimHost host = cluster.host(node);
        if (maySend && host.isUp() && !host.frozen && cluster.nanos() >= nextRequestNanos) {
            nextRequestNanos = cluster.nanos() + RENEWAL_INTERVAL.toNanos();
            send(
                    lease == 0 || cluster.nanos() > validUntilNanos + LEASE.toNanos()
                            ? claim()
                            : new KvWrite.Renew(lease));
        }
    }

    private boolean hasExpired() {
        return cluster.hosts.values().stream()
                .flatMap(host -> host.keyChanges.stream())
                .anyMatch(change -> change.lease() == lease && change.cause() == KvChange.Cause.LEASE_EXPIRED);
    }

    private boolean answered(long token, long sent) {
        Object answer = cluster.host(node).answers.remove(token);
        if (answer instanceof Outcome.Done done) {
            renewals += lease == 0 ? 0 : 1;
            lease = lease == 0 ? done.lease() : lease;
            validUntilNanos = Math.max(validUntilNanos, sent + LEASE.toNanos());
        }
        return answer != null;
    }

    private KvWrite claim() {
        sentNanos.clear();
        lease = 0;
        validUntilNanos = 0;
        expiredNanos = OptionalLong.empty();
        String key = KvKeys.OWN + KvState.LEADERSHIPS + "task-" + node + "-" + ++claims;
        return new KvWrite.All(
                List.of(new KvWrite.Grant(LEASE), new KvWrite.Set(key, KvValue.of("holder"), KvWrite.NEW_LEASE)));
    }

    private void send(KvWrite write) {
        var id = new CommandId(new UUID(cluster.nanos(), node));
        String author = KvKeys.ownAuthor("n" + node);
        long token = cluster.client.request(
                node, each -> new Input.Submit(each, id, author, new Command.Write(write), LEASE.toNanos() * 9 / 10));
        sentNanos.put(token, cluster.nanos());
    }
}
