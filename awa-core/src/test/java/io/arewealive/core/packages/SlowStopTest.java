package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.failover.PackageChange;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A unit needs longer to stop than the 100 seconds of its package. */
@Tag("R16")
class SlowStopTest {
    private SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);

    private SimHost start(SimCluster.Fence fence, long stopSeconds) {
        cluster = new SimCluster(1, fence);
        cluster.hosts.forEach(host -> host.unitStopSeconds = stopSeconds);
        cluster.define(Map.of("stop_timeout", "100", "preferred_owner", "n1 n2"));
        cluster.run(20);
        assertEquals(cluster.hosts.subList(0, 1), cluster.running());
        return cluster.hosts.get(0);
    }

    private void move() {
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"NONE", "AGENT", "WATCHDOG"})
    void a_move_waits_for_the_unit_without_a_fence_a_reset_or_an_alert(SimCluster.Fence fence) {
        SimHost holder = start(fence, 250);

        move();
        cluster.run(240);
        assertEquals(List.of(holder), cluster.running());
        assertEquals(List.of(), cluster.alarms());
        assertEquals(
                Optional.of("its stop waits for db.service"), cluster.shown().problem());
        cluster.run(30);

        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
        assertTrue(holder.server.isPresent());
        assertEquals(List.of(), cluster.alerts);
    }

    @Test
    @Tag("slow")
    void it_is_critical_after_five_minutes_and_fails_after_twenty_five() {
        SimHost holder = start(SimCluster.Fence.AGENT, 3_600);

        move();
        cluster.run(310);
        assertEquals(
                List.of("to kill it, run on n1: systemctl kill -s KILL 'db.service'"),
                cluster.problems().stream()
                        .filter(problem -> problem.severity() == Severity.CRITICAL)
                        .map(Problem::remedy)
                        .toList());
        cluster.run(1_180);
        assertEquals(List.of(holder), cluster.running());
        cluster.run(45);

        assertEquals(List.of("n2 fences n1"), cluster.checks.fences);
    }

    @Test
    @Tag("slow")
    void a_standby_that_closes_slowly_delays_no_command() {
        start(SimCluster.Fence.AGENT, 0);
        closeSlowly(cluster.hosts.get(2));

        move();
        cluster.run(120);

        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
    }

    @Test
    @Tag("slow")
    void a_standby_whose_status_fails_during_its_shutdown_is_not_fenced() {
        start(SimCluster.Fence.AGENT, 0);
        SimHost standby = cluster.hosts.get(2);
        closeSlowly(standby);
        standby.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.HANG);

        move();
        cluster.run(200);
        assertEquals(
                Optional.of("it may also run on n3: its node is online, but has not reported whether it runs there"),
                cluster.shown().problem());
        standby.stopsOtherPackage = false;
        cluster.run(200);

        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    @Tag("slow")
    void a_closing_standby_whose_status_recovers_releases_the_command() {
        start(SimCluster.Fence.AGENT, 0);
        SimHost standby = cluster.hosts.get(2);
        closeSlowly(standby);
        standby.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.HANG);
        move();
        cluster.run(200);

        standby.behaviors.clear();
        cluster.run(120);

        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
        assertEquals(List.of(), cluster.criticalProblems());
    }

    private void closeSlowly(SimHost host) {
        host.stopsOtherPackage = true;
        host.server.orElseThrow().close();
        cluster.run(5);
    }

    @Test
    @Tag("slow")
    void a_failed_package_has_only_its_time_limit() {
        SimHost holder = start(SimCluster.Fence.AGENT, 250);

        holder.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.FAIL);
        cluster.run(130);

        assertEquals(List.of("n2 fences n1"), cluster.checks.fences);
    }

    @Test
    @Tag("slow")
    void an_earlier_version_reads_the_record_as_that_of_a_frozen_run() {
        start(SimCluster.Fence.NONE, 250);
        move();
        cluster.run(10);

        Presence stored = cluster.view().stoppingSlowly().orElseThrow();

        assertFalse(stored.run().isFrozen());
        assertTrue(PresenceRecords.PRESENCES.write(stored).text().contains("\"frozen\":true"));
    }

    static Stream<Arguments> faults() {
        return Stream.of(SimCluster.Fence.NONE, SimCluster.Fence.AGENT, SimCluster.Fence.WATCHDOG)
                .flatMap(fence -> Stream.of("cut", "quorum", "kill", "restart", "pause")
                        .flatMap(fault -> Stream.of(10, 130).map(second -> Arguments.of(fence, fault, second))));
    }

    @Test
    @Tag("slow")
    void a_host_that_is_lost_during_the_stop_blocks_a_package_without_a_fence() {
        a_fault_during_the_stop_causes_no_second_run(SimCluster.Fence.NONE, "cut", 10);
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("faults")
    void a_fault_during_the_stop_causes_no_second_run(SimCluster.Fence fence, String fault, int second) {
        SimHost holder = start(fence, 400);
        move();
        cluster.run(second);

        switch (fault) {
            case "cut" -> holder.cut(420);
            case "quorum" -> {
                holder.cut(420);
                cluster.hosts.get(1).cut(30);
            }
            case "pause" -> holder.pauseServer(420);
            default -> holder.killServer();
        }
        if (fault.equals("restart")) {
            holder.startServer();
        }
        cluster.run(260);
        // A restarted server does not vouch for the watchdog of its predecessor, so the others wait until its host is
        // back.
        boolean isReleased = fence.isReal() && !(fence == SimCluster.Fence.WATCHDOG && fault.equals("restart"));
        assertEquals(isReleased, cluster.running().contains(cluster.hosts.get(1)));
        assertEquals(isReleased, cluster.criticalProblems().isEmpty(), cluster.problems()::toString);
        holder.startServer();
        cluster.run(200);

        assertEquals(0, cluster.checks.overlaps());
        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
    }

    @Test
    @Tag("slow")
    void a_failed_stop_no_longer_counts_once_the_watchdog_has_reset_its_host() {
        cluster = new SimCluster(1, SimCluster.Fence.WATCHDOG);
        cluster.hosts.get(0).unitStopSeconds = 400;
        cluster.define(Map.of("preferred_owner", "n1 n2"));
        cluster.run(20);
        cluster.hosts.get(0).killServer();

        cluster.run(30);
        int alerts = cluster.alerts.size();
        cluster.run(20);

        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
        assertEquals(List.of(), cluster.criticalProblems());
        assertEquals(alerts, cluster.alerts.size());
    }
}
