package io.arewealive.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventType;
import io.arewealive.health.HealthState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.RandomInput;
import jakarta.json.Json;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whatever users type stays text: it changes the structure of no response. */
class UserTextTest {

    private static final Pattern SAMPLE =
            Pattern.compile("# .*|\\w+\\{(\\w+=\"([^\"\\\\\n]|\\\\[\\\\\"n])*+\",?)++} [-0-9.E]+", Pattern.UNIX_LINES);

    private static final List<String> PARTS = List.of(
            "<",
            ">",
            "\"",
            "'",
            "&",
            "\\",
            "\n",
            "\r\n",
            "\0",
            "}",
            "</title>",
            "<script>",
            "<!--",
            "ü",
            Character.toString(0x202E),
            "\u2028",
            "a",
            "9999-99-99T99:99:99Z");

    @Test
    void staysText() {
        RandomInput.check(100, input -> {
            String text = String.join("", input.list(1, 6, () -> input.oneOf(PARTS)));
            StatusHandler handler = handlerWith(text);
            Response page = handler.handle(new Request("GET", "/"));
            Response plain = handlerWith("x").handle(new Request("GET", "/"));

            assertEquals(structure(plain.body()), structure(page.body()));
            assertEquals(-1, page.body().indexOf(0x202E));
            page.headers().values().forEach(value -> assertTrue(value.matches("[ -~]*"), value));
            for (String line :
                    handler.handle(new Request("GET", "/metrics")).body().split("\n", 0)) {
                assertTrue(SAMPLE.matcher(line).matches(), line);
            }
            try (var json = Json.createReader(new StringReader(
                    handler.handle(new Request("GET", "/status.json")).body()))) {
                assertEquals(
                        text,
                        json.readObject()
                                .getJsonArray("services")
                                .getJsonObject(0)
                                .getString("name"));
            }
        });
    }

    private static String structure(String html) {
        return html.replaceAll("[^<>\"]", "");
    }

    private static StatusHandler handlerWith(String text) {
        var cluster = new ExampleCluster(3).setState("db-2", NodeState.OFFLINE, text);
        ExampleClusters.withQueueDown(cluster, text).setHealth("db-3", HealthState.DOWN, text, text);
        cluster.change("db-2", Map.of("name", text, "software", text));
        cluster.add(new Problem(ProblemCode.UNKNOWN, Severity.CRITICAL, text + "!", text, text));
        cluster.record(EventType.SERVICE, Severity.WARNING, text, Map.of());
        cluster.set(
                Section.SERVICES,
                List.of(ServiceStatus.COLUMNS.with(
                        Examples.shop(StateCode.SILENT, text), Map.of("name", text, "host", text))));
        return StatusHandler.withFailureMessages(cluster.awa());
    }
}
