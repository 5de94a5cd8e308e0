package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.ProblemCode;
import java.time.Duration;

/**
 * Delays a "no quorum" alert that is probably a false alarm. Thread-safe.
 *
 * <p>The delay applies if the receiver was unreachable at first, and has just become reachable again. This suggests
 * that only this node had a network outage, and that the outage is over. In that case, the cluster never lost its
 * quorum, and this node is about to rejoin. The alert is dropped if this node rejoins during the delay.
 */
final class ReconnectDelay implements ReceiverChannel {

    private static final Duration GRACE = Duration.ofSeconds(20);

    private final ReceiverChannel channel;
    /** The id of the alert for which the latest connection attempt failed; empty if that attempt succeeded. */
    private volatile String unreachableFor = "";

    ReconnectDelay(ReceiverChannel channel) {
        this.channel = channel;
    }

    @Override
    public SendResult send(AlertMessage message) {
        if (!message.isRaised() || !message.code().equals(ProblemCode.NO_QUORUM.word())) {

            return channel.send(message);
        }
        SendResult connected = channel.connect();
        boolean hasReturned = unreachableFor.equals(message.id()) && connected.isDelivered();
        unreachableFor = connected.isDelivered() ? "" : message.id();
        if (hasReturned) {
            return SendResult.failed(
                            "it is reachable again, but this node delays the alert in case it rejoins the cluster")
                    .withRetryAfter(GRACE);
        }
        return connected.isDelivered() ? channel.send(message) : connected;
    }

    @Override
    public SendResult connect() {
        return channel.connect();
    }
}
