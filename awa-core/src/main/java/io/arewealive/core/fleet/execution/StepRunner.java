package io.arewealive.core.fleet.execution;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.Step;
import io.arewealive.core.fleet.probe.Background;
import io.arewealive.core.fleet.probe.SystemdUnits;
import io.arewealive.core.fleet.probe.TimedProbe;
import io.arewealive.heartbeat.Probe;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Executes {@link Step}s for one target. No thread is blocked between steps. Thread-safe.
 *
 * @param timeout the time limit of each probe
 * @param commands runs a command, and may block
 */
public record StepRunner(
        Background background, ControllerContext context, Probe probe, Duration timeout, Commands commands) {
    private static final int MAX_MESSAGE_LENGTH = 500;

    /** The commands of a target. */
    @FunctionalInterface
    public interface Commands {
        void run(ActionType command) throws Exception;
    }

    /**
     * Starts executing at the given step, and returns immediately. The future completes with the failure reason, or
     * with an empty value on success. It never completes if the node stops.
     */
    public CompletableFuture<Optional<String>> start(Step first) {
        var result = new CompletableFuture<Optional<String>>();
        proceed(() -> first, result);
        return result;
    }

    private void proceed(Supplier<Step> next, CompletableFuture<Optional<String>> result) {
        try {
            Step step = next.get();
            if (step instanceof Step.Observe observe) {
                var unused = TimedProbe.start(background, probe, context.wall().get(), timeout)
                        .thenAccept(found -> proceed(() -> observe.next().after(found, now()), result));
            } else if (step instanceof Step.Run run) {
                background.execute(() -> {
                    Optional<String> failure = tryTo(run.command());
                    proceed(() -> run.next().after(failure, now()), result);
                });
            } else if (step instanceof Step.AskSystemd ask) {
                var unused = SystemdUnits.query(ask.units(), background)
                        .thenAccept(state -> proceed(() -> ask.next().after(state, now()), result));
            } else if (step instanceof Step.Pause pause) {
                Runnable unused = background.after(
                        pause.time(), () -> proceed(() -> pause.next().apply(now()), result));
            } else if (step instanceof Step.End end) {
                result.complete(end.failure());
            }
        } catch (RuntimeException e) { // for example, a task is rejected because too many threads hang
            result.complete(Optional.of(ForeignText.messageOf(e, MAX_MESSAGE_LENGTH)));
        }
    }

    private Optional<String> tryTo(ActionType command) {
        try {
            commands.run(command);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the node was stopped while it ran");
        } catch (Throwable e) { // a command may throw anything
            return Optional.of(ForeignText.messageOf(e, MAX_MESSAGE_LENGTH));
        }
    }

    private long now() {
        return context.nanos().getAsLong();
    }
}
