package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.Awa;
import io.arewealive.failover.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SlowShutdownIT {

    static class Importer {
        final Phaser steps = new Phaser(2);

        @WhileLeader("import")
        void consume() {
            steps.arriveAndAwaitAdvance();
        }
    }

    @Test
    void nextLeaderWaitsForATaskThatEndsWithinTheShutdownPhase() throws InterruptedException {
        try (var applications = new Applications()) {
            var staying = applications.start(List.of(), "awa.first=true");
            var stopping = applications.start(List.of(Importer.class), Applications.joining(staying));
            Phaser steps = stopping.getBean(Importer.class).steps;
            awaiting().until(() -> steps.getArrivedParties() == 1);
            Leadership next = staying.getBean(Awa.class).leadership("import");

            var closed = CompletableFuture.runAsync(stopping::close);
            boolean overlaps = next.awaitLeadership(Duration.ofSeconds(15));
            steps.arrive();

            assertFalse(overlaps);
            awaiting().until(() -> closed.isDone() && next.isLeader());
        }
    }
}
