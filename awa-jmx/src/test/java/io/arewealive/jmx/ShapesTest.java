package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.health.HealthState;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.ClusterStatusReader;
import io.arewealive.jmx.shape.ClusterStatusShape;
import io.arewealive.jmx.shape.LogPicture;
import io.arewealive.jmx.shape.LogStatusShape;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.jmx.shape.StatusView;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.testkit.Statuses;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ShapesTest {

    private static final NodeStatus UNKNOWN =
            FakeAwa.threeNodes().status().nodes().get(2);

    @Test
    void keepsAttributeNamesOfNodes() {
        assertEquals(
                new TreeSet<>(List.of(
                        "Name",
                        "Id",
                        "Host",
                        "Port",
                        "Status",
                        "Role",
                        "Lifetime",
                        "Version",
                        "Lag",
                        "LatencyMillis",
                        "ClockOffsetMillis",
                        "LastSeen",
                        "Since",
                        "UptimeSeconds",
                        "Software",
                        "Protocol",
                        "Java",
                        "ReportedBy",
                        "ReportedAt",
                        "Kind",
                        "Health",
                        "FailingChecks",
                        "Release",
                        "Tags",
                        "Fitness",
                        "Ready",
                        "MaintenanceUntil",
                        "MaintenanceSince",
                        "MaintenanceAuthor",
                        "MaintenanceReason",
                        "MaintenanceOfCluster",
                        "Reason")),
                new TreeSet<>(Shapes.NODE_STATUS.fields().stream()
                        .map(Field::attributeName)
                        .toList()));
    }

    @Test
    void showsUnknownValuesAndReadsThemBack() {
        var row = Shapes.NODE_STATUS.row(UNKNOWN);

        assertEquals(-1L, row.get("lag"));
        assertEquals(Double.NaN, row.get("latencyMillis"));
        assertEquals("", row.get("lastSeen"));
        assertEquals(false, row.get("maintenanceOfCluster"));
        assertEquals(UNKNOWN, Row.of(row).read(NodeStatus.COLUMNS));
    }

    @Test
    void showsMasterAndWhetherItIsKnown() {
        var status = FakeAwa.threeNodes().status();

        var withMaster = ClusterStatusShape.SHAPE.row(new StatusView(status));
        var withoutMaster = ClusterStatusShape.SHAPE.row(new StatusView(status.with(Section.LEADERSHIPS, List.of())));

        assertEquals(List.of("web-1", 17L), List.of(withMaster.get("master"), withMaster.get("masterToken")));
        assertEquals(List.of("", -1L), List.of(withoutMaster.get("master"), withoutMaster.get("masterToken")));
        assertEquals(status, ClusterStatusReader.read(Row.of(withMaster)));
    }

    @Test
    void restoresLogStatusWithMembersAndFiles() {
        var row = LogStatusShape.SHAPE.row(LogPicture.of(FakeLog.STATUS));

        assertEquals(FakeLog.STATUS, LogStatusShape.read(Row.of(row)));
    }

    @Test
    void printsMembersAsTable() {
        assertEquals(
                List.of(
                        "Name   Role    State    Votes    Witness  Match  Lag",
                        "web-1  leader  online   added    false    121    0",
                        "web-2  none    unknown  removed  true     -      -"),
                LogPicture.of(FakeLog.STATUS).lines());
    }

    @Test
    void restoresMaintenanceWithoutReason() {
        var maintained = NodeStatus.COLUMNS.with(
                UNKNOWN,
                Map.of(
                        "maintenance.wholeCluster",
                        false,
                        "maintenance.since",
                        FakeAwa.NOON,
                        "maintenance.until",
                        FakeAwa.NOON.plusSeconds(1),
                        "maintenance.author",
                        "alice"));

        assertEquals(maintained, Row.of(Shapes.NODE_STATUS.row(maintained)).read(NodeStatus.COLUMNS));
    }

    @Test
    void restoresHealthReleaseAndTags() {
        NodeStatus node = Statuses.withHealth(UNKNOWN, HealthState.DEGRADED, "1.4.2", "mail", "queue");

        assertEquals(node, Row.of(Shapes.NODE_STATUS.row(node)).read(NodeStatus.COLUMNS));
    }

    @Test
    void healthIsUnknownIfTheServerHasNoSuchAttributes() {
        NodeStatus node = Statuses.withHealth(UNKNOWN, HealthState.UP, "1.4.2");
        Map<String, Object> attributes = new HashMap<>();
        for (Field<NodeStatus> field : Shapes.NODE_STATUS.fields()) {
            attributes.put(field.attributeName(), field.value().apply(node));
        }
        List.of("Kind", "Health", "FailingChecks", "Release", "Tags", "Fitness", "Ready")
                .forEach(attributes::remove);

        assertEquals(UNKNOWN, Row.ofAttributes(attributes).read(NodeStatus.COLUMNS));
    }
}
