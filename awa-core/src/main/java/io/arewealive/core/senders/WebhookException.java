package io.arewealive.core.senders;

import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.time.Duration;

/** Thrown if a request has reached a webhook, but the webhook has not accepted it. */
public final class WebhookException extends IOException {

    /** The status if no response has arrived. */
    public static final int NO_RESPONSE = 0;

    private static final long serialVersionUID = 1L;

    private final int status;
    private final Duration retryAfter;

    WebhookException(String message, int status, Duration retryAfter) {
        super(message);
        this.status = status;
        this.retryAfter = retryAfter;
    }

    WebhookException(IOException cause) {
        super(FailureText.firstLine(cause), cause);
        this.status = NO_RESPONSE;
        this.retryAfter = Duration.ZERO;
    }

    public int status() {
        return status;
    }

    /** Returns the delay that the server has requested before a retry; zero if none. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
