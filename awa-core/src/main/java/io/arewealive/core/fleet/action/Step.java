package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.UnitState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A step of an action or a repair, together with the function that derives the next step from this step's result. All
 * times come from the monotonic clock.
 */
public sealed interface Step {
    Step DONE = new End(Optional.empty());

    static Step failed(String why) {
        return new End(Optional.of(why));
    }

    /** Probes the target. */
    record Observe(Next<Observation> next) implements Step {}

    /**
     * A step that runs one of the target's commands. The result is the failure reason, or empty if the command
     * succeeded.
     */
    record Run(ActionType command, Next<Optional<String>> next) implements Step {}

    record AskSystemd(Supplier<UnitState> units, Next<UnitState> next) implements Step {}

    record Pause(Duration time, LongFunction<Step> next) implements Step {}

    record End(Optional<String> failure) implements Step {}

    /** A function that returns the next step, given the result of the current step. */
    @FunctionalInterface
    interface Next<T> {
        Step after(T result, long nanos);

        private Next<T> interruptedBy(Supplier<Optional<String>> reason) {
            return (result, nanos) -> interruptible(after(result, nanos), reason);
        }
    }

    /**
     * Wraps a chain of steps so that the chain fails at its next pause once {@code reason} supplies a reason to give
     * up.
     */
    static Step interruptible(Step step, Supplier<Optional<String>> reason) {
        if (step instanceof Observe observe) {
            return new Observe(observe.next().interruptedBy(reason));
        } else if (step instanceof Run run) {
            return new Run(run.command(), run.next().interruptedBy(reason));
        } else if (step instanceof AskSystemd ask) {
            return new AskSystemd(ask.units(), ask.next().interruptedBy(reason));
        } else if (step instanceof Pause pause) {
            return reason.get()
                    .map(Step::failed)
                    .orElseGet(() -> new Pause(
                            pause.time(), nanos -> interruptible(pause.next().apply(nanos), reason)));
        }
        return step;
    }

    /**
     * Probes repeatedly until a result satisfies {@code isWanted} or the deadline passes, and then continues with the
     * last result.
     */
    static Step until(Predicate<Observation> isWanted, long endNanos, Next<Observation> next) {
        return new Observe((found, nanos) -> isWanted.test(found) || nanos - endNanos >= 0
                ? next.after(found, nanos)
                : new Pause(Duration.ofMillis(200), later -> until(isWanted, endNanos, next)));
    }
}
