package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageChange;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R16")
class UnservedPackagesTest {

    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);

    private Optional<Change> alarm() {
        return UnservedPackages.record(
                SimCluster.NAME, cluster.records(), cluster.view().status(), cluster.wall());
    }

    @Test
    @Tag("slow")
    void packageWithoutACandidateAlarmsOnce() {
        cluster.hosts.forEach(host -> host.hasControl = false);
        cluster.define(Map.of());
        cluster.run(10);
        assertEquals(
                List.of("it is not running on any node"),
                cluster.criticalProblems().stream()
                        .map(text -> text.replaceAll(";.*", ""))
                        .toList());

        cluster.apply("n1", alarm().orElseThrow().firstTransaction()).orElseThrow();
        assertEquals(
                List.of(Severity.CRITICAL),
                cluster.alerts.stream().map(each -> each.event().severity()).toList());
        assertEquals(Optional.empty(), alarm());
    }

    @Test
    @Tag("slow")
    void packageThatRunsOrWasStoppedDoesNotAlarm() {
        cluster.define(Map.of());
        cluster.run(20);
        assertEquals(Optional.empty(), alarm());
        cluster.change(PackageChange.stop(SimCluster.NAME));
        cluster.run(10);
        assertEquals(Optional.empty(), alarm());
    }
}
