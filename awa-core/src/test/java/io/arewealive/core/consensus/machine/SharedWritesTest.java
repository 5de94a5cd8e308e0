package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Deflate;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes that share a command, and records of progress that share the disk write of another command. */
class SharedWritesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final LocalCluster cluster = new LocalCluster(1);

    SharedWritesTest() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(30), 1, 2, 3);
        cluster.run(Duration.ofSeconds(5));
    }

    private static Command.WriteAndPublish create(String key, String value) {
        return new Command.WriteAndPublish(
                new KvWrite.SetAtRevision(key, 0, KvValue.of(value), 0),
                List.of(new ClusterEventDraft(EventType.LEADERSHIP, Severity.INFO, key, value, Map.of())));
    }

    private Outcome submit(Command command) {
        CommandId id = cluster.client.newCommandId(2);
        return cluster.client.await(
                2, cluster.client.request(2, token -> new Input.Submit(token, id, "test", command, SECOND.toNanos())));
    }

    @Test
    void refusedWriteHasNoEffectOnTheOthersAndPublishesNothing() {
        submit(new Command.WriteEach(List.of(create("a", "first"), create("a", "second"), create("b", "third"))))
                .orElseThrow();
        cluster.run(SECOND);

        NodeSnapshot other = cluster.host(3).snapshot();
        assertEquals(
                List.of("first", "third"),
                Stream.of("a", "b")
                        .map(key -> other.keys()
                                .view()
                                .find(key)
                                .orElseThrow()
                                .value()
                                .text())
                        .toList());
        assertEquals(
                List.of("first", "third"),
                other.clusterEvents().stream()
                        .filter(event -> event.type() == EventType.LEADERSHIP)
                        .map(event -> event.message())
                        .toList());
    }

    @Test
    void progressCausesNoDiskWriteOfItsOwnBesideAWriteEachSecond() {
        long before = batchesOfTheLeader(0);

        assertEquals(20, batchesOfTheLeader(20) - before);
    }

    /** Returns at how many different times the leader has appended commands, after this many further writes. */
    private long batchesOfTheLeader(int writes) {
        for (int i = 0; i < writes; i++) {
            int leader = cluster.leader();
            cluster.client.write(
                    leader,
                    cluster.client.newCommandId(leader),
                    new KvWrite.Set("key", KvValue.of("v" + i), 0),
                    SECOND);
            cluster.run(SECOND);
        }
        return envelopes().map(Envelope::timeMillis).distinct().count();
    }

    @Test
    void progressIsRecordedWithinTwoSecondsIfNoWriteFollows() {
        long before = progressRecords();

        submit(create("a", "first")).orElseThrow();
        cluster.run(Duration.ofMillis(2_050));

        assertEquals(3, progressRecords() - before);
    }

    @Test
    @Tag("slow")
    void recordsOfProgressTakeLittleSpaceInACompressedLog() {
        batchesOfTheLeader(50);
        var out = new WireWriter();
        envelopes()
                .filter(each -> each.command() instanceof Command.RecordProgress)
                .forEach(each -> out.bytes(each.encode()));

        long bytes = Deflate.append(Bytes.EMPTY, Bytes.EMPTY, out.toBytes()).length() / progressRecords();

        assertTrue(bytes < 16, bytes + " bytes for each");
    }

    private long progressRecords() {
        return envelopes()
                .filter(each -> each.command() instanceof Command.RecordProgress)
                .count();
    }

    private Stream<Envelope> envelopes() {
        return cluster.entries(cluster.leader()).stream()
                .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
                .map(entry -> Envelope.decode(entry.payload()));
    }
}
