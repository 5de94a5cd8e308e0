package io.arewealive.standalone.text;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.health.HealthState;
import io.arewealive.internal.text.Screen;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("A16")
@Tag("G10")
class StatusTableTest {

    private static final ClusterStatus MIXED = cluster(
            List.of(
                    node("db-1", NodeState.ONLINE, ""),
                    node("database-22", NodeState.OFFLINE, "unreachable"),
                    node("db-3", NodeState.SUSPECT, "silent for 0.6 s")),
            new Problem(ProblemCode.UNKNOWN, Severity.CRITICAL, "database-22", "is offline", "look at its host"));

    @Test
    void alignsColumns() {
        assertEquals("""
                Cluster orders: 1 of 3 online, leader db-1, table version 17; seen by db-1 at 2026-11-20T12:00:00Z
                Name         Host                     Port  Status   Role    Table version  Since                 Reason
                db-1         db-1.example.com         7800  Online   leader  17             2026-11-20T11:58:30Z
                database-22  database-22.example.com  7800  Offline  voter   17             2026-11-20T11:58:30Z  unreachable
                db-3         db-3.example.com         7800  Suspect  voter   17             2026-11-20T11:58:30Z  silent for 0.6 s
                CRITICAL database-22: is offline
                  -> look at its host""", String.join("\n", StatusTable.lines(MIXED, false, false)));
    }

    @Test
    void showsHealthFailingChecksAndReleases() {
        ClusterStatus status = cluster(List.of(
                Statuses.withHealth(node("db-1", NodeState.ONLINE, ""), HealthState.UP, "1.4.1"),
                Statuses.withHealth(node("db-2", NodeState.ONLINE, ""), HealthState.DOWN, "1.4.2", "mail", "queue"),
                Statuses.withHealth(node("db-3", NodeState.ONLINE, ""), HealthState.UP, "1.4.2"),
                node("db-4", NodeState.ONLINE, "")));

        List<String> lines = StatusTable.lines(status, false, false);

        assertTrue(lines.get(0).contains("4 of 4 online (2 on 1.4.2, 1 on 1.4.1), leader db-1"), lines::toString);
        assertTrue(lines.get(1).matches(".* Table version +Health +Release +Since"), lines::toString);
        assertTrue(lines.get(3).matches("db-2 .* 17 +down: mail, queue +1.4.2 .*"), lines::toString);
        assertTrue(lines.get(5).matches("db-4 .* 17 +unknown +- .*"), lines::toString);
    }

    @Test
    void offlineNodeWithAnotherReleaseIsNoRollout() {
        ClusterStatus status = cluster(List.of(
                Statuses.withHealth(node("db-1", NodeState.ONLINE, ""), HealthState.UP, "1.4.2"),
                Statuses.withHealth(node("db-2", NodeState.OFFLINE, ""), HealthState.UNKNOWN, "1.4.1")));

        assertTrue(StatusTable.lines(status, false, false).get(0).contains("1 of 2 online, leader db-1"));
    }

    @Test
    void showsMasterInFirstLine() {
        var withMaster = MIXED.with(Section.LEADERSHIPS, List.of(Statuses.leadership("master")));
        var withoutMaster =
                MIXED.with(Section.LEADERSHIPS, List.of(Statuses.vacantLeadership("master", "an election")));

        assertTrue(StatusTable.lines(withMaster, false, false)
                .get(0)
                .contains(", leader db-1, master db-1, table version 17;"));
        assertTrue(StatusTable.lines(withoutMaster, false, false).get(0).contains(", leader db-1, table version 17;"));
    }

    @Test
    void addsOnlyColorCodes() {
        List<String> plain = StatusTable.lines(MIXED, true, false);
        List<String> colored = StatusTable.lines(MIXED, true, true);

        assertEquals(
                plain,
                colored.stream()
                        .map(line -> line.replaceAll("\u001b\\[\\d*m", ""))
                        .toList());
        assertTrue(String.join("", colored).contains("\u001b[31mOffline\u001b[0m"));
        assertTrue(String.join("", colored).contains("\u001b[32mOnline\u001b[0m"));
        assertFalse(String.join("", plain).contains("\u001b"));
    }

    @Test
    void omitsEmptyColumns() {
        String header = StatusTable.lines(cluster(List.of(node("db-1", NodeState.ONLINE, ""))), false, false)
                .get(1);

        assertEquals("Name  Host              Port  Status  Role    Table version  Since", header);
    }

    @Test
    void showsAllColumnsInWideTable() {
        String header = StatusTable.lines(MIXED, true, false).get(1);

        assertEquals(
                List.of(
                        "Name",
                        "Host",
                        "Port",
                        "Status",
                        "Role",
                        "Table version",
                        "Health",
                        "Release",
                        "Latency",
                        "Offset",
                        "Since",
                        "Reported",
                        "Up",
                        "Last seen",
                        "Software",
                        "Java",
                        "Lifetime",
                        "Id",
                        "Tags",
                        "Maintenance",
                        "Reason"),
                List.of(header.split(" {2,}")));
    }

    @Test
    @Tag("A18")
    void showsLagAndClockOffset() {
        var late = node("db-2", NodeState.ONLINE, "", Lifetime.PERMANENT, 2, -1_500);

        String line = StatusTable.lines(cluster(List.of(late)), false, false).get(2);

        assertTrue(line.contains("15, behind by 2"), line);
        assertTrue(line.contains("-1500.0 ms"), line);
    }

    @Test
    void showsUnknownValuesAsDash() {
        String line = StatusTable.lines(cluster(List.of(Statuses.unknownNode("db-9"))), true, false)
                .get(2);

        assertTrue(line.matches(".*Unknown  none  - +unknown +- +- +- .*"), line);
    }

    @Test
    void reportsLostQuorumAndUnsyncedViewerInFirstLine() {
        String line = StatusTable.lines(Statuses.cluster(List.of(), false, false), false, false)
                .get(0);

        assertTrue(line.contains("no leader, NO QUORUM, table version 17, NOT SYNCED"), line);
    }

    @Test
    void escapesControlCharacters() {
        var evil = node("db-1", NodeState.OFFLINE, "\u001b[2Jgone\nName");

        String all = String.join("\n", StatusTable.lines(cluster(List.of(evil)), false, false));

        assertFalse(all.contains("\u001b"), all);
        assertEquals(3, all.lines().count());
    }

    static IntStream numbersOfNodes() {
        return IntStream.of(1, 3, 10, 18, 19, 20, 50, 100);
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("numbersOfNodes")
    void fitsHeadlineAndProblemsOnAnyScreen(int size) {
        List<NodeStatus> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(i -> node("db-" + i, i == size ? NodeState.OFFLINE : NodeState.ONLINE, ""))
                .toList();
        String remedy = "reach its host; if it runs, look at the way between both at port 7800 ".repeat(2);
        Problem[] problems = IntStream.range(0, 12)
                .mapToObj(i -> new Problem(
                        ProblemCode.UNKNOWN, i == 0 ? Severity.CRITICAL : Severity.INFO, "db-" + i, "offline", remedy))
                .toArray(Problem[]::new);
        ClusterStatus status = cluster(nodes, problems);

        for (int rows = 12; rows <= 130; rows++) {
            for (int columns : new int[] {60, 80, 93, 200}) {
                List<String> lines = StatusTable.lines(status, false, false, new Screen(rows, columns));
                String all = String.join("\n", lines);

                int taken = lines.stream()
                        .mapToInt(line -> (line.length() + columns - 1) / columns)
                        .sum();
                assertTrue(taken < rows, rows + "x" + columns + " cannot hold\n" + all);
                assertTrue(lines.get(0).startsWith("Cluster orders: " + (size - 1) + " of " + size), all);
                assertTrue(all.contains("\ndb-" + size + " ") && all.contains("CRITICAL db-0"), all);
                long omitted = size
                        - all.lines().filter(line -> line.startsWith("db-")).count();
                assertEquals(omitted > 0, all.contains("... " + omitted + " more nodes, all online"), all);
            }
        }
    }

    @Test
    void breaksFirstLineFor80Columns() {
        List<String> lines = StatusTable.lines(MIXED, false, false, Screen.SCROLLING);

        assertEquals("Cluster orders: 1 of 3 online, leader db-1, table version 17;", lines.get(0));
        assertEquals("  seen by db-1 at 2026-11-20T12:00:00Z", lines.get(1));
        assertEquals(StatusTable.lines(MIXED, false, false).subList(1, 7), lines.subList(2, 8));
    }
}
