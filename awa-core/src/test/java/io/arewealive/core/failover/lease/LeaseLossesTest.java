package io.arewealive.core.failover.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.packages.rules.PackageFixture;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseLossesTest {
    private static final long SECOND = 1_000_000_000;

    private final Path root;
    private final LeaseLosses losses;
    private final PackageFixture cluster = new PackageFixture();
    private long nanos;
    private boolean isAnswered = true;

    LeaseLossesTest(@TempDir Path root) {
        this.root = root;
        Supplier<NodeSnapshot> node = () -> new NodeSnapshot(
                cluster.snapshot().status(),
                List.of(),
                null,
                Map.of(),
                true,
                Optional.empty(),
                List.of(),
                0,
                null,
                null,
                Map.of(),
                Optional.empty(),
                false,
                0);
        CommandId id = CommandId.madeAt(0);
        ControllerContext.Store store = (earlier, command, timeout, then) ->
                then.accept(isAnswered ? new Outcome.Done(id, 0, 0, false, 1) : new Outcome.Unknown(id, "no answer"));
        losses = new LeaseLosses(
                "web-1",
                new ControllerContext(1, node, null, store, Optional.empty(), () -> nanos, () -> Instant.EPOCH),
                new CpuThrottling(root));
    }

    private void pass(int seconds) {
        nanos += seconds * SECOND;
        losses.wokeUp(0);
        losses.tick();
    }

    private Problem lose() {
        losses.listener(LeaseLosses.Work.LEADERSHIP).expired("inbox", nanos - 2 * SECOND);
        losses.tick();
        return losses.problem().orElseThrow();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    @Test
    void ownPauseIsAWarningForFiveMinutes() {
        losses.wokeUp(3 * SECOND / 2);

        Problem problem = lose();

        assertEquals(
                "lost the lease of the leadership inbox: this process paused for 1.5 s; the gap was 2.0 s, so a lease of 3 s would have sufficed",
                problem.message());
        assertEquals(Severity.WARNING, problem.severity());
        pass(299);
        assertEquals(Optional.of(problem), losses.problem());
        pass(1);
        assertEquals(Optional.empty(), losses.problem());
        assertTrue(lose().message().contains("no quorum"), "the pause is forgotten");
    }

    @Test
    void lossInMaintenanceIsNoWarning() {
        cluster.startMaintenance("db-1", false);
        losses.wokeUp(2 * SECOND);

        assertEquals(Severity.INFO, lose().severity());
    }

    @Test
    void advisesNoLeaseThatCannotBeSet() {
        isAnswered = false;
        lose();
        pass(500);
        isAnswered = true;
        pass(4);

        assertTrue(
                losses.problem().orElseThrow().message().endsWith("the gap was 506.0 s"), losses.problem()::toString);
    }

    @Test
    void outageIsOneIncidentAndAWarningWhenItRecurs() {
        isAnswered = false;
        assertEquals("lost the lease of the leadership inbox: no quorum confirmed the renewal", lose().message());
        pass(4);
        assertEquals(Severity.INFO, lose().severity());
        isAnswered = true;
        pass(4);

        assertEquals(
                "lost the lease of the leadership inbox, and 1 more: no quorum confirmed the renewal; the gap was 10.0 s, so a lease of 15 s would have sufficed",
                losses.problem().orElseThrow().message());
        assertEquals(Severity.WARNING, lose().severity());
        assertEquals(3, losses.count());
    }

    @Test
    void secondOutageIsNoWarningIfItIsLongEnoughForItsOwnAlert() {
        lose();
        pass(4);
        isAnswered = false;
        lose();
        pass(60);
        isAnswered = true;
        pass(4);

        assertEquals(Severity.INFO, losses.problem().orElseThrow().severity());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "0::/; .; 518; in 90 %",
                "0::/system.slice/a.service; system.slice/a.service; 518; in 90 %",
                "3:cpu,cpuacct:/pods/a; cpu,cpuacct; 518; in 90 %",
                "0::/; .; 502; no quorum",
                "0::/; .; many; no quorum"
            })
    void recentThrottlingIsTheCause(String group, String directory, String throttled, String cause) throws IOException {
        write("proc/self/cgroup", "4:cpuset:/\n" + group);
        write("sys/fs/cgroup/" + directory + "/cpu.stat", "nr_periods 600\nnr_throttled 500\n");
        pass(2);
        write("sys/fs/cgroup/" + directory + "/cpu.stat", "nr_periods 620\nnr_throttled " + throttled);

        String message = lose().message();

        assertTrue(message.contains(cause), message);
    }
}
