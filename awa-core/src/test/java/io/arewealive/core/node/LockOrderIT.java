package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.ClusterLock;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order in which waiting callers get a lock, and its release by a node that stops. */
class LockOrderIT {
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void waitersAreServedInOrderAndClosingNodeReleasesItsLocks(@TempDir Path directory) throws Exception {
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withLongTimeout().startAll(Ports.free(), "a", "b", "c")) {
            Awa a = cluster.node("a");
            ClusterLock held = a.failover().tryLock("order:42", HOUR).orElseThrow();
            List<String> served = new CopyOnWriteArrayList<>();
            List<String> waiters = List.of("c", "b", "a", "c");
            for (int count = 1; count <= waiters.size(); count++) {
                Awa node = cluster.node(waiters.get(count - 1));
                new Thread(new FutureTask<>(() -> take(node, served))).start();
                awaiting()
                        .until(
                                () -> a.keyValue()
                                        .list("awa/lock-waiter/order:42")
                                        .orElseThrow()
                                        .children()
                                        .size(),
                                Predicate.isEqual(count));
            }
            held.close();
            take(a, served);
            assertEquals(List.of("c", "b", "a", "c", "a"), served);

            Awa stopping = cluster.node("c");
            assertTrue(stopping.failover().tryRun("cleanup", HOUR, token -> {}));
            stopping.close();
            awaiting().until(() -> a.failover().tryLock("cleanup", HOUR).isPresent());
        }
    }

    @Test
    void waitersOfALongerNameDoNotDelayALock(@TempDir Path directory) throws Exception {
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withLongTimeout().startAll(Ports.free(), "a")) {
            Awa a = cluster.node("a");
            ClusterLock held = a.failover().tryLock("order:42", HOUR).orElseThrow();
            var waiter = new FutureTask<>(() -> take(a, new CopyOnWriteArrayList<>()));
            new Thread(waiter).start();
            awaiting()
                    .until(() -> a.keyValue()
                            .list("awa/lock-waiter/order:42")
                            .orElseThrow()
                            .exists());

            assertTrue(a.failover()
                    .awaitLock("order:4", HOUR, Duration.ofSeconds(30))
                    .acquired()
                    .isPresent());

            assertFalse(waiter.isDone());
            held.close();
            assertTrue(waiter.get() > held.token());
        }
    }

    private static long take(Awa node, List<String> served) throws InterruptedException {
        try (ClusterLock lock = node.failover()
                .awaitLock("order:42", HOUR, Duration.ofMinutes(1))
                .acquired()
                .orElseThrow()) {
            served.add(node.status().viewer());
            return lock.token();
        }
    }
}
