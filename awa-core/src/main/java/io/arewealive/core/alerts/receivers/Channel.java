package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.Receiver;

/** The way to one kind of receiver. */
interface Channel {

    /** Sends a message, and waits a limited time for each response. */
    Receiver.Result send(Message message);
}
