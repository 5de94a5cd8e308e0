package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.settings.ReceiverSettings;
import java.util.function.Function;

/** Sends each message as one JSON object. */
record WebhookChannel(HttpSender http, Function<AlertMessage, String> body) implements ReceiverChannel {

    /** Returns the channel for the format of a receiver. */
    static ReceiverChannel of(ReceiverSettings settings, HttpSender http) {
        return switch (settings.format()) {
            case AWA -> new WebhookChannel(http, WebhookBodies::awa);
            case SLACK -> new WebhookChannel(http, WebhookBodies::slack);
            case MATTERMOST, GOOGLE_CHAT -> new WebhookChannel(http, WebhookBodies::textOnly);
            case TEAMS -> new WebhookChannel(http, WebhookBodies::teams);
            case DISCORD -> new WebhookChannel(http, WebhookBodies::discord);
            case PAGERDUTY -> new PagerDutyChannel(http, settings.require("routing-key"));
        };
    }

    @Override
    public SendResult send(AlertMessage message) {
        return SummaryFallback.send(message, each -> http.post(body.apply(each)));
    }

    @Override
    public SendResult connect() {
        return http.connect();
    }
}
