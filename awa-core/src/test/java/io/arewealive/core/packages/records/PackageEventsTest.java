package io.arewealive.core.packages.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R14")
class PackageEventsTest {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private Optional<PackageReport> stored = Optional.empty();
    private final List<ClusterEventDraft> events = new ArrayList<>();

    @Test
    void publishesEachStepOfMoveAndPreviousNodeOnce() {
        report(PackageState.RUNNING, "a", 1, "", "");
        events.clear();

        report(PackageState.HALTING, "a", 1, "", "");
        report(PackageState.HALTED, "a", 1, "", "");
        report(PackageState.STARTING, "b", 2, "", "a");
        report(PackageState.RUNNING, "b", 2, "", "a");
        report(PackageState.DEGRADED, "b", 2, "only a part of it runs", "a");
        report(PackageState.RUNNING, "b", 2, "", "a");

        assertEquals(
                List.of(
                        "info db is being stopped on a",
                        "info db is stopped on a",
                        "info db is being started on b",
                        "info db runs on b, after a",
                        "warning db is degraded on b: only a part of it runs",
                        "info db runs on b"),
                lines());
        assertEquals(
                Map.of("state", "running", "node", "b", "before", "a", "wanted", "run"),
                events.get(3).details());
    }

    @Test
    void reportsNoMoveAfterRestartOnSameNode() {
        report(PackageState.RUNNING, "b", 2, "", "a");
        report(PackageState.FAILED, "b", 2, "its status command ended with exit code 3", "a");
        report(PackageState.STARTING, "b", 2, "", "a");
        report(PackageState.RUNNING, "b", 2, "", "a");
        report(PackageState.RUNNING, "b", 3, "", "b");

        assertEquals(
                List.of(
                        "info db runs on b, after a",
                        "warning db has failed on b: its status command ended with exit code 3",
                        "info db is being started on b",
                        "info db runs on b",
                        "info db runs on b"),
                lines());
    }

    @Test
    void alertsOnceWhileBlockedAndKeepsStartTime() {
        report(PackageState.BLOCKED, "a", 1, "it cannot be stopped (exit code 1): at 12:00", "");
        assertEquals(
                Optional.empty(),
                compare(PackageState.BLOCKED, "a", 1, stored.orElseThrow().problem(), "", NOON.plusSeconds(5)));

        Optional<PackageEvents> repeated =
                compare(PackageState.BLOCKED, "a", 1, Optional.of("exit code 1: at 12:10"), "", NOON.plusSeconds(10));

        assertEquals(List.of(), repeated.orElseThrow().notices());
        assertEquals(NOON, repeated.get().report().since());
        assertEquals(
                Optional.of("exit code 1: at 12:10"), repeated.get().report().problem());
        assertEquals(List.of("critical db is blocked on a: it cannot be stopped (exit code 1): at 12:00"), lines());
    }

    @Test
    void alertsOnceWhilePackageFailsOnAllNodes() {
        report(PackageState.FAILED, "a", 1, "no licence", "");
        PackageEvents missed = PackageEvents.missed("db", stored.orElseThrow());
        stored = Optional.of(missed.report());
        events.clear();

        for (int token = 2; token < 5; token++) {
            report(PackageState.STARTING, "b", token, "", "a");
            report(PackageState.FAILING, "b", token, "no licence", "a");
            report(PackageState.FAILED, "b", token, "no licence", "a");
        }
        assertEquals(List.of(), lines());
        assertTrue(stored.orElseThrow().isMissed());

        report(PackageState.STARTING, "b", 5, "", "a");
        report(PackageState.RUNNING, "b", 5, "", "a");
        report(PackageState.FAILED, "b", 5, "no licence", "a");

        assertEquals(List.of("info db runs on b, after a", "warning db has failed on b: no licence"), lines());
    }

    @Test
    void readsStoredReport() {
        var report = new PackageReport(
                PackageState.FAILED,
                "a",
                7,
                NOON,
                List.of("b is not online"),
                Optional.of("no licence"),
                Optional.of("b"),
                true,
                "sha256:1",
                "");

        assertEquals(Optional.of(report), PackageRecords.REPORTS.find("db", PackageRecords.REPORTS.write(report)));
    }

    private List<String> lines() {
        return events.stream()
                .map(event -> event.severity().word() + " " + event.message())
                .toList();
    }

    private void report(PackageState state, String node, long token, String problem, String before) {
        PackageEvents result = compare(
                        state, node, token, Optional.of(problem).filter(text -> !text.isEmpty()), before, NOON)
                .orElseThrow();
        stored = Optional.of(result.report());
        events.addAll(result.notices());
    }

    private Optional<PackageEvents> compare(
            PackageState state, String node, long token, Optional<String> problem, String before, Instant since) {
        var report = new PackageReport(
                state,
                node,
                token,
                since,
                List.of(),
                problem,
                Optional.of(before).filter(text -> !text.isEmpty()),
                false,
                "",
                "");
        return PackageEvents.of("db", report, stored, true);
    }
}
