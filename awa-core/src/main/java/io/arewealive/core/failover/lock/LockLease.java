package io.arewealive.core.failover.lock;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lock.LockRecords.LockHolder;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * This node's knowledge of the lease to which a lock's key is bound, and the writes that change the lease. An extension
 * binds the key to a new lease, but the fencing token remains the number of the first lease.
 *
 * <p>A write with an unknown outcome is <i>in doubt</i>, and may still be applied much later. For example, a grant is
 * in the log, the database is down, and the caller gives up. To {@linkplain #resolve resolve} the write, this class
 * sends an empty command with the same command id. That command either returns the outcome of the write, or consumes
 * the id so that the write is never applied.
 *
 * <p>Thread-safe, provided that callers start a write only while no write is pending or in doubt.
 */
final class LockLease {

    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final ControllerContext context;
    private final String name;
    private final LockHolder holder;
    private volatile Optional<CommandId> inDoubt = Optional.empty();
    private volatile long token;
    private volatile long number;
    private volatile long revision;

    LockLease(ControllerContext context, String name, LockHolder holder) {
        this.context = context;
        this.name = name;
        this.holder = holder;
    }

    String name() {
        return name;
    }

    long token() {
        return token;
    }

    boolean isInDoubt() {
        return inDoubt.isPresent();
    }

    /** Returns whether this request certainly has no lease, and will get none. */
    boolean isGone() {
        return !isInDoubt() && number == 0;
    }

    /**
     * Grants a lease and creates the lock's key if it does not exist. The writes in {@code others} come first in the
     * same transaction.
     */
    void grant(Duration time, List<KvWrite> others, Duration timeout, Consumer<Outcome> then) {
        List<KvWrite> writes = new ArrayList<>(others);
        writes.addAll(List.of(new KvWrite.Grant(time), set(holder)));
        write(writes, timeout, then);
    }

    /** Binds the key to a new lease. */
    void replace(Duration time, Duration timeout, Consumer<Outcome> then) {
        replace(holder, time, timeout, then);
    }

    /**
     * Binds the key to a final lease and marks the record as closed, so that the lock stays locked for the given time
     * after its holder has closed it.
     */
    void keepFor(Duration time, Consumer<Outcome> then) {
        replace(holder.closed(), time, WRITE_TIMEOUT, then);
    }

    private void replace(LockHolder content, Duration time, Duration timeout, Consumer<Outcome> then) {
        // The lock has a second key, which holds its expiry time. Bind the second key to the new lease too, so that
        // revoking the old lease deletes no key. A deletion must be avoided because the outcome carries the revision of
        // the transaction's last change. That last change must be the write of the lock's own key.
        var unknownEnd = new KvWrite.Set(KvKeys.OWN + KvState.LOCK_ENDS + name, KvValue.of(""), KvWrite.NEW_LEASE);
        write(
                List.of(new KvWrite.Grant(time), unknownEnd, set(content.withToken(token)), new KvWrite.Revoke(number)),
                timeout,
                then);
    }

    /** Revokes the lease. Retrying is harmless, because no other holder ever gets the same lease number. */
    void revoke(Consumer<Outcome> then) {
        context.write(new KvWrite.Revoke(number), WRITE_TIMEOUT, outcome -> {
            if (outcome.isDone() || outcome.isRefused(Refusal.LEASE_GONE)) {
                number = 0;
            }
            then.accept(outcome);
        });
    }

    /** Determines the outcome of the write that is in doubt. */
    void resolve(Consumer<Outcome> then) {
        context.store().submit(inDoubt, new Command.Noop(), WRITE_TIMEOUT, outcome -> {
            if (outcome.isDone() || outcome instanceof Outcome.Refused) {
                learn(outcome);
                inDoubt = Optional.empty();
            } else if (outcome instanceof Outcome.Unknown unknown && unknown.forgotten() && context.hasQuorum()) {
                readBack();
                inDoubt = Optional.empty();
            }
            then.accept(outcome);
        });
    }

    /**
     * Reads the lock record to determine whether the write in doubt was applied. Called when the cluster has forgotten
     * the write's command id, and so cannot report the outcome. The answer is final, because a write with a forgotten
     * id is never applied later.
     */
    private void readBack() {
        context.snapshot()
                .get()
                .keys()
                .view()
                .find(LockRecords.LOCKS.key(name))
                .filter(entry -> LockRecords.LOCKS
                        .find(name, entry.value())
                        .filter(holder::isSameRequest)
                        .isPresent())
                .ifPresent(entry -> bind(entry.lease(), entry.revision()));
    }

    private KvWrite set(LockHolder content) {
        return new KvWrite.SetAtRevision(
                LockRecords.LOCKS.key(name), revision, LockRecords.LOCKS.write(content), KvWrite.NEW_LEASE);
    }

    private void write(List<KvWrite> writes, Duration timeout, Consumer<Outcome> then) {
        context.write(new KvWrite.All(writes), timeout, outcome -> {
            if (outcome instanceof Outcome.Unknown) {
                inDoubt = Optional.of(outcome.commandId());
            }
            learn(outcome);
            then.accept(outcome);
        });
    }

    private void learn(Outcome outcome) {
        if (outcome instanceof Outcome.Done done && done.lease() != 0) {
            bind(done.lease(), done.number());
        } else if (outcome.isRefused(Refusal.NO_MATCH)
                || outcome.isRefused(Refusal.KEY_MISSING)
                || outcome.isRefused(Refusal.LEASE_GONE)) {
            number = 0;
        }
    }

    private void bind(long lease, long boundAt) {
        token = token == 0 ? lease : token;
        revision = boundAt;
        number = lease;
    }
}
