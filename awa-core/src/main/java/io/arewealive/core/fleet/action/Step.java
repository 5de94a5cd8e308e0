package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.UnitState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The next step of an action or a repair, with the rule that turns its result into the step after it. Times are those of the monotonic clock. */
public sealed interface Step {
    Step DONE = new End(Optional.empty());

    static Step failed(String why) {
        return new End(Optional.of(why));
    }

    /** Probes the target. */
    record Observe(Next<Observation> next) implements Step {}

    /** Runs a command of the target. The result is why it has failed, if it has. */
    record Run(ActionType command, Next<Optional<String>> next) implements Step {}

    record AskSystemd(Supplier<UnitState> units, Next<UnitState> next) implements Step {}

    record Pause(Duration time, LongFunction<Step> next) implements Step {}

    record End(Optional<String> failure) implements Step {}

    /** Continues after a result. */
    @FunctionalInterface
    interface Next<T> {
        Step after(T result, long nanos);

        private Next<T> interruptedBy(Supplier<Optional<String>> reason) {
            return (result, nanos) -> interruptible(after(result, nanos), reason);
        }
    }

    /** Returns the same steps, except that they fail at their next pause once there is a reason to give up. */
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

    /** Probes until a result is as wanted or the time is over, and continues with the last result. */
    static Step until(Predicate<Observation> isWanted, long endNanos, Next<Observation> next) {
        return new Observe((found, nanos) -> isWanted.test(found) || nanos - endNanos >= 0
                ? next.after(found, nanos)
                : new Pause(Duration.ofMillis(200), later -> until(isWanted, endNanos, next)));
    }
}
