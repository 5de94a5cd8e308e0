package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;

/**
 * A transport to one alert destination, such as a webhook or a mail recipient. Every wait for a response has a timeout.
 */
interface ReceiverChannel {

    SendResult send(AlertMessage message);

    /**
     * Tests the connection without sending a message. Returns {@link SendResult#DELIVERED} if the connection succeeds.
     */
    SendResult connect();
}
