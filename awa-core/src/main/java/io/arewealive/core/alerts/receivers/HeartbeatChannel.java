package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;

/** Sends a GET request, whatever the message. */
record HeartbeatChannel(HttpSender http) implements Channel {

    @Override
    public SendResult send(Message message) {
        return http.get();
    }

    @Override
    public SendResult connect() {
        return http.connect();
    }
}
