package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;

/** Runs a probe on another thread, and enforces a timeout even if the probe hangs. */
public final class TimedProbe {

    private TimedProbe() {}

    /**
     * Starts a probe, and returns a future for its result. A probe failure never completes the future exceptionally.
     * The probe is interrupted as soon as the future is completed or canceled.
     */
    public static CompletableFuture<Observation> start(
            Background background, Probe probe, Instant now, Duration timeout) {
        var result = new CompletableFuture<Observation>();
        var call = new FutureTask<>(() -> ProbeCalls.run(probe, now, timeout));
        Runnable cancelTimer = background.after(timeout, () -> result.complete(ProbeCalls.timedOut(probe, timeout)));
        var unused = result.whenComplete((any, cancelled) -> {
            cancelTimer.run();
            call.cancel(true);
        });
        try {
            background.execute(() -> runAndComplete(call, result));
        } catch (RejectedExecutionException e) {
            result.complete(Observation.unknown("too many other probes hang"));
        }
        return result;
    }

    private static void runAndComplete(FutureTask<Observation> call, CompletableFuture<Observation> result) {
        call.run();
        try {
            result.complete(call.get());
        } catch (CancellationException | ExecutionException | InterruptedException e) {
            result.complete(Observation.unknown("the probe was cancelled"));
        }
    }

    /** Runs a probe, and waits for its result. */
    public static Observation run(Background background, Probe probe, Instant now, Duration timeout)
            throws InterruptedException {
        CompletableFuture<Observation> result = start(background, probe, now, timeout);
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            result.cancel(true);
        }
    }
}
