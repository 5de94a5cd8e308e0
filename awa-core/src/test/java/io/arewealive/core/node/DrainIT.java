package io.arewealive.core.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An application drains its own instance. */
class DrainIT {
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private final Instances instances = new Instances();

    @Test
    void drainLastsUntilItIsEnded() {
        Awa awa = instances.join("a");

        awa.drain(HOUR, "heap dump");
        await().atMost(Duration.ofMinutes(1)).until(() -> self(awa).isDrained());
        assertEquals("heap dump", self(awa).maintenance().orElseThrow().reason());

        awa.endDrain();
        await().atMost(Duration.ofMinutes(1)).until(() -> !self(awa).isDrained());
    }

    @Test
    void endDrainLeavesTheWindowOfTheCluster() {
        Awa awa = instances.join("a");
        Maintenance maintenance = awa.maintenance();
        maintenance
                .begin(maintenance.newCommandId(), Optional.empty(), HOUR, "", Duration.ofMinutes(1))
                .orElseThrow();

        awa.endDrain();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> self(awa).maintenance().isPresent());
    }

    private static NodeStatus self(Awa awa) {
        return awa.status().nodes().get(0);
    }
}
