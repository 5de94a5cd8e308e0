package io.arewealive.core.alerts.receivers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.List;
import java.util.Set;

/** The rules that chat and paging services publish for their webhooks. A check fails where the service would reject, cut or interpret a message. */
final class ServiceRules {

    private ServiceRules() {}

    static JsonObject parse(String body) {
        try (var reader = Json.createReader(new StringReader(body))) {
            return reader.readObject();
        }
    }

    static void check(String format, String request) {
        JsonObject body = parse(request);
        int bytes = request.getBytes(UTF_8).length;
        switch (format) {
            case "slack" -> {
                assertFalse(body.getString("text").replace("&amp;", "").contains("&"), "& must be escaped");
                checkMarkdown(body.getString("text").replace("&amp;", "&"), 4_000);
            }
            case "mattermost" -> checkMarkdown(body.getString("text"), 16_383);
            case "google-chat" -> {
                assertTrue(Set.of("text", "cardsV2", "thread").containsAll(body.keySet()) && bytes <= 32_000);
                checkMarkdown(body.getString("text"), 4_096);
            }
            case "discord" -> {
                assertEquals(List.of(), body.getJsonObject("allowed_mentions").getJsonArray("parse"));
                checkMarkdown(body.getString("content"), 2_000);
            }
            case "teams" -> checkTeams(body, bytes);
            default -> checkPagerDuty(body, bytes);
        }
    }

    private static void checkMarkdown(String text, int limit) {
        assertTrue(!text.isBlank() && text.length() <= limit, "length " + text.length());
        assertFalse(text.contains("<"), "tags are evaluated even in code");
        assertTrue(text.replaceAll("`[^`\n]*`", "").matches("[A-Za-z0-9,: \n]*"), "markup outside of code");
    }

    private static void checkTeams(JsonObject body, int bytes) {
        assertTrue(bytes <= 28_000, bytes + " bytes");
        assertEquals("message", body.getString("type"));
        JsonObject attachment = body.getJsonArray("attachments").getJsonObject(0);
        assertEquals("application/vnd.microsoft.card.adaptive", attachment.getString("contentType"));
        JsonObject card = attachment.getJsonObject("content");
        assertEquals("AdaptiveCard", card.getString("type"));
        assertTrue(card.getString("version").matches("1\\.[2-5]"));
        for (JsonObject block : card.getJsonArray("body").getValuesAs(JsonObject.class)) {
            assertEquals("RichTextBlock", block.getString("type"), "a TextBlock has Markdown");
            String text = block.getJsonArray("inlines").getJsonObject(0).getString("text");
            assertFalse(text.contains("{{") || text.contains("<at>"), text);
        }
    }

    private static void checkPagerDuty(JsonObject body, int bytes) {
        assertEquals(32, body.getString("routing_key").length());
        assertTrue(body.getString("dedup_key").length() <= 255 && bytes <= 512_000);
        if (!body.getString("event_action").equals("resolve")) {
            assertEquals("trigger", body.getString("event_action"));
            JsonObject payload = body.getJsonObject("payload");
            assertTrue(payload.getString("summary").length() <= 1_024
                    && !payload.getString("source").isEmpty());
            assertTrue(Set.of("critical", "error", "warning", "info").contains(payload.getString("severity")));
        }
    }
}
