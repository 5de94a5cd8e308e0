package io.arewealive.standalone;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.leadership;
import static io.arewealive.testkit.Statuses.node;
import static io.arewealive.testkit.Statuses.vacantLeadership;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.kv.KvChanges;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {

    private static final CommandId ID = CommandId.parse("00000000-04d2-8c55-9d5e-0f7a3a1b2c3d");
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Node ROW = new Node(
            new NodeId(new UUID(1, 2)), "db-2", "10.0.0.2", 7800, Lifetime.PERMANENT, Votes.AUTO, false, true, false);

    @TempDir
    Path home;

    private CommandFixture awa;

    @BeforeEach
    void setUp() {
        awa = new CommandFixture(home);
    }

    @AfterEach
    void assertConnectionsClosed() {
        assertTrue(awa.servers.allClosed());
    }

    static Stream<Arguments> outcomes() {
        return Stream.of(
                Arguments.of(new Outcome.Done(ID, 18, false, 2), 0, "done, version 18"),
                Arguments.of(new Outcome.Done(ID, 18, true, 2), 0, "already done, version 18"),
                Arguments.of(
                        new Outcome.Done(ID, 18, false, 1),
                        0,
                        "done, version 18, one copy: no other node has it on disk yet"),
                Arguments.of(new Outcome.Refused(ID, Refusal.NAME_TAKEN, "the name is taken"), 1, "the name is taken"),
                Arguments.of(new Outcome.NoQuorum(ID, "1 of 3 voters"), 106, "nothing was written"),
                Arguments.of(new Outcome.NoLeader(ID, "an election is on"), 107, "try again"),
                Arguments.of(new Outcome.Unknown(ID, "no answer in 5 s"), 124, "awa changes --id " + ID));
    }

    @Test
    @Tag("A17")
    void statusPrintsTableAndReturnsSeverity() {
        awa.servers.withStatus(
                cluster(List.of(node("db-1", NodeState.ONLINE, ""), node("db-2", NodeState.OFFLINE, "gone"))));

        var run = awa.run("status");

        assertEquals(2, run.code());
        assertTrue(run.out().contains("Offline") && run.out().contains("Online"), run.out());
        assertEquals("", run.err());
    }

    @Test
    void listsCommandsWithoutArguments() {
        var run = awa.run();

        assertEquals(64, run.code());
        assertEquals("", run.out());
        for (String command : List.of("server", "status", "node", "kv", "restore", "doctor")) {
            assertTrue(run.err().lines().anyMatch(line -> line.matches(" +" + command + " +[A-Z].*")), run.err());
        }
    }

    @ParameterizedTest
    @CsvSource({"status --json,1", "status --color always,27", "status --color never,0"})
    @Tag("A16")
    void writesColorsOnlyOnRequest(String line, int escape) {
        String out = awa.run(line.split(" ")).out();

        assertEquals(escape == 27, out.indexOf(27) >= 0, out);
    }

    @Test
    @Tag("A16")
    void usesColorsOnTerminalUnlessDisabled() {
        assertTrue(awa.onTerminal("").run("status").out().indexOf(27) >= 0);
        assertFalse(awa.variable("NO_COLOR", "1").run("status").out().indexOf(27) >= 0);
    }

    @Test
    void returns3ForStatusAnd69ForOthersWithoutServer() {
        awa.servers.failing(new CommandFailed(Exit.NO_SERVER, "no server runs here"));

        assertEquals(3, awa.run("status").code());
        assertEquals(69, awa.run("node", "list").code());
        assertEquals("awa: no server runs here\n", awa.run("events").err());
    }

    @Test
    void findsOnlyServerOfMachineByItsProcess() throws IOException {
        Path one = home.resolve("/srv/one");
        Path other = home.resolve("/srv/other");
        awa.run("status");
        awa.servers.running(one);
        awa.run("status");
        awa.run("events", "--data", "given");

        awa.servers.running(one, other);
        var several = awa.run("events");

        assertEquals(64, several.code());
        assertEquals("""
                awa: 2 servers are running on this machine; select one by its data directory:
                  --data %s
                  --data %s
                """.formatted(one, other), several.err());
        assertEquals(3, awa.run("status").code());
        awa.run("events", "--data", "/srv/other");
        Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("data/identity"), "");
        awa.run("status");
        awa.variable("AWA_DATA", "set").run("status");
        assertEquals(
                Stream.of(
                                home.resolve("data"),
                                one,
                                home.resolve("given"),
                                other,
                                home.resolve("data"),
                                home.resolve("set"))
                        .map(data -> "data " + data)
                        .toList(),
                awa.servers.requests);
    }

    @Test
    void returns3ForStatusAnd78ForOthersOnInvalidSettings() {
        awa.servers.failing(new ConfigException(List.of(new ConfigProblem("awa.x", "f:1", "bad"))));

        assertEquals(3, awa.run("status").code());
        assertEquals(78, awa.run("changes").code());
    }

    @Test
    void printsStackTraceOfUnexpectedError() {
        awa.servers.failing(new IllegalStateException("out of luck"));

        var run = awa.run("node", "list");

        assertEquals(1, run.code());
        assertTrue(run.err().startsWith("awa: unexpected error, please report it"), run.err());
        assertTrue(run.err().contains("\tat io.arewealive"), run.err());
    }

    @Test
    void returns77WithoutPermission() {
        awa.servers.failing(new CommandFailed(Exit.NOT_ALLOWED, "monitor may not call add"));

        assertEquals(77, awa.run("node", "add", "db-2", "10.0.0.2", "7800").code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statsu",
                "node",
                "node show",
                "leadership",
                "lock",
                "schedule",
                "leadership show",
                "node add db-2 10.0.0.2 seven",
                "node add db-2 10.0.0.2 0",
                "node add db/2 10.0.0.2 7800",
                "node update db-2",
                "changes --id x",
                "changes --since x",
                "changes --since -5",
                "events --since -1",
                "config",
                "config set awa.profile",
                "node list --timeout never",
                "node list --color pink",
                "server --nonsense",
                "server --first --join db-1:7800",
                "server --join nonsense",
                "server --join ::1",
                "server --join db-1:7800,db-2",
                "server --join db-1:99999",
                "server --first --port abc",
                "server --first --port 0",
                "server --first --name a/b",
                "server --first --host a/b",
                "nagios config --hosts [::1]:1162,db-9:x;id",
                "nagios config --hosts ::1",
                "nagios config --hosts db-1,,db-2",
                "nagios config --hosts db-1:0",
                "nagios config --hosts=",
                "mib --root 1.3.6.1.2.1.99",
                "mib --root 1.x"
            })
    void rejectsInvalidUsageWith64AndPointsToHelp(String line) {
        var run = awa.run(line.split(" "));

        assertEquals(64, run.code());
        assertEquals("", run.out());
        assertTrue(run.err().startsWith("awa: ") && run.err().contains("--help"), run.err());
    }

    @Test
    void acceptsRootOidWithLeadingDot() {
        assertEquals(
                awa.run("mib", "--root", "1.3.6.1.4.1.99999.1").out(),
                awa.run("mib", "--root", ".1.3.6.1.4.1.99999.1").out());
        assertEquals(0, awa.run("mib", "--root", ".1.3.6.1.4.1.99999.1").code());
    }

    @Test
    void rejectsInvalidAgentAddressWithoutRequest() {
        var run = awa.run("nagios", "config", "--hosts", "[::1]:1162,db-9:x;id");

        assertEquals(64, run.code());
        assertEquals(
                "awa: --hosts: \"db-9:x;id\" must be HOST, HOST:PORT, [IPV6] or [IPV6]:PORT",
                run.err().lines().findFirst().orElse(""));
        assertEquals(List.of(), awa.servers.requests);
        assertTrue(awa.run("nagios", "config", "--hosts", "[::1]:1162,db-9:1161")
                .out()
                .contains("!-w offline=999999 --quorum ok"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status --nonsense", "status x", "status --watch never"})
    void returns3ForInvalidUsageOfStatus(String line) {
        assertEquals(3, awa.run(line.split(" ")).code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "help",
                "help status",
                "status --help",
                "node --help",
                "node add --help",
                "config set --help",
                "server --help",
                "demo --help",
                "demo --help",
                "--version"
            })
    void printsHelpToStandardOutput(String line) {
        var run = awa.run(line.split(" "));

        assertEquals(0, run.code(), run.err());
        assertTrue(run.out().length() > 10);
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    @Tag("A12")
    void returnsExitCodeForEachWriteOutcome(Outcome outcome, int code, String expected) {
        when(awa.servers.nodes.add(any(), eq("db-2"), eq("10.0.0.2"), eq(7800), any()))
                .thenReturn(outcome);

        var run = awa.run("node", "add", "db-2", "10.0.0.2", "7800");

        assertEquals(code, run.code());
        assertTrue((code == 0 ? run.out() : run.err()).contains(expected), run.toString());
        var json = awa.run("node", "add", "db-2", "10.0.0.2", "7800", "--json");
        assertEquals(code, json.code());
        assertTrue(json.out().contains("\"commandId\": \"" + ID + "\""), json.out());
    }

    @Test
    @Tag("A10")
    void passesCommandId() {
        when(awa.servers.nodes.add(eq(ID), any(), any(), anyInt(), any()))
                .thenReturn(new Outcome.Done(ID, 18, true, 2));

        var run = awa.run("node", "add", "db-2", "10.0.0.2", "7800", "--command-id", ID.toString());

        assertEquals("already done, version 18\n", run.out());
    }

    @Test
    void findsNodeByNameAndChangesItById() {
        when(awa.servers.nodes.find("db-2")).thenReturn(Optional.of(ROW));
        when(awa.servers.nodes.update(any(), eq(ROW.id()), any(), any()))
                .thenReturn(new Outcome.Done(ID, 19, false, 2));
        when(awa.servers.nodes.delete(any(), eq(ROW.id()), eq(true), any()))
                .thenReturn(new Outcome.Done(ID, 20, false, 2));

        assertEquals(
                "done, version 19\n",
                awa.run("node", "update", "db-2", "--port", "7801").out());
        assertEquals(
                "done, version 20\n",
                awa.run("node", "delete", "db-2", "--force").out());
        assertEquals(1, awa.run("node", "delete", "db-3").code());
    }

    /** Without this rule, a restore in the root directory would create /data, whatever server the machine has. */
    @Test
    void restoreNeedsDataDirectoryOrServerSettings() throws Exception {
        var nowhere = awa.run("restore", "all.bak");

        assertEquals(64, nowhere.code(), nowhere.err());
        assertTrue(
                nowhere.err().contains("specify the empty data directory of this server with --data DIR"),
                nowhere.err());
        String missing = "no such file: all.bak"; // the directory is known, and the backup file is checked first
        assertTrue(awa.run("restore", "all.bak", "--data", "d").err().contains(missing));
        Files.createFile(home.resolve("cluster_info.json"));
        assertTrue(awa.run("restore", "all.bak").err().contains(missing));
        Files.delete(home.resolve("cluster_info.json"));
        assertTrue(awa.variable("AWA_DATA", "d").run("restore", "all.bak").err().contains(missing));
    }

    @Test
    void saysWhatMaintenanceHasChanged() {
        when(awa.servers.nodes.find("db-2")).thenReturn(Optional.of(ROW));
        when(awa.servers.maintenance.begin(any(), any(), any(), any(), any()))
                .thenReturn(new Outcome.Done(ID, 19, false, 2));
        when(awa.servers.maintenance.end(any(), any(), any()))
                .thenReturn(new Outcome.Done(ID, 20, false, 1))
                .thenReturn(new Outcome.Done(ID, 20, true, 2));

        String node = awa.run("maintenance", "on", "db-2").out();
        assertTrue(node.matches("node db-2 is in maintenance until [-0-9]+T[:0-9]+Z\n"), node);
        assertEquals("", awa.run("maintenance", "on", "db-2").err());
        when(awa.servers.nodes.find("web-1"))
                .thenReturn(Optional.of(new Node(
                        new NodeId(new UUID(1, 3)),
                        "web-1",
                        "10.0.0.3",
                        7800,
                        Lifetime.EPHEMERAL,
                        Votes.AUTO,
                        false,
                        true,
                        false)));
        assertTrue(awa.run("maintenance", "on", "web-1").err().contains("ends earlier if this instance restarts"));
        String cluster = awa.run("maintenance", "on", "--all").out();
        assertTrue(cluster.startsWith("the cluster is in maintenance until "), cluster);
        String json = awa.run("maintenance", "on", "db-2", "--json").out();
        assertTrue(json.contains("done, version 19"), json);
        assertEquals(
                "maintenance is turned off for node db-2; no other node has this change on disk yet\n",
                awa.run("maintenance", "off", "db-2").out());
        assertEquals(
                "already done, version 20\n",
                awa.run("maintenance", "off", "db-2").out());
    }

    @Test
    void passesScopeAndDurationOfMaintenance() {
        when(awa.servers.nodes.find("db-2")).thenReturn(Optional.of(ROW));
        when(awa.servers.maintenance.begin(any(), any(), any(), any(), any()))
                .thenReturn(new Outcome.Done(ID, 19, false, 2));
        when(awa.servers.maintenance.end(any(), any(), any())).thenReturn(new Outcome.Done(ID, 19, false, 2));

        assertEquals(
                0,
                awa.run("maintenance", "on", "db-2", "--for", "30m", "--reason", "new disk")
                        .code());
        assertEquals(0, awa.run("maintenance", "on", "--all").code());
        assertEquals(0, awa.run("maintenance", "off").code());

        verify(awa.servers.maintenance)
                .begin(any(), eq(Optional.of(ROW.id())), eq(Duration.ofMinutes(30)), eq("new disk"), any());
        verify(awa.servers.maintenance).begin(any(), eq(Optional.empty()), eq(Duration.ofHours(2)), eq(""), any());
        verify(awa.servers.maintenance).end(any(), eq(Optional.of(new NodeId(new UUID(1, 1)))), any());
        for (String invalid : List.of("db-2 --all", "db-2 --for 31d", "db-2 --for 0s", "db-2 --for soon")) {
            assertEquals(
                    64, awa.run(("maintenance on " + invalid).split(" ", -1)).code(), invalid);
        }
        var service = awa.run("maintenance", "on", "billing");
        assertEquals(1, service.code());
        assertTrue(service.err().contains("awa services status"), service.err());
    }

    @Test
    void listsNodesAsTableAndJson() {
        when(awa.servers.nodes.list()).thenReturn(List.of(ROW));

        assertTrue(awa.run("node", "list").out().contains("db-2  10.0.0.2  7800  permanent  auto   yes"));
        assertTrue(awa.run("node", "list", "--json").out().contains("\"host\": \"10.0.0.2\""));
    }

    /** Each command follows a server that is unavailable twice for a moment. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"events --follow", "events --follow --local", "changes --follow", "kv watch --since 0"})
    void followWaitsForServerAndContinuesWhereItStopped(String line) throws Exception {
        RemoteAwaException unavailable = mock(RemoteAwaException.class);
        when(unavailable.reason()).thenReturn(RemoteAwaException.Reason.NO_ANSWER);
        when(unavailable.getMessage()).thenReturn("db-1 is gone");
        when(unavailable.getStackTrace()).thenReturn(new StackTraceElement[0]);
        var end = new CommandFailed(Exit.FAILED, "end of the test");
        Event event = new Event(
                EventStream.CLUSTER, 7, Instant.EPOCH, EventType.LEADER, Severity.INFO, "db-1", "db-1 leads", Map.of());
        when(awa.servers.events.since(any(), eq(7L), anyInt())).thenThrow(unavailable, end);
        when(awa.servers.events.since(any(), eq(0L), anyInt()))
                .thenThrow(unavailable)
                .thenReturn(List.of(event));
        when(awa.servers.nodes.changesSince(eq(7L), anyInt())).thenThrow(unavailable, end);
        when(awa.servers.nodes.changesSince(eq(0L), anyInt()))
                .thenThrow(unavailable)
                .thenReturn(new ChangesSince.Snapshot(7, 7, ChangeHash.EMPTY, List.of()));
        when(awa.servers.keyValue.changes(any(), eq(7L), anyInt(), any())).thenThrow(unavailable, end);
        when(awa.servers.keyValue.changes(any(), eq(0L), anyInt(), any()))
                .thenThrow(unavailable)
                .thenReturn(new KvChanges.Changes(7, List.of()));

        String messages = awa.run(line.split(" ")).err();

        assertTrue(messages.contains("awa: db-1 is gone; will resume after "), messages);
        assertTrue(messages.contains("awa: the server is responding again"), messages);
        assertTrue(messages.contains(" 7 when the server responds again"), messages);
        assertTrue(messages.contains("end of the test"), messages);
    }

    @Test
    @Tag("A3")
    void printsChangesInBatchesToTheEnd() {
        when(awa.servers.nodes.changesSince(anyLong(), anyInt())).thenAnswer(call -> {
            long since = call.getArgument(0);
            return new ChangesSince.Changes(3, since < 3 ? List.of(change(since + 1)) : List.of());
        });

        var run = awa.run("changes", "--since", "1");

        assertEquals(0, run.code());
        assertEquals(
                List.of("2", "3"),
                run.out()
                        .lines()
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .toList());
    }

    @Test
    @Tag("A3")
    void printsWholeTableWhenChangesWereCompacted() {
        when(awa.servers.nodes.changesSince(eq(0L), anyInt()))
                .thenReturn(new ChangesSince.Snapshot(17, 9, ChangeHash.EMPTY, List.of(ROW)));
        when(awa.servers.nodes.changesSince(eq(17L), anyInt())).thenReturn(new ChangesSince.Changes(17, List.of()));

        var run = awa.run("changes");

        assertEquals("db-2 10.0.0.2:7800\n", run.out());
        assertTrue(run.err().contains("up to version 9 are no longer available"), run.err());
    }

    @Test
    @Tag("A12")
    void reportsOutcomeOfEarlierCommand() {
        when(awa.servers.nodes.outcomeOf(ID))
                .thenReturn(new Outcome.Done(ID, 18, false, 2))
                .thenReturn(new Outcome.Refused(ID, Refusal.NO_MATCH, "taken"))
                .thenReturn(new Outcome.Unknown(ID, "it may still come"));

        assertEquals(
                List.of(0, 1, 124),
                Stream.of(1, 2, 3)
                        .map(i -> awa.run("changes", "--id", ID.toString()).code())
                        .toList());
    }

    @Test
    void printsEventsOfBothStreams() {
        var event = new Event(
                EventStream.LOCAL,
                4,
                NOON,
                EventType.NODE_STATUS,
                Severity.WARNING,
                "db-2",
                "is suspect",
                Map.of("to", "suspect"));
        when(awa.servers.events.since(EventStream.LOCAL, 3, 1_000)).thenReturn(List.of(event));

        assertEquals(
                "4 2026-11-20T12:00:00Z warning  awa.node.status db-2: is suspect\n",
                awa.run("events", "--local", "--since", "3").out());
        assertTrue(awa.run("events", "--local", "--since", "3", "--json")
                .out()
                .contains("\"details\":{\"to\":\"suspect\"}"));
        assertEquals("", awa.run("events").out());
    }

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
        var hint =
                new Problem(Severity.INFO, "cluster", "the loss of db-2 would stop all writes", "have two more nodes");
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

    @Test
    void showsSettingsOfServer() {
        when(awa.servers.settings.effective())
                .thenReturn(List.of(new Setting("awa.cluster", "orders", "option --x", false, "Name.")));

        assertEquals("awa.cluster=orders\n", awa.run("config", "show").out());
        assertTrue(awa.run("config", "show", "--origin").out().contains("awa.cluster  orders  option --x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "a,", "a,,b"})
    void rejectsEmptyNamesInNodeList(String nodes) throws IOException {
        Files.writeString(home.resolve("checks.json"), "{}");

        for (String[] command : new String[][] {
            {"check", "-f", "checks.json", "--nodes", nodes},
            {"package", "address", "www", "10.0.0.9", "--nodes", nodes}
        }) {
            var run = awa.run(command);

            assertTrue(run.err().contains("--nodes \"" + nodes + "\" contains an empty name"), run.err());
            assertNotEquals(0, run.code());
        }
    }

    @Test
    void checksSettingsWithoutServer() throws IOException {
        Files.writeString(home.resolve("awa.properties"), "awa.voters.max=2\nawa.clustre=x\n");

        var run = awa.run("config", "check");

        assertEquals(78, run.code());
        assertEquals("""
            awa: the configuration is invalid:
              awa.clustre (awa.properties:2): is not known; the nearest setting is awa.cluster
              awa.voters.max (awa.properties:1): "2" must be one of 1, 3, 5
            """, run.err());
        assertTrue(awa.run("config", "check", "--json").out().contains("\"origin\": \"awa.properties:2\""));
    }

    @Test
    void rejectsRootOidInStandardTreesWithoutServer() throws IOException {
        Files.writeString(home.resolve("awa.properties"), "awa.snmp.enabled=true\nawa.snmp.root-oid=.1.3.6.1.2.1.99\n");

        var run = awa.run("config", "check");

        assertEquals(78, run.code());
        assertEquals("""
            awa: the configuration is invalid:
              awa.snmp.root-oid (awa.properties:2): ".1.3.6.1.2.1.99" conflicts with the standard trees; choose one below 1.3.6.1.4.1 or \
            1.3.6.1.3, such as 1.3.6.1.4.1.8072.9999.9999.29537
            """, run.err());
    }

    @Test
    void reportsValidSettings() {
        assertEquals(
                "the settings are valid\n",
                awa.variable("AWA_X", "1").run("config", "check").out());
        assertTrue(awa.run("config", "check").err().startsWith("warning: AWA_X"));
    }

    @Test
    void changesClusterSetting() {
        when(awa.servers.settings.set(any(), eq("awa.profile"), eq("fast"), any()))
                .thenReturn(new Outcome.Done(ID, 18, false, 2));

        assertEquals(0, awa.run("config", "set", "awa.profile", "fast").code());
    }

    @Test
    @Tag("H20")
    void listsRulesOfAllSettings() {
        assertTrue(awa.run("config", "rules").out().contains("awa.node.port\n"));
        assertTrue(awa.run("config", "rules", "--json").out().contains("\"key\": \"awa.node.port\""));
    }

    @Test
    void variablesOfAnApplicationDoNotDisturbAClient() {
        var run = awa.variable("AWA_DISCOVERY_KEYS", "database")
                .variable("AWA_NODE_ZONE", "")
                .run("status", "--at", "127.0.0.1:7891");

        assertEquals("", run.err());
        assertEquals(0, run.code());
    }

    @Test
    void findsDataDirectoryLikeServer() throws IOException {
        awa.run("status");
        awa.run("status", "--data", "elsewhere");
        awa.run("status", "--at", "db-1:7891");
        Files.writeString(home.resolve("awa.properties"), "awa.data=here\n");
        awa.run("status");
        awa.variable("AWA_DATA", "there").run("status");

        assertEquals(
                List.of(
                        "data " + home.resolve("data"),
                        "data " + home.resolve("elsewhere"),
                        "at db-1:7891",
                        "data " + home.resolve("here"),
                        "data " + home.resolve("there")),
                awa.servers.requests);
    }

    @Test
    void readsCredentialsFromSettingsAndSendsNoPasswordInClear() {
        awa.variable("AWA_JMX_CLIENT_USER", "alice").variable("AWA_JMX_CLIENT_PASSWORD", "alice knows");

        awa.run("node", "list", "--at", "127.0.0.1:7891");
        var refused = awa.run("node", "list", "--at", "192.0.2.7:7891");

        assertEquals(List.of("at alice@127.0.0.1:7891"), awa.servers.requests);
        assertEquals(78, refused.code());
        assertTrue(refused.err().contains("awa.jmx.client.trust"), refused::err);
        assertFalse(refused.err().contains("alice knows"), refused::err);
    }

    private static NodeChange change(long version) {
        return new NodeChange(
                version,
                NodeChange.Action.CREATE,
                ROW.id(),
                Optional.of(ROW),
                ID,
                NOON,
                "operator",
                0,
                ChangeHash.EMPTY,
                ChangeHash.EMPTY);
    }
}
