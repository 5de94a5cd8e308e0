package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.PackageChange;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Maintenance of the node that runs a package, while other nodes cannot start it. */
@Tag("R16")
class DrainTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);
    private final SimHost n1 = cluster.hosts.get(0);
    private final SimHost n2 = cluster.hosts.get(1);
    private final SimHost n3 = cluster.hosts.get(2);

    private void define(String startSeconds) {
        cluster.define(Map.of("preferred_owner", "n1 n2 n3", "start_timeout", startSeconds));
        cluster.run(60);
    }

    private static void breakStart(SimHost.Behavior how, SimHost... hosts) {
        Stream.of(hosts).forEach(host -> host.behaviors.put(SimHost.Word.START, how));
    }

    private long starts(SimHost host) {
        return cluster.trace.stream()
                .filter(line -> line.endsWith(host + " starts the package"))
                .count();
    }

    private List<String> pending() {
        return cluster.problems().stream()
                .filter(problem -> problem.code() == ProblemCode.PACKAGE_CHANGE_PENDING)
                .map(Problem::message)
                .toList();
    }

    @Test
    @Tag("slow")
    void the_only_node_on_which_it_works_keeps_it_until_an_operator_moves_it() {
        breakStart(SimHost.Behavior.FAIL, n1, n2);
        define("3");

        n3.isInMaintenance = true;
        cluster.run(90);
        assertEquals(List.of(n3), cluster.running());
        assertEquals(1, starts(n3));
        assertEquals(
                List.of("n3 is not drained: the package stays there, because its last start has failed on n1, n2"),
                pending());

        n2.behaviors.clear();
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        cluster.run(20);
        assertEquals(List.of(n2), cluster.running());
        assertEquals(List.of(), pending());
    }

    @Test
    @Tag("slow")
    void a_preferred_node_whose_start_has_failed_is_passed_over() {
        breakStart(SimHost.Behavior.FAIL, n1);
        define("3");
        cluster.run(30);

        n2.isInMaintenance = true;
        cluster.run(20);

        assertEquals(List.of(n3), cluster.running());
        assertEquals(1, starts(n1));
    }

    /** The second case takes longer than the pause after a failure. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"FAIL, 3, 30", "HANG, 70, 240"})
    void it_returns_if_all_destinations_fail(SimHost.Behavior how, String startSeconds, int seconds) {
        define(startSeconds);
        breakStart(how, n2, n3);

        n1.isInMaintenance = true;
        cluster.run(seconds + 60L);

        assertEquals(List.of(n1), cluster.running());
        assertEquals(2, starts(n1));
        assertEquals(List.of(ProblemCode.PACKAGE_CHANGE_PENDING), cluster.alarms());
    }

    @Test
    @Tag("slow")
    void it_returns_if_it_ends_right_after_each_start() {
        define("3");
        n1.isInMaintenance = true;

        for (int second = 0; second < 60; second++) {
            cluster.run(1);
            n2.programRuns = false;
            n3.programRuns = false;
        }

        assertEquals(List.of(n1), cluster.running());
    }

    @Test
    @Tag("slow")
    void it_does_not_return_once_the_move_has_succeeded() {
        define("3");
        n1.isInMaintenance = true;
        cluster.run(80);

        breakStart(SimHost.Behavior.FAIL, n2, n3);
        n2.programRuns = false;
        cluster.run(100);

        assertEquals(1, starts(n1));
    }

    @Test
    @Tag("slow")
    void a_restarted_node_is_a_destination_again() {
        breakStart(SimHost.Behavior.FAIL, n1, n2);
        define("3");
        n3.isInMaintenance = true;

        n1.behaviors.clear();
        n1.killServer();
        n1.startServer();
        cluster.run(30);

        assertEquals(List.of(n1), cluster.running());
    }
}
