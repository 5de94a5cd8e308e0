package io.arewealive.core.alerts.receivers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.testkit.Statuses;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the URL that a web server on loopback receives. */
class DiscordUrlIT {

    @ParameterizedTest
    @CsvSource({
        "discord, /hook, /hook?wait=true",
        "discord, /hook#ops, /hook?wait=true",
        "discord, /hook?thread_id=7, /hook?thread_id=7&wait=true",
        "discord, /hook?wait=false, /hook?wait=false",
        "slack, /hook, /hook"
    })
    void onlyDiscordIsAskedToConfirmTheMessage(String format, String configured, String requested) throws IOException {
        try (var server = new HttpReceiver()) {
            String url = "http://" + server.address() + configured;
            ReceiverChannel channel = HttpReceiver.channel(Map.of("url", url, "format", format));

            assertEquals(SendResult.DELIVERED, channel.send(AlertMessage.test("shop", "ops", "n1", Statuses.NOON)));
            assertEquals(requested, server.requests.get(0).target());
        }
    }
}
