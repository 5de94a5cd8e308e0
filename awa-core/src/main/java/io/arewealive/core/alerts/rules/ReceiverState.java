package io.arewealive.core.alerts.rules;

import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides what this node sends to one receiver, one message at a time, from its {@link DirectAlerts} and from the cluster's log. Not thread-safe. */
public final class ReceiverState {
    private static final long DIRECT_EPOCH = 1;
    private static final Duration MAX_SEND_TIME = Duration.ofMinutes(1);

    private final Severity minimum;
    private final Delivery ofCluster = new Delivery();
    private final Delivery direct = new Delivery();
    private final SendPace pace;
    private Optional<Sending> sending = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Optional<String> rejection = Optional.empty();

    /** The direct transitions up to this one were left to another node. */
    private long skipped;

    private boolean hasAnnounced;

    private record Sending(Delivery delivery, Delivery.Step step, long sinceNanos) {}

    /**
     * The stored alerts or events, as a node with a quorum sees them.
     *
     * @param rank the number of online nodes with this receiver that come before this one
     */
    public record Stored(Backlog backlog, Position position, int rank) {}

    /** @param minimum the lowest severity that the receiver asks for */
    public ReceiverState(Severity minimum, long nowNanos) {
        this.minimum = minimum;
        this.pace = new SendPace(nowNanos);
    }

    /**
     * Returns the notice to send now. The caller reports the outcome.
     *
     * @param isFirst whether no online node that knows the direct alerts, and has this receiver, comes before this one
     */
    public Optional<Notice> next(
            AlertLog directLog, boolean isFirst, Optional<Stored> stored, long nowNanos, Instant now) {
        var ofNode = new AlertBacklog(directLog, DIRECT_EPOCH, minimum);
        followDirect(ofNode, isFirst);
        stored.ifPresent(each -> ofCluster.follow(each.position(), each.backlog()));
        boolean isDirectPending = hasAnnounced && direct.isPending(ofNode);
        if (!isDirectPending
                && stored.filter(each -> !ofCluster.isPending(each.backlog())).isPresent()) {
            failure = Optional.empty(); // another node has delivered it
        }
        long allowance = pace.allowance(nowNanos);
        if (sending.isPresent() || allowance <= 0) {
            return Optional.empty();
        }
        if (isDirectPending) {
            sending = direct.next(ofNode, 0, Long.MAX_VALUE, nowNanos, now)
                    .map(step -> new Sending(direct, step, nowNanos));
        } else {
            sending = stored.flatMap(each -> ofCluster.next(each.backlog(), each.rank(), allowance, nowNanos, now))
                    .map(step -> new Sending(ofCluster, step, nowNanos));
        }
        return sending.map(each -> each.step().notice());
    }

    /** A node that has been the first one at any time of an episode announces all of it, so that no alarm stays without its recovery. */
    private void followDirect(AlertBacklog backlog, boolean isFirst) {
        direct.follow(new Position(DIRECT_EPOCH, skipped), backlog);
        hasAnnounced |= isFirst && direct.isPending(backlog);
        if (backlog.log().open().isEmpty() && !(hasAnnounced && direct.isPending(backlog))) {
            hasAnnounced = false;
            skipped = backlog.log().last();
        }
    }

    /**
     * Records that the receiver has accepted the notice.
     *
     * @param rejected which recipients of a mail the server has rejected for good
     */
    public void delivered(Optional<String> rejected, long nowNanos) {
        boolean isForProgram = sending.filter(each -> each.step().notice() instanceof Notice.Events)
                .isPresent();
        sending.ifPresent(each -> each.delivery().delivered(each.step()));
        sending = Optional.empty();
        failure = Optional.empty();
        rejection = rejected;
        pace.delivered(!isForProgram, nowNanos);
    }

    public void failed(String cause, long nowNanos) {
        sending = Optional.empty();
        failure = Optional.of(cause);
        pace.failed(nowNanos);
    }

    /** Returns the position that the cluster has yet to store in place of this one. */
    public Optional<Position> unstored(Position stored) {
        return ofCluster.unstored(stored);
    }

    public boolean isSending() {
        return sending.isPresent();
    }

    /** Returns why the receiver, or one of its recipients, does not get its messages. */
    public Optional<String> failure(long nowNanos) {
        return sending.filter(each -> nowNanos - each.sinceNanos() > MAX_SEND_TIME.toNanos())
                .map(any -> "it has not completed its response for more than a minute")
                .or(() -> failure)
                .or(() -> rejection);
    }
}
