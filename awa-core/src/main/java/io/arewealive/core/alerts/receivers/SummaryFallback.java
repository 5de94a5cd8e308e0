package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import java.util.function.Function;

/**
 * Resends a rejected summary without the texts of its alerts. A receiver that has rejected the text of one alert would
 * also reject every summary that quotes this text.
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
