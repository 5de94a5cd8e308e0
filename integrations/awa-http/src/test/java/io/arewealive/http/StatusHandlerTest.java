package io.arewealive.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.LocalState;
import io.arewealive.status.LocalState.Phase;
import io.arewealive.status.NodeState;
import io.arewealive.status.Section;
import io.arewealive.testkit.Examples;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusHandlerTest {

    private final ExampleCluster cluster = new ExampleCluster(3);
    private final StatusHandler handler = StatusHandler.withFailureMessages(cluster.awa());

    @ParameterizedTest
    @CsvSource({
        // phase, age of the status in ms, quorum, /health, /ready, /ready?majority
        "JOINING,  0,    false, 200, 503, 503",
        "JOINING,  0,    true,  200, 503, 503",
        "RUNNING,  0,    true,  200, 200, 200",
        "RUNNING,  4999, false, 200, 200, 503",
        "RUNNING,  5000, true,  503, 503, 503",
        "STOPPING, 0,    true,  200, 503, 503",
        "FAILED,   0,    false, 503, 503, 503"
    })
    void reportsLivenessAndReadiness(Phase phase, long age, boolean quorum, int health, int ready, int withQuorum) {
        cluster.set(new LocalState(phase, Duration.ofMillis(age), Optional.empty(), Optional.empty()));
        cluster.setQuorum(quorum);
        cluster.setState("db-2", NodeState.OFFLINE, "unreachable");

        assertEquals(
                List.of(health, ready, withQuorum), List.of(status("/health"), status("/ready"), ready("majority")));
    }

    @ParameterizedTest
    @CsvSource({"db-1, false, 503", "db-2, false, 200", "db-1, true, 200"})
    void isNotReadyOnlyInItsOwnMaintenance(String node, boolean wholeCluster, int expected) {
        cluster.change(
                node,
                Map.of(
                        "maintenance.wholeCluster",
                        wholeCluster,
                        "maintenance.since",
                        cluster.now(),
                        "maintenance.until",
                        cluster.now().plusSeconds(9)));

        assertEquals(expected, status("/ready"));
        assertEquals(200, status("/health"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"majorty", "quorum", "majority=false", "majority&x"})
    void refusesUnknownConditionOfReadiness(String query) {
        assertEquals(400, ready(query));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "OPTIONS"})
    void isLeaderByItsOwnLeaseAndNotByStatus(String method) {
        cluster.set(Section.LEADERSHIPS, List.of(Examples.master("db-1")));
        cluster.hold("import");

        assertEquals(
                200, handler.handle(new Request(method, "/leadership/import")).status());
        assertEquals(503, handler.handle(new Request(method, "/master")).status());
        cluster.hold("master");
        assertEquals(
                503, handler.handle(new Request(method, "/leadership/import")).status());
        assertEquals(200, handler.handle(new Request(method, "/master")).status());
    }

    @ParameterizedTest
    @EnumSource
    void hasPackageOnlyWhileItRunsHereWithLease(PackageState state) {
        PackageStatus elsewhere = Examples.database(state, "");
        cluster.hold("package.db");
        cluster.set(Section.PACKAGES, List.of(elsewhere));
        assertEquals(503, status("/package/db"));
        assertEquals(
                handler.handle(new Request("GET", "/package/db")),
                handler.handle(new Request("GET", "/package/other")),
                "reveals no names");

        cluster.set(Section.PACKAGES, List.of(PackageStatus.COLUMNS.with(elsewhere, Map.of("node", "db-1"))));
        assertEquals(
                state == PackageState.RUNNING || state == PackageState.DEGRADED ? 200 : 503, status("/package/db"));
        assertEquals(503, status("/package/other"));

        cluster.hold();
        assertEquals(503, status("/package/db"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "PATCH", "TRACE", "get"})
    void refusesOtherMethods(String method) {
        for (String path : List.of("/", "/ready", "/metrics")) {
            assertEquals(405, handler.handle(new Request(method, path)).status());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/ready/", "/../metrics", "/page.js", "/leadership"})
    void knowsNoOtherPaths(String path) {
        assertEquals(404, status(path));
    }

    @Test
    void sendsPageAgainOnlyWhenClusterHasChanged() {
        cluster.advance(Duration.ofMinutes(1));
        String tag = handler.handle(new Request("GET", "/")).headers().get("ETag");
        var update = new Request("GET", "/", "", Map.of("if-none-match", "W/" + tag));

        cluster.advance(Duration.ofSeconds(20));
        Response unchanged = handler.handle(update);
        assertEquals(304, unchanged.status());
        assertEquals("", unchanged.body());
        assertEquals(cluster.now().toString(), unchanged.headers().get("Awa-Status-Time"));

        cluster.setState("db-2", NodeState.OFFLINE, "unreachable");
        assertEquals(200, handler.handle(update).status());
        assertNotEquals(tag, handler.handle(update).headers().get("ETag"));
    }

    private int status(String path) {
        return handler.handle(new Request("GET", path)).status();
    }

    private int ready(String query) {
        return handler.handle(new Request("GET", "/ready", query, Map.of())).status();
    }
}
