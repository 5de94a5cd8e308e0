package io.arewealive.core.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.node.FallbackStatus;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

public class StatusAssemblerTest {

    public static final NodeSnapshot SNAPSHOT = FallbackStatus.initial(
            "orders",
            new Node(NodeId.random(), "db-1", "localhost", 7800, Lifetime.PERMANENT, Votes.AUTO, false, true, false),
            "loopback",
            Instant.EPOCH);

    private final AtomicLong nanos = new AtomicLong();
    private final Threads threads = new Threads("db-1", nanos::get);
    private final SnapshotHolder snapshots = new SnapshotHolder(SNAPSHOT, nanos::get, unused -> {});
    private final StatusAssembler statusAssembler = assembler(snapshots, threads);

    /** Creates an assembler for these snapshots, without any replicated record. */
    public static StatusAssembler assembler(SnapshotHolder snapshots, Threads threads) {
        var records = new ReplicatedRecords(() -> snapshots.latest().keys().view(), new KeyHistory());
        return new StatusAssembler(snapshots, records, threads, Instant::now, RemedyStyle.COMMANDS);
    }

    @Test
    void reportsOldSnapshotAsCriticalWithItsAge() {
        nanos.addAndGet(Duration.ofMillis(4_999).toNanos());
        assertSame(SNAPSHOT.status(), statusAssembler.status());

        nanos.addAndGet(Duration.ofMillis(28_001).toNanos());

        ClusterStatus old = statusAssembler.status();
        assertEquals(Severity.CRITICAL, old.severity());
        assertEquals(
                "this status is 33 s old: db-1 is blocked, and later changes are unknown",
                old.problems().get(0).message());

        snapshots.publish(SNAPSHOT);
        assertSame(SNAPSHOT.status(), statusAssembler.status());
    }

    @Test
    void addsProblemsOfInterfacesAndThreadsBySeverity() {
        var port = new Problem(ProblemCode.UNKNOWN, Severity.INFO, "snmp", "listens elsewhere", "ask it there");
        statusAssembler.setProblems("snmp", List.of(port));
        threads.failed("awa-jmx-db-1", new AssertionError("planted"));

        ClusterStatus shown = statusAssembler.status();

        assertEquals(List.of(Severity.WARNING, Severity.INFO), severities(shown));
        assertSame(shown, statusAssembler.status(), "the status is assembled once per snapshot");
        threads.failed("awa-snmp-db-1", new AssertionError("planted"));
        assertEquals(3, statusAssembler.status().problems().size());
    }

    /** The SNMP agent and the MBeans index a status again whenever they get a new object. */
    @Test
    void returnsTheSameObjectWhileAProblemIsHeldBack() {
        var skipped = new Problem(ProblemCode.TASK_SKIPPED, Severity.WARNING, "db-1", "it is skipped", "check it");
        statusAssembler.setProblems("tasks", List.of(skipped));

        ClusterStatus shown = statusAssembler.status();

        assertEquals(List.of(Severity.INFO), severities(shown));
        assertSame(shown, statusAssembler.status());
        statusAssembler.setProblems("tasks", List.of());
        assertEquals(List.of(), statusAssembler.status().problems());
    }

    @Test
    void showsFailedPartAsUnknownAndKeepsTheOthers() {
        statusAssembler.setSources(
                () -> {
                    throw new IllegalStateException("planted");
                },
                () -> Map.of("report", "a conflict"));

        ClusterStatus shown = statusAssembler.status();

        assertEquals(List.of(Severity.CRITICAL, Severity.WARNING), severities(shown));
        assertEquals(
                "the status of hooks is unknown: java.lang.IllegalStateException: planted",
                shown.problems().get(0).message());
    }

    private static List<Severity> severities(ClusterStatus status) {
        return status.problems().stream().map(Problem::severity).toList();
    }
}
