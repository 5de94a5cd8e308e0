package io.arewealive.core.alerts.rules;

import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides what this node sends to one receiver, one message at a time. The messages come from the node's {@link
 * DirectAlerts} and from the alerts or events that the cluster has stored. Not thread-safe.
 */
public final class ReceiverState {
    private static final Duration MAX_SEND_TIME = Duration.ofMinutes(1);

    private final Delivery ofCluster = new Delivery();
    private final DirectDelivery direct;
    private final SkippedMessages skipped = new SkippedMessages();
    private final SendPace pace;
    private Optional<Sending> sending = Optional.empty();
    private Optional<String> failure = Optional.empty();

    private enum Source {
        DIRECT,
        CLUSTER,
        SKIPPED
    }

    private record Sending(Source source, Delivery.Step step, long sinceNanos) {}

    /**
     * The stored alerts or events, as a node with a quorum sees them.
     *
     * @param rank the number of online nodes that have this receiver and rank before this node
     */
    public record Stored(Backlog backlog, Position position, int rank) {}

    /**
     * Creates the state for one receiver.
     *
     * @param minimum the lowest severity that the receiver wants to get
     */
    public ReceiverState(Severity minimum, long nowNanos) {
        this.direct = new DirectDelivery(minimum);
        this.pace = new SendPace(nowNanos);
    }

    /** Restores the deliveries that the previous process left unfinished for the receiver with the given id. */
    public void restore(LocalAlertState saved, String receiver, long nowNanos) {
        if (saved.sentTo().contains(receiver)) {
            saved.sent().ifPresent(direct::restore);
        }
        if (saved.awaitingSummary().contains(receiver)) {
            skipped.add(List.of(), "it rejected a message before this node was restarted", nowNanos);
        }
    }

    /** Returns the notice to send now, if any. The caller must then report the outcome to {@link #completed}. */
    public Optional<Notice> next(DirectDelivery.Input ofNode, Optional<Stored> stored, long nowNanos, Instant now) {
        direct.follow(ofNode);
        stored.ifPresent(each -> ofCluster.follow(each.position(), each.backlog()));
        boolean isUpToDate = !direct.isPending()
                && stored.isPresent()
                && !ofCluster.isPending(stored.get().backlog());
        if (isUpToDate) {
            failure = Optional.empty(); // clear any failure: another node has delivered the message
        }
        long allowance = pace.allowance(nowNanos);
        if (sending.isPresent() || allowance <= 0) {
            return Optional.empty();
        }
        if (direct.isPending()) {
            sending = direct.next(nowNanos, now).map(step -> new Sending(Source.DIRECT, step, nowNanos));
        } else if (stored.isPresent()) {
            sending = ofCluster
                    .next(stored.get().backlog(), stored.get().rank(), allowance, nowNanos, now)
                    .map(step -> new Sending(Source.CLUSTER, step, nowNanos));
        }
        if (isUpToDate) {
            Position position = stored.orElseThrow().position();
            sending = skipped.summary(nowNanos, now)
                    .map(summary -> new Sending(Source.SKIPPED, new Delivery.Step(summary, position), nowNanos));
        }
        return sending.map(each -> each.step().notice());
    }

    /** Records the outcome of the notice that {@link #next} has returned. */
    public void completed(SendResult result, long nowNanos) {
        Sending done = sending.orElseThrow();
        sending = Optional.empty();
        boolean isRejected = result.status() == SendResult.Status.REJECTED;
        if (!result.isDelivered() && !isRejected) {
            failure = result.failure();
            pace.failed(result.retryAfter(), nowNanos);
            if (done.source() == Source.DIRECT && result.status() == SendResult.Status.UNCONFIRMED) {
                direct.mayHaveArrived(done.step());
            }
            return;
        }
        failure = Optional.empty();
        pace.delivered(!(done.step().notice() instanceof Notice.Events), nowNanos);
        if (isRejected) {
            skip(done, result.failure().orElse(""), nowNanos);
        } else {
            advance(done);
        }
    }

    private void skip(Sending rejected, String cause, long nowNanos) {
        if (rejected.source() == Source.SKIPPED) {
            skipped.summaryRejected(cause, nowNanos);
        } else {
            advance(rejected);
            skipped.add(rejected.step().notice().transitions(), cause, nowNanos);
        }
    }

    private void advance(Sending done) {
        skipped.update(done.step().notice().transitions());
        switch (done.source()) {
            case DIRECT -> direct.delivered(done.step());
            case CLUSTER -> ofCluster.delivered(done.step());
            case SKIPPED -> skipped.summaryDelivered();
        }
    }

    /** Returns the sent direct alert for which the receiver has not yet received a recovery message. */
    public Optional<Alert> unresolved() {
        return direct.unresolved();
    }

    public boolean awaitsSummary() {
        return skipped.cause().isPresent();
    }

    /**
     * Returns the position that must be written in place of the given stored position, if this node has advanced it.
     */
    public Optional<Position> unstored(Position stored) {
        return ofCluster.unstored(stored);
    }

    public boolean isSending() {
        return sending.isPresent();
    }

    /** Returns the reason why messages are not reaching the receiver; empty if deliveries work. */
    public Optional<String> failure(long nowNanos) {
        return sending.filter(each -> nowNanos - each.sinceNanos() > MAX_SEND_TIME.toNanos())
                .map(any -> "it has not completed its response for more than a minute")
                .or(() -> failure)
                .or(skipped::cause);
    }
}
