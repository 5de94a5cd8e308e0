package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends alerts to the PagerDuty Events API v2. PagerDuty has no summary message, so each alert in a summary is sent as
 * a separate trigger or resolve event. Thread-safe.
 */
final class PagerDutyChannel implements ReceiverChannel {

    private static final int MAX_SUMMARY = 1_024;
    private static final int MAX_REMEMBERED = 1_000;

    private final HttpSender http;
    private final String routingKey;

    /**
     * The latest message that PagerDuty has accepted for each alert, by alert id. It lets a partly sent summary resume
     * after a failure without paging again.
     */
    private final Map<String, AlertMessage> accepted = new LinkedHashMap<>();

    PagerDutyChannel(HttpSender http, String routingKey) {
        this.http = http;
        this.routingKey = routingKey;
    }

    @Override
    public SendResult send(AlertMessage message) {
        if (message.code().equals(AlertMessage.TEST)) { // trigger first, because a resolve alone would show nothing
            SendResult triggered = http.post(trigger(message));
            return triggered.isDelivered() ? http.post(resolve(message)) : triggered;
        }
        return sendAlerts(message);
    }

    private synchronized SendResult sendAlerts(AlertMessage message) {
        SendResult outcome = SendResult.DELIVERED;
        for (AlertMessage event : message.summary()
                .map(summary -> eventsOf(summary, message.cluster()))
                .orElse(List.of(message))) {
            SendResult result = http.post(event.isRaised() ? trigger(event) : resolve(event));
            if (result.isDelivered()) {
                remember(event);
            } else if (result.status() == SendResult.Status.REJECTED) {
                outcome = result;
            } else {
                return result;
            }
        }
        return outcome;
    }

    private List<AlertMessage> eventsOf(Notice.Summary summary, String cluster) {
        List<AlertMessage> events = new ArrayList<>();
        summary.transitions().stream()
                .filter(alert -> !isAccepted(alert))
                .forEach(alert -> events.add(AlertMessage.of(alert, cluster)));
        if (summary.isComplete()) {
            return events;
        }
        Map<String, AlertMessage> forgotten = new LinkedHashMap<>(accepted);
        summary.transitions().forEach(alert -> forgotten.remove(alert.id()));
        for (Alert alert : summary.open()) {
            AlertMessage last = forgotten.remove(alert.id());
            if ((last == null || !last.isRaised()) && !summary.transitions().contains(alert)) {
                events.add(AlertMessage.of(alert, cluster));
            }
        }
        forgotten.values().stream().filter(AlertMessage::isRaised).forEach(each -> events.add(each.asCleared()));
        return events;
    }

    private boolean isAccepted(Alert alert) {
        AlertMessage last = accepted.get(alert.id());
        return last != null && (alert.isOpen() || !last.isRaised());
    }

    private void remember(AlertMessage event) {
        accepted.put(event.id(), event);
        if (accepted.size() > MAX_REMEMBERED) {
            accepted.remove(accepted.keySet().iterator().next());
        }
    }

    private String trigger(AlertMessage message) {
        JsonProvider json = JsonProvider.provider();
        JsonObjectBuilder payload = json.createObjectBuilder()
                .add(
                        "summary",
                        ChatText.shortened(
                                AlertMessage.oneLine("AWA " + message.cluster() + ": " + message.finding()),
                                MAX_SUMMARY))
                .add("source", message.cluster())
                .add("severity", message.severity().word())
                .add("timestamp", message.since().truncatedTo(ChronoUnit.MILLIS).toString())
                .add("component", message.subject())
                .add("class", message.code())
                .add("custom_details", json.createObjectBuilder().add("remedy", message.remedy()));
        return event("trigger", message).add("payload", payload).build().toString();
    }

    private String resolve(AlertMessage message) {
        return event("resolve", message).build().toString();
    }

    private JsonObjectBuilder event(String action, AlertMessage message) {
        return JsonProvider.provider()
                .createObjectBuilder()
                .add("routing_key", routingKey)
                .add("event_action", action)
                .add("dedup_key", "awa/" + message.cluster() + "/" + message.id());
    }

    @Override
    public SendResult connect() {
        return http.connect();
    }
}
