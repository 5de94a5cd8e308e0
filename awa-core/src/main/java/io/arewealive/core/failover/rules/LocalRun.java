package io.arewealive.core.failover.rules;

import io.arewealive.failover.ScheduleStatus.RunState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/** A run that this process has claimed successfully, until its end is recorded. */
final class LocalRun {

    final long token;
    final RenewedLease lease;

    private final String name;
    private final RunTiming timing;
    private ScheduledRun run;
    private OptionalLong beganNanos = OptionalLong.empty();
    private boolean isLost;
    private boolean isInterrupted;

    LocalRun(String name, ScheduledRun run, long token, RunTiming timing, long claimedNanos) {
        this.name = name;
        this.run = run;
        this.token = token;
        this.timing = timing;
        this.lease = new RenewedLease(claimedNanos, timing.tenure(), timing.renewal());
    }

    ScheduledRun run() {
        return run;
    }

    boolean hasBegun() {
        return beganNanos.isPresent();
    }

    boolean hasEnded() {
        return run.state() != RunState.RUNNING;
    }

    /** Returns whether the lease was lost before the run could begin. */
    boolean isVoid() {
        return isLost && !hasBegun();
    }

    void lose() {
        isLost = true;
    }

    void loseIfBegunAt(LongPredicate nanos) {
        isLost |= beganNanos.stream().anyMatch(nanos);
    }

    /** Begins or interrupts the run. After a claim that was confirmed late, it begins only when a renewal has been confirmed. */
    Optional<Decision> decide(long nowNanos) {
        if (!hasBegun()
                && !isLost
                && lease.isCertainAt(nowNanos + timing.lease().toNanos() / 2)) {
            beganNanos = OptionalLong.of(nowNanos);
            return Optional.of(new Decision.Begin(name, run.due(), token));
        }
        if (hasBegun() && !isInterrupted && (isLost || !lease.isCertainAt(nowNanos))) {
            isInterrupted = true;
            return Optional.of(new Decision.Interrupt(name));
        }
        return Optional.empty();
    }

    /** A task that returns after its interruption may have left work undone. */
    void ended(RunState how, Optional<String> why, Instant now) {
        run = isInterrupted
                ? run.endedAs(
                        RunState.FAILED,
                        now,
                        Optional.of("it lost its lease and was interrupted"
                                + why.map(text -> ": " + text).orElse("")))
                : run.endedAs(how, now, why);
    }
}
