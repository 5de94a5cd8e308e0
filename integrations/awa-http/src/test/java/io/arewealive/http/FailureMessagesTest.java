package io.arewealive.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureMessagesTest {

    private static final String PRIVATE = "customer 4711";
    private static final String FAILURE = "the run failed on db-1: java.sql.SQLException";

    private final ExampleCluster cluster = new ExampleCluster(3);

    @BeforeEach
    void addFailures() {
        String message = FAILURE + ": " + PRIVATE;
        cluster.add(new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "job report", message, "see the log"));
        cluster.record(EventType.DEGRADED, Severity.WARNING, "job report: " + message, Map.of("alert", "1"));
        cluster.record(EventType.SERVICE, Severity.WARNING, "shop does not respond: " + PRIVATE, Map.of());
        ExampleClusters.withQueueDown(cluster, PRIVATE);
        cluster.change("db-2", Map.of("tags", Map.of("owner", PRIVATE)));
        cluster.set(Section.SERVICES, List.of(Examples.shop(StateCode.SILENT, PRIVATE)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/status.json"})
    void showsOnlyTheExceptionClassByDefault(String path) {
        String body = body(StatusHandler.of(cluster.awa()), path);

        assertTrue(body.contains(FAILURE), body);
        assertFalse(body.contains(PRIVATE), body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/status.json"})
    void showsTheMessagesOnRequest(String path) {
        String body = body(StatusHandler.withFailureMessages(cluster.awa()), path);

        assertTrue(body.contains(FAILURE + ": " + PRIVATE), body);
    }

    private static String body(StatusHandler handler, String path) {
        return handler.handle(new Request("GET", path)).body();
    }
}
