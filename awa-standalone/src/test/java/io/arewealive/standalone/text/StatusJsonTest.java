package io.arewealive.standalone.text;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.health.HealthState;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A17")
class StatusJsonTest {

    private static final JsonObject JSON = StatusJson.of(cluster(
            List.of(node("db-1", NodeState.ONLINE, ""), Statuses.unknownNode("db-9")),
            new Problem(ProblemCode.UNKNOWN, Severity.WARNING, "db-9", "was never heard", "start it")));

    @Test
    void containsAllFieldsInOrder() {
        assertEquals(
                List.of(
                        "schema",
                        "cluster",
                        "takenAt",
                        "viewer",
                        "version",
                        "synced",
                        "quorum",
                        "leader",
                        "term",
                        "epoch",
                        "master",
                        "leaderships",
                        "schedules",
                        "drivers",
                        "packages",
                        "services",
                        "instances",
                        "actions",
                        "checks",
                        "jobs",
                        "runs",
                        "zones",
                        "healthChecks",
                        "voters",
                        "security",
                        "nodes",
                        "summary",
                        "problems"),
                List.copyOf(JSON.keySet()));
        assertEquals(
                List.of(
                        "id",
                        "name",
                        "host",
                        "port",
                        "status",
                        "role",
                        "lifetime",
                        "version",
                        "lag",
                        "latencyMillis",
                        "clockOffsetMillis",
                        "lastSeen",
                        "since",
                        "uptimeSeconds",
                        "software",
                        "protocol",
                        "maintenance",
                        "java",
                        "reportedBy",
                        "reportedAt",
                        "kind",
                        "health",
                        "failingChecks",
                        "release",
                        "tags",
                        "fitness",
                        "ready",
                        "execMode",
                        "reason"),
                List.copyOf(JSON.getJsonArray("nodes").getJsonObject(0).keySet()));
    }

    @Test
    void writesValuesWithTheirTypes() {
        JsonObject node = JSON.getJsonArray("nodes").getJsonObject(0);

        assertEquals(1, JSON.getInt("schema"));
        assertEquals("2026-11-20T12:00:00Z", JSON.getString("takenAt"));
        assertEquals("db-1", JSON.getString("leader"));
        assertEquals("online", node.getString("status"));
        assertEquals("leader", node.getString("role"));
        assertEquals("permanent", node.getString("lifetime"));
        assertEquals("0.400", node.getJsonNumber("latencyMillis").toString());
        assertEquals(5_025, node.getInt("uptimeSeconds"));
    }

    @Test
    void writesHealthReleaseAndTags() {
        var sick = Statuses.withHealth(node("db-1", NodeState.ONLINE, ""), HealthState.DOWN, "1.4.2", "queue");

        String json = JsonText.line(StatusJson.of(cluster(List.of(sick))));

        assertTrue(
                json.contains("\"health\":\"down\",\"failingChecks\":[\"queue\"],\"release\":\"1.4.2\","
                        + "\"tags\":{\"http\":\"https://shop.test:8443\"},\"fitness\":\"avoided\",\"ready\":false"),
                json);
    }

    @Test
    void writesUnknownValuesAsNull() {
        JsonObject unknown = JSON.getJsonArray("nodes").getJsonObject(1);

        for (String member : List.of("version", "lag", "latencyMillis", "lastSeen", "uptimeSeconds", "software")) {
            assertEquals(JsonValue.NULL, unknown.get(member), member);
        }
        assertEquals("unknown", unknown.getString("status"));
    }

    @Test
    void countsStatesAndIncludesRemedies() {
        assertEquals(
                "{\"total\":2,\"online\":1,\"suspect\":0,\"offline\":0,\"left\":0,\"unknown\":1}",
                JsonText.line(JSON.getJsonObject("summary")));
        assertEquals(
                "{\"severity\":\"warning\",\"subject\":\"db-9\",\"message\":\"was never heard\",\"remedy\":\"start it\",\"code\":\"unknown\"}",
                JsonText.line(JSON.getJsonArray("problems").getJsonObject(0)));
    }

    @Test
    @Tag("C1")
    @Tag("C8")
    void includesTokensOfMasterAndLeaderships() {
        JsonObject withLeadership = StatusJson.of(cluster(List.of())
                .with(Section.LEADERSHIPS, List.of(Statuses.leadership("master"), Statuses.leadership("report"))));

        assertEquals(
                "{\"node\":\"db-1\",\"token\":17,\"since\":\"2026-11-20T12:00:00Z\"}",
                JsonText.line(withLeadership.getJsonObject("master")));
        assertEquals(
                "{\"name\":\"report\",\"leader\":\"db-1\",\"token\":17,\"since\":\"2026-11-20T12:00:00Z\","
                        + "\"candidates\":[\"db-1\",\"db-2\"],\"why\":[\"db-2 held it: its process ended\","
                        + "\"priority 0, 1 candidate is online\"],\"problem\":null,\"next\":null}",
                JsonText.line(withLeadership.getJsonArray("leaderships").getJsonObject(1)));
    }

    @Test
    void writesUnknownMasterAsNull() {
        JsonObject withoutLeader = StatusJson.of(cluster(List.of())
                .with(Section.LEADERSHIPS, List.of(Statuses.vacantLeadership("master", "an election"))));

        assertEquals(JsonValue.NULL, JSON.get("master"));
        assertEquals(JsonValue.NULL, withoutLeader.get("master"));
        assertEquals(
                JsonValue.NULL,
                withoutLeader.getJsonArray("leaderships").getJsonObject(0).get("leader"));
    }

    @Test
    void printsValidJson() {
        assertEquals(
                JSON, Json.createReader(new StringReader(JsonText.pretty(JSON))).readObject());
        assertEquals(1, JsonText.line(JSON).lines().count());
    }
}
