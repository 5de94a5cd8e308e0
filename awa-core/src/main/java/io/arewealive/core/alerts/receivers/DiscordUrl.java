package io.arewealive.core.alerts.receivers;

import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.core.settings.keys.ReceiverKeys;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * Adds {@code wait=true} to the URL of a Discord webhook. Without this parameter, Discord reports success even if it
 * does not save the message.
 */
final class DiscordUrl {

    private DiscordUrl() {}

    /**
     * Returns the settings with the parameter. The settings are unchanged for other receivers, and if the URL already
     * sets {@code wait}.
     */
    static ReceiverSettings withConfirmation(ReceiverSettings receiver) {
        boolean isHeartbeat = "heartbeat".equalsIgnoreCase(receiver.find("kind").orElse(""));
        if (isHeartbeat || receiver.format() != ReceiverKeys.Format.DISCORD) {
            return receiver;
        }
        String url = receiver.require("url").replaceFirst("#.*", "");
        String query = URI.create(url).getRawQuery();
        if (query != null && ("&" + query).contains("&wait=")) {
            return receiver;
        }
        Map<String, String> settings = new HashMap<>(receiver.settings());
        settings.put("url", url + (query == null ? "?" : "&") + "wait=true");
        return new ReceiverSettings(receiver.name(), settings);
    }
}
