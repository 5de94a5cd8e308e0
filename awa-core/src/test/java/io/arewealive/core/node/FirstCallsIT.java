package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvValue;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls that directly follow the start of a new cluster. */
class FirstCallsIT {

    private final Instances instances = new Instances();

    @AfterEach
    void close() {
        instances.close();
    }

    @Test
    void taskRunsUnderItsLock() throws Exception {
        assertTrue(instances.start("a").tryRun("cleanup", Duration.ofMinutes(5), token -> {}));
    }

    @Test
    void awaitedLockIsHeld() throws InterruptedException {
        LockAttempt attempt =
                instances.start("a").failover().awaitLock("migration", Duration.ofMinutes(1), Duration.ofMinutes(1));

        assertTrue(attempt.acquired().orElseThrow().isHeld());
    }

    @Test
    void keyIsWritten() {
        assertEquals(
                "done",
                instances.start("a").keyValue().set("key", KvValue.of("1")).explain());
    }

    @Test
    void keyIsRead() {
        assertEquals(Optional.empty(), instances.start("a").keyValue().getText("key"));
    }

    @Test
    void operationsSeeTheRegistrationAndRemovalOfAJob() {
        Awa awa = instances.start("a");
        var ran = new CompletableFuture<Instant>();
        Schedule rarely = Schedule.every(Duration.ofDays(300));

        awa.schedule("report", rarely, ran::complete);
        awa.jobs().runNow("report").orElseThrow();
        awaiting().until(ran::isDone);

        Registration other = awa.schedule("export", rarely, due -> {});
        awa.jobs().pause("export").orElseThrow();
        other.close();
        awa.jobs().forget("export").orElseThrow();
    }
}
