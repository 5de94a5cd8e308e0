package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Cluster;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command with long texts is either refused, or every node can read it from the log and from a snapshot. */
class CommandTextsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(1);
    private long lastId;

    @ParameterizedTest
    @CsvSource({"a, 128", "é, 128", "名, 85", "名, 86", "名, 128", "a, 384"})
    void everyNodeReadsAcceptedAuthors(String character, int length) {
        startTwoNodes();
        for (int node = 1; node <= 2; node++) {
            for (Command command : commands(node)) {
                assertInstanceOf(Outcome.Done.class, submit(node, character.repeat(length), command));
            }
        }

        assertStateIsReadable();
    }

    @ParameterizedTest
    @CsvSource({"a, 385", "名, 129", "名, 10000"})
    void refusesAuthorsThatNoNodeCouldRead(String character, int length) {
        startTwoNodes();
        for (int node = 1; node <= 2; node++) {
            for (Command command : commands(node)) {
                assertRefused(submit(node, character.repeat(length), command));
            }
        }

        assertStateIsReadable();
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 1366, 4096, 5000, 16_384, 16_385, 100_000})
    void everyNodeReadsAcceptedSettings(int length) {
        startTwoNodes();

        Outcome outcome = submit(2, "operator", new Command.Assign("awa.heartbeat.interval", "0".repeat(length)));

        if (length > Command.MAX_VALUE) {
            assertRefused(outcome);
        } else {
            assertInstanceOf(Outcome.Done.class, outcome);
        }
        assertStateIsReadable();
    }

    @Test
    void authorsOfClientsAreReadableForEarlierVersions() {
        for (String valid : List.of("a".repeat(128), "é".repeat(128), "名".repeat(85))) {
            assertEquals(valid, Cluster.requireAuthor(valid));
        }
        for (String invalid : List.of("", " ", "a\n", "a".repeat(129), "名".repeat(86))) {
            assertThrows(IllegalArgumentException.class, () -> Cluster.requireAuthor(invalid), invalid);
        }
    }

    private void startTwoNodes() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.settle(TIMEOUT, 1, 2);
    }

    private static List<Command> commands(int node) {
        return List.of(
                new Command.Edit(new TableEdit.Add(LocalCluster.node(node + 7))),
                new Command.Write(new KvWrite.Grant(Duration.ofMinutes(1))),
                new Command.BeginMaintenance(Optional.empty(), 60_000, "名".repeat(200)));
    }

    private Outcome submit(int node, String author, Command command) {
        return cluster.client.await(
                node,
                cluster.client.request(
                        node,
                        token -> new Input.Submit(
                                token, new CommandId(new UUID(7, ++lastId)), author, command, TIMEOUT.toNanos())));
    }

    private static void assertRefused(Outcome outcome) {
        var refused = assertInstanceOf(Outcome.Refused.class, outcome);
        assertEquals(Refusal.INVALID, refused.reason());
        assertTrue(refused.message().contains("exceeds the limit of"), refused::message);
    }

    /** Restarts a node, which reads its log, and adds one that receives a snapshot. */
    private void assertStateIsReadable() {
        cluster.kill(2);
        cluster.boot(cluster.host(2));
        cluster.settle(TIMEOUT, 1, 2);
        long token = cluster.client.request(1, Input.TakeSnapshot::new);
        cluster.runUntil(TIMEOUT, "a snapshot", () -> cluster.host(1).answers.containsKey(token));
        cluster.start(3, false);
        cluster.settle(TIMEOUT, 1, 2, 3);
    }
}
