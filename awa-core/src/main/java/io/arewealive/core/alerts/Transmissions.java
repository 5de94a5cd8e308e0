package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/** Passes notices to receivers, and hands the send results back to the alert thread. */
final class Transmissions {
    private final LongSupplier nanos;
    private final Runnable wake;

    /**
     * The callbacks for completed sends, waiting to run on the alert thread. The queue holds at most one entry per
     * receiver.
     */
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();

    Transmissions(LongSupplier nanos, Runnable wake) {
        this.nanos = nanos;
        this.wake = wake;
    }

    /** Returns at once. A later {@link #handleResults} calls {@code then} with the result and the current time. */
    void send(AlertReceiver receiver, Notice notice, ObjLongConsumer<SendResult> then) {
        receiver.send(notice, result -> {
            results.add(() -> then.accept(result, nanos.getAsLong()));
            wake.run();
        });
    }

    void handleResults() {
        for (Runnable result = results.poll(); result != null; result = results.poll()) {
            result.run();
        }
    }

    /** Returns the problem that reports a failed transmission. */
    static Problem problem(AlertReceiver receiver, String cause) {
        return new Problem(
                ProblemCode.RECEIVER_FAILED,
                Severity.WARNING,
                "receiver " + receiver.name(),
                (receiver.isHeartbeat() ? "heartbeats" : "alerts") + " cannot be delivered: " + cause,
                "check its server and its settings; delivery is retried");
    }
}
