package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.util.Optional;

/**
 * The outcome of sending a notice.
 *
 * @param retryAfter the minimum pause before the next attempt
 */
public record SendResult(Status status, Optional<String> failure, Duration retryAfter) {

    public static final SendResult DELIVERED = new SendResult(Status.DELIVERED, Optional.empty(), Duration.ZERO);

    /** The delivery status of a notice. */
    public enum Status {
        DELIVERED,
        /** The receiver did not get the notice, but may accept it later. */
        FAILED,
        /** The notice was sent but not confirmed, so the receiver may or may not have it. */
        UNCONFIRMED,
        /** The receiver has rejected the notice, and will never accept it. */
        REJECTED
    }

    public SendResult(Status status, String failure) {
        this(status, Optional.of(failure), Duration.ZERO);
    }

    public static SendResult failed(String failure) {
        return new SendResult(Status.FAILED, failure);
    }

    public SendResult withRetryAfter(Duration pause) {
        return new SendResult(status, failure, pause);
    }

    public boolean isDelivered() {
        return status == Status.DELIVERED;
    }
}
