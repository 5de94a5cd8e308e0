package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.senders.Webhook;
import io.arewealive.core.senders.WebhookAccess;
import io.arewealive.core.senders.WebhookException;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Sends the HTTP requests of a receiver, and classifies their failures. */
final class HttpSender {

    /**
     * The default request timeout. The timeout is long because a slow server may have received the message even though
     * the request times out. However, the timeout is slightly shorter than the time that another node waits before it
     * takes over and sends the message itself.
     */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(12);

    private final Webhook webhook;
    private final Duration timeout;

    private interface Call {
        void run() throws IOException;
    }

    HttpSender(ReceiverSettings settings, InstantSource clock, UnaryOperator<String> masking) {
        // Discard warnings about ignored settings, because the settings validation has already reported them.
        var access = new WebhookAccess(DiscordUrl.withConfirmation(settings), clock, (setting, why) -> {});
        this.webhook = new Webhook(access, masking);
        this.timeout = settings.find("timeout").map(Units::duration).orElse(DEFAULT_TIMEOUT);
    }

    SendResult post(String json) {
        return attempt(() -> webhook.post(json, timeout));
    }

    SendResult get() {
        return attempt(() -> webhook.get(timeout));
    }

    SendResult connect() {
        return attempt(() -> webhook.connect(timeout));
    }

    private static SendResult attempt(Call call) {
        try {
            call.run();
            return SendResult.DELIVERED;
        } catch (WebhookException e) {
            SendResult.Status status = switch (e.status()) {
                case 400, 413, 422 -> SendResult.Status.REJECTED;
                case WebhookException.NO_RESPONSE, 504 -> SendResult.Status.UNCONFIRMED;
                default -> SendResult.Status.FAILED;
            };
            return new SendResult(status, Optional.ofNullable(e.getMessage()), e.retryAfter());
        } catch (UnknownHostException e) {
            return SendResult.failed("unknown host " + FailureText.firstLine(e));
        } catch (IOException e) {
            return SendResult.failed(FailureText.firstLine(e));
        }
    }
}
