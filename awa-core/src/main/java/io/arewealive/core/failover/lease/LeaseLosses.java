package io.arewealive.core.failover.lease;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.problems.WriteFailures;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Reports leases that expired although their node was running. The losses are logged, shown as a problem, and counted.
 * Thread-safe.
 *
 * <p>Losses are grouped into incidents. An incident includes every loss until the cluster answers again. The length of
 * the incident shows which lease duration would have been enough.
 */
public final class LeaseLosses {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long SHOWN_NANOS = Duration.ofMinutes(5).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

    /** An outage of this length has raised an alert for the missing quorum. */
    private static final long ALERTED_OUTAGE_NANOS = Duration.ofSeconds(30).toNanos();

    /** The longest lease to recommend, which is the maximum of {@code awa.lease}. */
    private static final long MAX_ADVISED_SECONDS = 600;

    /** An incident that is still open after this time is logged before its length is known. */
    private static final long LOG_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

    /** The kind of work that a lease protects, with the setting that determines the lease duration. */
    public enum Work {
        LEADERSHIP("the leadership ", "awa.lease"),
        RUN("a run of ", "the job lease"),
        LOCK("the lock ", "the lock duration");

        private final String prefix;
        private final String setting;

        Work(String prefix, String setting) {
            this.prefix = prefix;
            this.setting = setting;
        }
    }

    /** Receives the losses of one kind of work. */
    @FunctionalInterface
    public interface Listener {
        /** Reports a loss, with the time at which the last confirmed renewal was sent. */
        void expired(String name, long confirmedNanos);
    }

    /**
     * The probable cause of an incident.
     *
     * @param isLocal whether the cause is that this process was too slow. No other problem reports such a cause
     * @param mayNeedLongerLease whether a longer lease could have prevented the loss
     */
    private record Cause(String text, String remedy, boolean isLocal, boolean mayNeedLongerLease) {
        Cause(String text, String remedy, boolean isLocal) {
            this(text, remedy, isLocal, true);
        }
    }

    private final String node;
    private final ControllerContext context;
    private final CpuThrottling throttling;
    private Optional<Incident> latest = Optional.empty();
    private long count;
    private long pauseNanos;
    private long pauseEndNanos;

    public LeaseLosses(String node, ControllerContext context, CpuThrottling throttling) {
        this.node = node;
        this.context = context;
        this.throttling = throttling;
        this.pauseEndNanos = now();
    }

    public Listener listener(Work work) {
        return (name, confirmedNanos) -> expired(work, name, confirmedNanos);
    }

    /**
     * Records how late the lease renewal thread woke up. The delay shows how long this process was paused.
     *
     * <p>Only one pause is kept. A longer pause replaces the kept pause at once. A shorter pause replaces the kept
     * pause only after twice the kept pause's length has elapsed. For example, a pause of 3 s is kept for 6 s, unless a
     * longer pause occurs.
     */
    public synchronized void wokeUp(long lateNanos) {
        if (lateNanos > pauseNanos || now() - pauseEndNanos > 2 * pauseNanos) {
            pauseNanos = Math.max(0, lateNanos);
            pauseEndNanos = now();
        }
    }

    private synchronized void expired(Work work, String name, long confirmedNanos) {
        count++;
        Optional<Incident> open = latest.filter(Incident::isOpen);
        if (open.isPresent()) {
            open.get().further++;
        } else {
            Cause cause = findCause(now() - confirmedNanos);
            boolean isWarning =
                    (cause.isLocal() || latest.filter(Incident::isShown).isPresent()) && !context.isInMaintenance();
            latest = Optional.of(
                    new Incident(work, name, confirmedNanos, cause, isWarning ? Severity.WARNING : Severity.INFO));
        }
    }

    private Cause findCause(long silentNanos) {
        if (WriteFailures.hasOwnDiskProblem(context.snapshot().get().status())) {
            return new Cause("this node could not write its log", "free disk space, or repair the disk", false, false);
        }
        Optional<Long> percent = throttling.percent(now());
        if (percent.isPresent()) {
            return new Cause(
                    "this process was throttled by its CPU limit in " + percent.get() + " % of the recent periods",
                    "raise the CPU limit",
                    true);
        }
        return pauseNanos >= silentNanos / 3
                ? new Cause(
                        "this process paused for " + seconds(pauseNanos),
                        "check for long garbage collections, an overloaded host and breakpoints that suspend all threads",
                        true)
                : new Cause(
                        "no quorum confirmed the renewal",
                        "check the other nodes, the network and any database in the quorum",
                        false);
    }

    /**
     * Submits an empty write, when one is due, to test whether the open incident is over. Returns when to call this
     * again.
     */
    public long tick() {
        // Submit without holding this object's monitor. The outcome arrives on the node's loop, which must not wait for
        // this thread.
        takeAttempt()
                .ifPresent(incident -> context.store()
                        .submit(new Command.Noop(), WRITE_TIMEOUT, outcome -> answered(incident, outcome)));
        return deadlineNanos();
    }

    /**
     * Returns the open incident if the next no-op write is due; that write tests whether the incident is over. Also
     * samples the CPU throttling, and logs the incident if it has been open for a long time.
     */
    private synchronized Optional<Incident> takeAttempt() {
        throttling.sample(now());
        Optional<Incident> open = latest.filter(Incident::isOpen);
        open.filter(incident -> !incident.isLogged && now() - incident.lostNanos >= LOG_DELAY_NANOS)
                .ifPresent(Incident::log);
        Optional<Incident> due = open.filter(incident -> now() - incident.attemptNanos >= 0 && context.hasQuorum());
        due.ifPresent(incident -> incident.attemptNanos = now() + WRITE_TIMEOUT.toNanos());
        return due;
    }

    private synchronized long deadlineNanos() {
        return latest.filter(Incident::isOpen).isPresent() ? now() + RETRY_NANOS : Long.MAX_VALUE;
    }

    private synchronized void answered(Incident incident, Outcome outcome) {
        incident.attemptNanos = now() + RETRY_NANOS;
        if (outcome.isDone() && incident.isOpen()) {
            incident.endNanos = Optional.of(now());
            incident.log();
        }
    }

    public synchronized long count() {
        return count;
    }

    /**
     * Returns the latest incident as a problem while the incident is recent. A single incident that was caused by a
     * missing quorum is only informational, because every outage would otherwise raise a second alert.
     */
    public synchronized Optional<Problem> problem() {
        return latest.filter(Incident::isShown).map(Incident::problem);
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    private final class Incident {
        private final Work work;
        private final String name;
        private final long confirmedNanos;
        private final Cause cause;
        private final Severity severity;
        private final long lostNanos = now();
        private long attemptNanos = lostNanos;
        private Optional<Long> endNanos = Optional.empty();
        private int further;
        private boolean isLogged;

        Incident(Work work, String name, long confirmedNanos, Cause cause, Severity severity) {
            this.work = work;
            this.name = name;
            this.confirmedNanos = confirmedNanos;
            this.cause = cause;
            this.severity = severity;
        }

        boolean isOpen() {
            return endNanos.isEmpty();
        }

        boolean isShown() {
            return now() - endNanos.orElse(now()) < SHOWN_NANOS;
        }

        Problem problem() {
            boolean hasOwnAlert = !cause.isLocal() && endNanos.orElse(now()) - confirmedNanos > ALERTED_OUTAGE_NANOS;
            return new Problem(
                    ProblemCode.LEASE_LOST,
                    hasOwnAlert ? Severity.INFO : severity,
                    "leases of " + node,
                    "lost the lease of " + work.prefix + name + (further > 0 ? ", and " + further + " more" : "") + ": "
                            + cause.text()
                            + (endNanos.isPresent() && cause.mayNeedLongerLease()
                                    ? sufficientLease(endNanos.get() - confirmedNanos)
                                    : ""),
                    cause.remedy()
                            + (cause.mayNeedLongerLease()
                                    ? ", or increase " + work.setting + ", which delays takeovers"
                                    : ""));
        }

        /**
         * Returns a message suffix that states the length of a gap between confirmed renewals, and the lease duration
         * that would have been enough. That duration is 1.5 times the gap. The factor is needed because a gap may begin
         * just before a renewal is due, when the holder can rely on only two thirds of its lease.
         */
        private static String sufficientLease(long gapNanos) {
            long lease = (long) Math.ceil(gapNanos * 1.5e-9);
            return "; the gap was " + seconds(gapNanos)
                    + (lease > MAX_ADVISED_SECONDS ? "" : ", so a lease of " + lease + " s would have sufficed");
        }

        void log() {
            isLogged = true;
            LOG.warn("node={} {}; {}", node, problem().message(), problem().remedy());
        }
    }
}
