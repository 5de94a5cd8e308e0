package io.arewealive.standalone;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.leadership;
import static io.arewealive.testkit.Statuses.node;
import static io.arewealive.testkit.Statuses.vacantLeadership;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.when;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands for leaderships, schedules and rehearsals. */
class LeadershipCommandsTest extends CommandTestBase {

    @Test
    @Tag("C8")
    void listsLeadershipsWithToken() {
        awa.servers.withStatus(
                cluster(List.of()).with(Section.LEADERSHIPS, List.of(leadership("master"), leadership("report"))));

        assertEquals("""
                Name    Leader  Token  Since                 Candidates
                master  db-1    17     2026-11-20T12:00:00Z  db-1, db-2
                report  db-1    17     2026-11-20T12:00:00Z  db-1, db-2
                """, awa.run("leadership", "list").out());
        assertTrue(awa.run("leadership", "list", "--json").out().contains("\"leaderships\": ["));
    }

    @Test
    @Tag("C2")
    void showsReasonAndHistoryOfLeadership() {
        awa.servers.withStatus(cluster(List.of()).with(Section.LEADERSHIPS, List.of(leadership("master"))));
        when(awa.servers.events.last(EventStream.CLUSTER)).thenReturn(10_007L);
        when(awa.servers.events.since(EventStream.CLUSTER, 7, 10_000))
                .thenReturn(Stream.concat(
                                LongStream.range(8, 19).mapToObj(i -> takeover(i, EventType.MASTER, "master")),
                                Stream.of(
                                        takeover(19, EventType.LEADERSHIP, "report"),
                                        takeover(20, EventType.LEADER, "master")))
                        .toList());

        var run = awa.run("master");

        assertEquals(0, run.code(), run.err());
        assertEquals("""
                name        master
                leader      db-1
                since       2026-11-20T12:00:00Z
                token       17
                candidates  db-1, db-2
                why         db-2 held it: its process ended
                            priority 0, 1 candidate is online
                events      9 2026-11-20T12:00:00Z db-1 took master
                """, run.out().lines().limit(8).collect(Collectors.joining("\n", "", "\n")));
        assertEquals(7 + 10, run.out().lines().count(), "the ten newest events");
        assertEquals(run.out(), awa.run("leadership", "show", "master").out());
        assertTrue(awa.run("master", "--json").out().contains("\"number\": 18,"));
    }

    @Test
    void failsForVacantAndUnknownLeaderships() {
        awa.servers.withStatus(cluster(List.of())
                .with(Section.LEADERSHIPS, List.of(vacantLeadership("report", "no majority is there"))));

        var run = awa.run("leadership", "show", "report");

        assertEquals(1, run.code());
        assertTrue(run.out().contains("leader      none\nproblem     no majority is there\n"), run.out());
        assertEquals(
                "awa: no node is the leader of, or a candidate for, \"master\"; list all leaderships with: awa leadership list\n",
                awa.run("master").err());
        assertEquals(1, awa.run("master").code());
    }

    @Test
    @Tag("C19")
    void listsSchedulesWithOutcome() {
        var done = new ScheduleStatus(
                "nightly",
                "0 2 * * *",
                NOON,
                "db-1",
                RunState.DONE,
                NOON,
                Optional.of(NOON.plusSeconds(7)),
                Optional.empty(),
                Optional.empty());
        awa.servers.withStatus(cluster(List.of()).with(Section.SCHEDULES, List.of(done)));

        assertEquals("""
                Name     Schedule   Due                   Outcome  Node  Ended
                nightly  0 2 * * *  2026-11-20T12:00:00Z  done     db-1  2026-11-20T12:00:07Z
                """, awa.run("schedule", "list").out());
        assertEquals(0, awa.run("schedule", "list").code());
        assertTrue(awa.run("schedule", "list", "--json").out().contains("\"outcome\": \"done\","));

        awa.servers.withStatus(cluster(List.of()).with(Section.SCHEDULES, List.of(done, done.lost())));
        assertEquals(1, awa.run("schedule", "list").code());
    }

    @Test
    void rehearseShowsEffectOfNodeLoss() {
        var hint = new Problem(
                ProblemCode.UNKNOWN,
                Severity.INFO,
                "cluster",
                "the loss of db-2 would stop all writes",
                "have two more nodes");
        var nodes = List.of(node("db-1", NodeState.ONLINE, ""), node("db-2", NodeState.ONLINE, ""));
        awa.servers.withStatus(cluster(nodes)
                .with(nodes, List.of(hint))
                .with(
                        Section.LEADERSHIPS,
                        List.of(
                                new LeadershipStatus(
                                        "master",
                                        Optional.of("db-2"),
                                        OptionalLong.of(17),
                                        Optional.of(NOON),
                                        List.of("db-1", "db-2"),
                                        List.of(),
                                        Optional.empty(),
                                        Optional.of("db-1")),
                                vacantLeadership("report", "an election"))));

        var run = awa.run("rehearse", "db-2");

        assertEquals("""
                writes stop: the remaining voters are not a majority
                Name    From  To
                master  db-2  db-1
                """, run.out());
        assertEquals(1, run.code());
        assertTrue(run.err().contains("nothing moves until there is a quorum"));
        assertTrue(awa.run("rehearse", "db-2", "--json").out().contains("\"next\": \"db-1\""));
    }

    @Test
    void rehearsalOfZoneNamesOnlySuccessorsOutsideOfIt() {
        var names = List.of("db-1", "db-2", "db-3", "db-4");
        awa.servers.withStatus(cluster(names.stream()
                        .map(name -> node(name, NodeState.ONLINE, ""))
                        .toList())
                .with(
                        Section.ZONES,
                        List.of(
                                new ZoneStatus(
                                        "east", names.subList(0, 2), List.of("db-1"), false, List.of("the database")),
                                new ZoneStatus("db-3", names.subList(2, 4), names.subList(2, 4), true, List.of())))
                .with(
                        Section.LEADERSHIPS,
                        List.of(new LeadershipStatus(
                                "master",
                                Optional.of("db-2"),
                                OptionalLong.of(17),
                                Optional.of(NOON),
                                names,
                                List.of(),
                                Optional.empty(),
                                Optional.of("db-1")))));

        var run = awa.run("rehearse", "east");

        assertEquals("""
                writes continue, unless the zone also contains the database
                Name    From  To
                master  db-2  db-3 or db-4
                """, run.out());
        assertEquals(0, run.code());
        assertTrue(awa.run("rehearse", "--zone", "db-3", "--json").out().contains("\"zone\": \"db-3\""));
        assertEquals(1, awa.run("rehearse", "--zone", "db-3").code());
        assertTrue(awa.run("rehearse", "west").err().contains("no node or zone has the name \"west\""));
        assertTrue(awa.run("status").out().contains("Zones: east (db-1, db-2), db-3 (db-3, db-4)"));
    }

    private static Event takeover(long number, EventType type, String what) {
        return new Event(EventStream.CLUSTER, number, NOON, type, Severity.INFO, what, "db-1 took " + what, Map.of());
    }
}
