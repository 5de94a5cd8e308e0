package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.packages.records.Definitions;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes that a package lists, after a rename or a replacement. */
@Tag("R16")
class RenameTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);
    private final SimHost n1 = cluster.hosts.get(0);
    private final SimHost n2 = cluster.hosts.get(1);

    private void restrictTo(String... nodes) {
        cluster.operate(operations -> new Change(PackageRecords.DEFINITIONS.writeAt(
                0, SimCluster.NAME, Definitions.restricted(PackageDefinition.DEFAULT, List.of(nodes)))));
        cluster.run(20);
    }

    @Test
    void a_package_keeps_running_on_its_renamed_node() {
        restrictTo("n1");

        n1.name = "web";
        for (int tick = 0; tick < 100; tick++) {
            cluster.tick();
            assertEquals(List.of(n1), cluster.running());
        }

        assertEquals(List.of("web"), cluster.view().definition().nodes());
    }

    @Test
    void a_node_that_takes_the_former_name_is_not_listed() {
        restrictTo("n1");

        n1.name = "n2";
        n2.name = "n1";
        cluster.run(30);

        assertEquals(List.of(n1), cluster.running());
    }

    @Test
    void a_replacement_matches_the_new_name_and_can_be_renamed_again() {
        restrictTo("n1");
        n1.name = "web";
        cluster.run(5);

        n1.server.orElseThrow().close();
        cluster.run(20);
        SimHost replacement = cluster.replace(n1);
        cluster.run(20);
        replacement.name = "www";
        cluster.run(20);

        assertEquals(List.of(replacement), cluster.running());
    }

    @Test
    void bindings_and_bans_follow() {
        cluster.define(Map.of());
        cluster.run(1);
        cluster.change(PackageChange.move(SimCluster.NAME, "n1"));
        cluster.change(PackageChange.ban(SimCluster.NAME, "n2", Duration.ofHours(1)));
        cluster.run(20);

        n1.name = "a";
        n2.name = "b";
        cluster.run(5);

        assertEquals(Optional.of("a"), cluster.view().desired().move());
        assertEquals(Set.of("b"), cluster.view().desired().ban().keySet());
    }
}
