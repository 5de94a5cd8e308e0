package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import java.util.function.Function;

/**
 * Resends a rejected summary without the texts of its alerts. The receiver may have rejected one of those texts before,
 * and would then also reject a summary that quotes it.
 */
final class SummaryFallback {

    private SummaryFallback() {}

    static SendResult send(AlertMessage message, Function<AlertMessage, SendResult> sender) {
        SendResult result = sender.apply(message);
        if (result.status() == SendResult.Status.REJECTED && message.summary().isPresent()) {
            return sender.apply(message.withoutTexts());
        }
        return result;
    }
}
