package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.internal.show.Words;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.util.List;

/** Builds the JSON request bodies for generic webhooks and for chat services. */
final class WebhookBodies {

    /**
     * The maximum length of a chat message. Slack, Google Chat and all versions of Mattermost show at least 4,000
     * characters.
     */
    private static final int CHAT_LIMIT = 4_000;

    private static final int DISCORD_LIMIT = 2_000;
    private static final int DISCORD_SUPPRESS_EMBEDS = 1 << 2;
    /**
     * The maximum length of one line in a Teams card, chosen to stay within Teams' 28 KB limit. A card has up to twelve
     * lines, and a character takes up to three bytes.
     */
    private static final int TEAMS_LINE_LIMIT = 600;

    private WebhookBodies() {}

    static String awa(AlertMessage message) {
        JsonProvider json = JsonProvider.provider();
        JsonObjectBuilder body = addIdentity(
                        json.createObjectBuilder().add("text", ChatText.of(message, Integer.MAX_VALUE)), message)
                .add("cluster", message.cluster())
                .add("message", message.message())
                .add("remedy", message.remedy())
                .add("since", message.since().toString());
        message.ended().ifPresent(time -> body.add("ended", time.toString()));
        message.summary()
                .ifPresent(summary -> body.add("open", list(json, summary.open(), message.cluster()))
                        .add("transitions", list(json, summary.transitions(), message.cluster())));
        return body.build().toString();
    }

    private static JsonObjectBuilder addIdentity(JsonObjectBuilder body, AlertMessage message) {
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
        alerts.forEach(each -> list.add(addIdentity(json.createObjectBuilder(), AlertMessage.of(each, cluster))));
        return list;
    }

    static String slack(AlertMessage message) {
        String text = ChatText.of(message, CHAT_LIMIT).replace("&", "&amp;");
        return JsonProvider.provider()
                .createObjectBuilder()
                .add("text", text)
                .add("unfurl_links", false)
                .add("unfurl_media", false)
                .build()
                .toString();
    }

    /**
     * Returns a body with only a "text" field. It is used for Mattermost, and for Google Chat, which rejects unknown
     * fields.
     */
    static String textOnly(AlertMessage message) {
        return JsonProvider.provider()
                .createObjectBuilder()
                .add("text", ChatText.of(message, CHAT_LIMIT))
                .build()
                .toString();
    }

    static String discord(AlertMessage message) {
        JsonProvider json = JsonProvider.provider();
        return json.createObjectBuilder()
                .add("content", ChatText.of(message, DISCORD_LIMIT))
                .add("flags", DISCORD_SUPPRESS_EMBEDS)
                .add("allowed_mentions", json.createObjectBuilder().add("parse", json.createArrayBuilder()))
                .build()
                .toString();
    }

    /** Returns an Adaptive Card, as a Teams workflow expects. */
    static String teams(AlertMessage message) {
        JsonProvider json = JsonProvider.provider();
        JsonArrayBuilder body = json.createArrayBuilder()
                .add(teamsLine(json, "AWA " + message.cluster() + ", " + message.headline(), "bolder"))
                .add(teamsLine(json, message.finding(), "default"));
        if (message.hasRemedy()) {
            body.add(teamsLine(json, "Remedy: " + message.remedy(), "default"));
        }
        message.listed().forEach(each -> body.add(teamsLine(json, each.headline() + ": " + each.finding(), "default")));
        JsonObjectBuilder card = json.createObjectBuilder()
                .add("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
                .add("type", "AdaptiveCard")
                .add("version", "1.2")
                .add("body", body);
        JsonObjectBuilder attachment = json.createObjectBuilder()
                .add("contentType", "application/vnd.microsoft.card.adaptive")
                .addNull("contentUrl")
                .add("content", card);
        return json.createObjectBuilder()
                .add("type", "message")
                .add("attachments", json.createArrayBuilder().add(attachment))
                .build()
                .toString();
    }

    /**
     * Returns one line of a Teams card. The line is a TextRun, because unlike a TextBlock, a TextRun does not render
     * Markdown. The text is still sanitized, because a TextRun evaluates date functions and a workflow evaluates
     * mentions.
     */
    private static JsonObjectBuilder teamsLine(JsonProvider json, String text, String weight) {
        String plain = ChatText.shortened(ChatText.withoutTags(text).replace("{{", "{ { "), TEAMS_LINE_LIMIT);
        JsonObjectBuilder run = json.createObjectBuilder()
                .add("type", "TextRun")
                .add("text", plain)
                .add("weight", weight);
        return json.createObjectBuilder()
                .add("type", "RichTextBlock")
                .add("inlines", json.createArrayBuilder().add(run));
    }
}
