package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.KvState.Term;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.internal.WorkNames;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Expires locks on time. {@link LeaseExpiry} alone would expire them late, because it adds a margin, and because its
 * timers start over whenever the node restarts.
 *
 * <p>The Raft leader computes the expiry time of a lock from the wall clock that is furthest ahead among the nodes, and
 * stores that time. The leader expires the lock when the wall clock that is furthest behind has passed the stored time.
 * Each node also times the lock with its monotonic clock, starting when the node learns of the lock. This timer
 * prevents an early expiry if all wall clocks jump.
 *
 * <p>The expiry time is stored in an ordinary key that is bound to the lease of the lock. The value has the form
 * {@code RENEWALS@MILLIS}: the lease's renewal count, and the expiry time in epoch milliseconds.
 *
 * <p>Called from the node's loop only.
 */
final class LockExpiry {

    private static final Pattern END = Pattern.compile("(\\d{1,18})@(\\d{1,18})");
    private static final long RETRY_MILLIS = 2_000;
    private static final long CLOCK_POLL_MILLIS = 200;
    private static final long MAX_WAIT_MILLIS = 10_000;
    /** A margin for the fractions of a millisecond that the clocks and their measurements omit. */
    private static final long ROUNDING_MILLIS = 3;

    private static final int MAX_PER_STEP = 500;

    /** The delay before the expiry time of a lock is stored. A lock that is released sooner needs no such log entry. */
    private static final long STORE_DELAY_NANOS = Duration.ofMillis(50).toNanos();

    /**
     * A lock, and when this node learned of its grant or latest renewal.
     *
     * @param isReplayed whether that happened while the node caught up with the log, possibly long after the event
     */
    private record KnownLock(Term term, Now learned, boolean isReplayed) {}

    private record Check(long atNanos, KnownLock lock) {}

    private final MachineContext context;
    private final Consumer<Command> submit;
    private final Map<Long, KnownLock> locks = new HashMap<>();
    private final PriorityQueue<Check> checks = new PriorityQueue<>(Comparator.comparingLong(Check::atNanos));
    private Epoch epoch = Epoch.FIRST;

    LockExpiry(MachineContext context, Consumer<Command> submit) {
        this.context = context;
        this.submit = submit;
    }

    /** Starts tracking a lease that has been granted or renewed, if it belongs to a lock. */
    void applied(long lease) {
        forgetEarlierEpoch();
        context.state()
                .kv()
                .term(lease)
                .filter(this::isLock)
                .ifPresent(term -> follow(new KnownLock(
                        term, context.clock().now(), !context.member().isCaughtUp())));
    }

    /** Schedules a check of every lock when this node becomes the leader, including the locks from a snapshot. */
    void becomeLeader() {
        forgetEarlierEpoch();
        checks.clear();
        context.state().kv().terms().stream().filter(this::isLock).forEach(term -> {
            KnownLock known = locks.get(term.lease());
            follow(
                    known != null && known.term().equals(term)
                            ? known
                            : new KnownLock(term, context.clock().now(), true));
        });
    }

    void forgetEnded() {
        locks.values().removeIf(lock -> !isCurrent(lock));
        checks.removeIf(check -> !isCurrent(check.lock()));
    }

    private void forgetEarlierEpoch() {
        if (!epoch.equals(context.epoch())) {
            epoch = context.epoch();
            locks.clear();
            checks.clear();
        }
    }

    private boolean isLock(Term term) {
        return context.state().kv().findLock(term.lease()).isPresent();
    }

    private boolean isCurrent(KnownLock lock) {
        return context.state().kv().term(lock.term().lease()).equals(Optional.of(lock.term()));
    }

    private void follow(KnownLock lock) {
        locks.put(lock.term().lease(), lock);
        if (context.isLeader()) {
            checks.add(new Check(lock.learned().nanos() + STORE_DELAY_NANOS, lock));
        }
    }

    /** Checks the locks that are due. Called on the leader only. */
    void tick() {
        for (int i = 0; i < MAX_PER_STEP && deadlineNanos() <= context.nanos(); i++) {
            KnownLock lock = checks.remove().lock();
            Optional<String> name =
                    context.state().kv().findLock(lock.term().lease()).filter(WorkNames::isOfLock);
            if (name.isPresent() && isCurrent(lock)) {
                Optional<ClockRange> clocks = ClockRange.of(context);
                long waitMillis = clocks.isPresent() && context.member().isCaughtUp()
                        ? check(lock, KvKeys.OWN + KvState.LOCK_ENDS + name.get(), clocks.get())
                        : CLOCK_POLL_MILLIS;
                checks.add(new Check(context.nanos() + waitMillis * 1_000_000, lock));
            } else {
                locks.remove(lock.term().lease(), lock);
            }
        }
    }

    /** Stores the expiry time of the lock, or expires the lock. Returns the milliseconds until the next check. */
    private long check(KnownLock lock, String key, ClockRange clocks) {
        Term term = lock.term();
        long knownMillis = (context.nanos() - lock.learned().nanos()) / 1_000_000;
        Optional<Long> stored = findEnd(key, term);
        if (stored.isEmpty()) {
            long end = Math.max(0, clocks.latestMillis() + term.millis() - knownMillis + ROUNDING_MILLIS);
            submit.accept(
                    new Command.Write(new KvWrite.Set(key, KvValue.of(term.renewals() + "@" + end), term.lease())));
            return RETRY_MILLIS;
        }
        long leftWhenLearned = lock.isReplayed() ? stored.get() - lock.learned().wallMillis() : term.millis();
        long left = Math.max(leftWhenLearned - knownMillis, stored.get() - clocks.earliestMillis());
        if (left > 0) {
            return Math.min(left, MAX_WAIT_MILLIS);
        }
        submit.accept(new Command.ExpireLease(term.lease(), term.renewals()));
        return RETRY_MILLIS;
    }

    private Optional<Long> findEnd(String key, Term term) {
        return context.state()
                .kv()
                .find(key)
                .filter(entry -> entry.lease() == term.lease())
                .map(entry -> END.matcher(entry.value().text()))
                .filter(end -> end.matches() && Long.parseLong(end.group(1)) == term.renewals())
                .map(end -> Long.parseLong(end.group(2)));
    }

    long deadlineNanos() {
        return checks.isEmpty() ? Long.MAX_VALUE : checks.element().atNanos();
    }
}
