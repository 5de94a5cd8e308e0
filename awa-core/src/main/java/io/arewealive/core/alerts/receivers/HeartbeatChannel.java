package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;

/** A channel that sends a plain GET request as a heartbeat, and ignores the content of the message. */
record HeartbeatChannel(HttpSender http) implements ReceiverChannel {

    @Override
    public SendResult send(AlertMessage message) {
        return http.get();
    }

    @Override
    public SendResult connect() {
        return http.connect();
    }
}
