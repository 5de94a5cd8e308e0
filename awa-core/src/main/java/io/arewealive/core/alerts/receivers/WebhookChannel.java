package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.Receiver;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.senders.Webhook;
import io.arewealive.show.FailureText;
import io.arewealive.show.Words;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends each message as one JSON object. */
final class WebhookChannel implements Channel {
    /** A slow server has the message although the attempt fails, so this waits almost until the next node would send. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(12);

    private final Webhook webhook;

    WebhookChannel(Webhook webhook) {
        this.webhook = webhook;
    }

    @Override
    public Receiver.Result send(Message message) {
        try {
            webhook.post(json(message), RESPONSE_TIMEOUT);
            return new Receiver.Result(true, Optional.empty());
        } catch (UnknownHostException e) {
            return new Receiver.Result(false, Optional.of("unknown host " + FailureText.firstLine(e)));
        } catch (IOException e) {
            return new Receiver.Result(false, Optional.of(FailureText.firstLine(e)));
        }
    }

    static String json(Message message) {
        JsonProvider json = JsonProvider.provider();
        JsonObjectBuilder body = addIdentity(json.createObjectBuilder().add("text", text(message)), message)
                .add("cluster", message.cluster())
                .add("message", message.message())
                .add("remedy", message.remedy())
                .add("since", message.since().toString());
        message.summary()
                .ifPresent(summary -> body.add("open", list(json, summary.open(), message.cluster()))
                        .add("transitions", list(json, summary.transitions(), message.cluster())));
        return body.build().toString();
    }

    private static JsonObjectBuilder addIdentity(JsonObjectBuilder body, Message message) {
        body.add("state", message.state())
                .add("id", message.id())
                .add("code", message.code())
                .add("severity", Words.of(message.severity()))
                .add("subject", message.subject());
        message.reason().ifPresent(reason -> body.add("reason", Words.of(reason)));
        return body;
    }

    private static JsonArrayBuilder list(JsonProvider json, List<Alert> alerts, String cluster) {
        JsonArrayBuilder list = json.createArrayBuilder();
        alerts.forEach(each -> list.add(addIdentity(json.createObjectBuilder(), Message.of(each, cluster))));
        return list;
    }

    private static String text(Message message) {
        var text = new StringBuilder("AWA " + literal(message.cluster()) + ", " + line(message));
        if (message.isRaised() && message.summary().isEmpty()) {
            text.append(" Remedy: ").append(literal(message.remedy()));
        }
        message.listed().forEach(each -> text.append('\n').append(line(each)));
        return text.toString();
    }

    private static String line(Message message) {
        return message.headline() + ": " + literal(message.finding());
    }

    /**
     * Returns text as inline code, in which chat programs find no markup, link or mention. Slack and Mattermost evaluate {@code <!channel>} even
     * there, and do not agree on how to escape it, so angle brackets are replaced by similar signs.
     */
    private static String literal(String text) {
        return "`" + Message.oneLine(text).replace('`', '\'').replace('<', '‹').replace('>', '›') + "`";
    }
}
