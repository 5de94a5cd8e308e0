package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.instance;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.failover.Schedule;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UnfinishedWorkIT {

    @Test
    void workThatIgnoresItsInterruptionAtCloseIsAnEvent() throws InterruptedException {
        int port = Ports.free();
        var begun = new CountDownLatch(3);
        var end = new Semaphore(0);
        Runnable work = () -> {
            begun.countDown();
            end.acquireUninterruptibly();
        };
        try (Awa other = instance("a").port(port).first().set("awa.lease", "1m").start();
                Awa closing = instance("b")
                        .join("127.0.0.1:" + port)
                        .set("awa.lease", "1m")
                        .start()) {
            assertTrue(closing.awaitJoined(Duration.ofMinutes(1)));
            closing.leadership("poll").whileLeader(token -> work.run());
            closing.schedule("export", Schedule.every(Duration.ofSeconds(1)), due -> work.run());
            var locking = new FutureTask<>(
                    () -> closing.failover().tryRun("import", Duration.ofMinutes(1), token -> work.run()));
            new Thread(locking).start();
            assertTrue(begun.await(1, TimeUnit.MINUTES));

            close(closing);

            List<Event> events = await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> other.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                                    .filter(event -> event.details().containsKey("unfinished"))
                                    .toList(),
                            found -> !found.isEmpty());
            assertEquals(
                    "a task or listener of poll, a run of the job export, the task of the lock import",
                    events.get(0).details().get("unfinished"));
            assertEquals(Severity.WARNING, events.get(0).severity());
        } finally {
            end.release(3);
        }
    }

    private static void close(Awa awa) {
        awa.close();
    }
}
