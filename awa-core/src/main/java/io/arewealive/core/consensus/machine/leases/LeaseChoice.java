package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Chooses between the configured lease duration and a longer one. The long lease is for a node that has too little CPU
 * time to renew the configured lease reliably.
 *
 * <p>Self-fencing requires a discovery timeout of three lease durations. With a discovery table, the long lease
 * therefore applies only while this node's row states a timeout of three long leases. All nodes honor the timeout in
 * that row. Called from the node's loop only.
 */
public final class LeaseChoice {
    /** With a CPU limit of at most this many cores, the long lease applies even before any delay has been observed. */
    private static final double MAX_SMALL_LIMIT = 1.0;

    /**
     * The maximum time that a starting node waits for the long lease to take effect before it begins its work. This
     * limits the delay that an unresponsive database can cause.
     */
    private static final long MAX_FIRST_CHOICE_NANOS = Duration.ofSeconds(3).toNanos();

    /**
     * The parameters for choosing between the configured lease and the long lease.
     *
     * @param isAllowed tells from the cluster-wide settings whether this node may choose the long lease
     * @param cpuLimit returns the current CPU quota of this process, in cores
     * @param startup how long the delays of a starting JVM are ignored
     * @param calm how long the node must be free of overload before the configured lease applies again
     */
    public record Setup(
            Predicate<Map<String, String>> isAllowed,
            Supplier<OptionalDouble> cpuLimit,
            Duration longLease,
            Duration startup,
            Duration calm) {
        /** Never chooses the long lease. */
        public static final Setup NEVER = of(settings -> false, OptionalDouble::empty);

        public static Setup of(Predicate<Map<String, String>> isAllowed, Supplier<OptionalDouble> cpuLimit) {
            return new Setup(
                    isAllowed, cpuLimit, Duration.ofSeconds(10), Duration.ofSeconds(15), Duration.ofMinutes(10));
        }
    }

    private enum Cause {
        CPU_LIMIT,
        LATE_LOOP
    }

    private final MachineContext context;
    private final LoopDelays delays = new LoopDelays();
    private Setup setup = Setup.NEVER;
    private OptionalLong knowsSettingsSince = OptionalLong.empty();
    private boolean hasChosen;
    private OptionalDouble cpuLimit = OptionalDouble.empty();
    private Optional<Long> overloadedNanos = Optional.empty();
    private Optional<Cause> inForce = Optional.empty();

    public LeaseChoice(MachineContext context) {
        this.context = context;
    }

    /** Sets the parameters for choosing the lease duration. Call before the first step. */
    public void begin(Setup given) {
        setup = given;
    }

    /**
     * Chooses between the configured lease and the long lease again.
     *
     * @param lateNanos how much later than requested the current step runs
     */
    public void tick(long lateNanos) {
        if (context.clock().uptimeNanos() >= setup.startup().toNanos() && delays.add(lateNanos, context.nanos())) {
            overloadedNanos = Optional.of(context.nanos());
        }
        if (knowsSettingsSince.isEmpty() && context.isSynced() && context.isInTable()) {
            knowsSettingsSince = OptionalLong.of(context.nanos());
        }
        cpuLimit = setup.cpuLimit().get();
        Optional<Cause> cause = findCause();
        boolean isWanted = cause.isPresent()
                && knowsSettingsSince.isPresent()
                && setup.isAllowed().test(context.state().replicatedSettings().values());
        Optional<Cause> wanted = isWanted ? cause : Optional.empty();
        Duration timeout = wanted.isPresent() ? InstanceEntry.timeoutFor(setup.longLease()) : Duration.ZERO;
        context.discovery().requireTimeout(timeout);
        Optional<Cause> next = context.discovery().hasPublished(timeout) ? wanted : Optional.empty();
        if (!hasChosen && knowsSettingsSince.isPresent()) {
            hasChosen =
                    next.equals(wanted) || context.nanos() - knowsSettingsSince.getAsLong() >= MAX_FIRST_CHOICE_NANOS;
            if (hasChosen) {
                context.changes().changedNow();
            }
        }
        if (!next.equals(inForce)) {
            inForce = next;
            context.changes().changedNow();
            context.emit(new Effect.LogLine(
                    Severity.INFO,
                    problem().map(Problem::message).orElse("lease restored to its configured duration")));
        }
    }

    private Optional<Cause> findCause() {
        if (cpuLimit.orElse(Double.MAX_VALUE) <= MAX_SMALL_LIMIT) {
            return Optional.of(Cause.CPU_LIMIT);
        }
        return overloadedNanos
                .filter(nanos -> context.nanos() - nanos < setup.calm().toNanos())
                .map(any -> Cause.LATE_LOOP);
    }

    /**
     * Returns true once this node has chosen its initial lease duration, so that work may begin. Work claimed earlier
     * would use the shorter configured lease, which could expire before the long lease applies.
     */
    public boolean hasChosen() {
        return hasChosen;
    }

    /** Returns the long lease while it applies. */
    public Optional<Duration> longLease() {
        return inForce.map(any -> setup.longLease());
    }

    /** Returns an informational problem for the status while the long lease applies. */
    public Optional<Problem> problem() {
        return inForce.map(cause -> switch (cause) {
            case CPU_LIMIT ->
                problem(
                        "because its CPU limit is " + cores(),
                        "no action needed; with more than one core the lease is shorter");
            case LATE_LOOP ->
                problem(
                        "after repeated CPU starvation",
                        "check the host's load and garbage collection; the lease is shortened again after "
                                + Units.format(setup.calm()) + " without starvation");
        });
    }

    private Problem problem(String cause, String remedy) {
        return new Problem(
                ProblemCode.LONG_LEASE,
                Severity.INFO,
                "lease of " + context.setup().self().name(),
                "lease extended to " + Units.format(setup.longLease()) + " " + cause,
                remedy);
    }

    private String cores() {
        return BigDecimal.valueOf(cpuLimit.orElseThrow())
                        .setScale(3, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + " CPU";
    }
}
