package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;

/** The way to one destination. Each call waits a limited time for each response. */
interface Channel {

    SendResult send(Message message);

    /** Connects without sending a message. The result is {@link SendResult#DELIVERED} if that works. */
    SendResult connect();
}
