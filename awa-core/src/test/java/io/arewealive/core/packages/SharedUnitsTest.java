package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.packages.rules.SharedUnits;
import io.arewealive.failover.PackageChange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R16")
class SharedUnitsTest {
    private static final Map<String, List<String>> UNITS = Map.of(
            "app",
            List.of("systemd:web"),
            "db",
            List.of("systemd:sql", "systemd:web"),
            "mail",
            List.of("systemd:exim"));

    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);

    /** The simulated servers run only db. */
    private void define(String name) {
        cluster.operate(operations -> operations.define(name, Map.of("preferred_owner", "n1")));
    }

    private Map<String, String> conflicts() {
        return SharedUnits.conflicts(
                UNITS, PackagesSnapshot.read(cluster.records(), cluster.view().status(), Map.of(), cluster.wall()));
    }

    @Test
    void the_later_package_waits() {
        Stream.of("db", "app", "mail").forEach(this::define);

        assertEquals(Map.of("app", "systemd:web belongs to the package db; remove it from one of them"), conflicts());
    }

    @Test
    @Tag("slow")
    void the_unit_stays_with_its_package_during_a_move_and_after_a_new_definition() {
        define("db");
        cluster.run(20);
        define("app");
        define("db");

        cluster.change(PackageChange.move("db", "n2"));
        for (int tick = 0; tick < 100; tick++) {
            cluster.tick();
            assertEquals(Set.of("app"), conflicts().keySet());
        }
    }

    @Test
    void a_halted_package_leaves_its_unit_to_the_other() {
        define("db");
        cluster.run(20);
        define("app");

        cluster.change(PackageChange.stop("db"));
        assertEquals(Set.of("app"), conflicts().keySet());
        cluster.run(20);

        assertEquals(Map.of(), conflicts());
    }
}
