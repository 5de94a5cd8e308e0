package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.PackageChange;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R16")
class NewAddressTest {
    @Test
    void an_address_that_waits_for_the_next_start_is_shown_as_such() {
        var cluster = new SimCluster(1, SimCluster.Fence.NONE);
        cluster.define(Map.of("preferred_owner", "n1", "ip_1", "192.0.2.1"));
        cluster.run(20);

        cluster.define(Map.of("ip_1", "192.0.2.1", "ip_2", "192.0.2.2"));
        cluster.run(5);
        assertEquals(
                Optional.of("it gets 192.0.2.2/32 only at its next start"),
                cluster.shown().problem());
        assertEquals(
                List.of(ProblemCode.PACKAGE_CHANGE_PENDING),
                cluster.problems().stream().map(Problem::code).toList());

        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        cluster.run(20);
        assertEquals(Optional.empty(), cluster.shown().problem());
    }
}
