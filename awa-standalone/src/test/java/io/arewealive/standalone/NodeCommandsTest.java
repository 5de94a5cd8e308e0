package io.arewealive.standalone;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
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
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for the node table, maintenance, changes and events. */
class NodeCommandsTest extends CommandTestBase {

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
    @Tag("A10")
    void passesCommandId() {
        when(awa.servers.nodes.add(eq(ID), any(), any(), anyInt(), any()))
                .thenReturn(new Outcome.Done(ID, 18, true, 2));

        var run = awa.run("node", "add", "db-2", "10.0.0.2", "7800", "--id", ID.toString());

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
        assertTrue(awa.run("maintenance", "on", "web-1").err().contains("ends earlier if this instance stops cleanly"));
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
