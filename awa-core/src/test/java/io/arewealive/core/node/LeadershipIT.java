package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leaderships of embedded nodes, with real connections, logs and disks. */
class LeadershipIT {

    @TempDir
    Path directory;

    /** The lease is long because the first claim in a new JVM is slow, and can use up the default lease under Wine. */
    @Test
    @Tag("smoke")
    @Tag("C2")
    @Tag("C5")
    @Tag("C8")
    void nextCandidateTakesOverAndKeepsLeadership() {
        var notified = new ConcurrentHashMap<String, List<Long>>();
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withLongLease().startAll(18_300, "a", "b", "c")) {
            Map<String, Leadership> leaderships = new TreeMap<>();
            cluster.nodes.forEach((name, awa) -> leaderships.put(name, join(name, awa, notified)));
            String first = leader(leaderships);
            long token = leaderships.get(first).token().orElseThrow();
            awaitNotified(notified, first, 0L, token);

            cluster.node(first).close();
            awaitNotified(notified, first, 0L, token, 0L);
            assertTrue(leaderships.remove(first).token().isEmpty());
            String second = leader(leaderships);
            long next = leaderships.get(second).token().orElseThrow();
            assertTrue(next > token, token + " then " + next);
            awaitNotified(notified, second, 0L, next);

            notified.remove(first);
            Awa restarted = cluster.start(first, 18_300 + "abc".indexOf(first), false, 18_300 + "abc".indexOf(second));
            leaderships.put(first, join(first, restarted, notified));
            awaitNotified(notified, first, 0L);
            awaiting().untilAsserted(() -> assertEquals(Set.of("a", "b", "c"), candidates(cluster.node(second))));
            assertEquals(
                    OptionalLong.of(next), leaderships.get(second).token(), "the current leader keeps the leadership");
        }
    }

    /** A busy machine may exceed the timeout, but not for all candidates. */
    @Test
    void candidateClosesWithoutWaitingForItsTimeout() {
        try (var cluster = new TestCluster(directory, Transport.TCP);
                var timeouts = new LogLines("could not withdraw from all leaderships")) {
            cluster.startAll(18_305, "a", "b", "c");
            Leadership held = cluster.node("a").failover().leadership("import");
            awaiting().until(held::isLeader);
            cluster.node("b").failover().leadership("import");
            cluster.node("c").failover().leadership("import");
            awaiting().untilAsserted(() -> assertEquals(Set.of("a", "b", "c"), candidates(cluster.node("a"))));

            cluster.node("c").close();
            cluster.node("b").close();

            assertTrue(timeouts.count() < 2, "both candidates waited for the timeout");
        }
    }

    @Test
    @Tag("C10")
    void nodeWithoutTaskYieldsToNodeWithTask() {
        var attempts = new AtomicInteger();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_480, "a", "b", "c")) {
            Leadership withoutTask = cluster.node("a").failover().leadership("queue");
            awaiting().until(withoutTask::isLeader); // while no candidate has a task, candidates without one are equal

            cluster.node("b").failover().leadership("queue").whileLeader(token -> {
                if (attempts.incrementAndGet() == 1) {
                    throw new IllegalStateException("the queue is not there yet");
                }
                Thread.sleep(Duration.ofDays(1).toMillis());
            });

            awaiting().until(() -> {
                assertFalse(
                        attempts.get() > 0 && withoutTask.isLeader(), "a candidate without a task became leader again");
                return attempts.get() == 2;
            });
            for (Awa node : cluster.nodes.values()) {
                awaiting().until(() -> node.failover().leaderOf("queue"), Optional.of("b")::equals);
            }
            List<String> candidates = cluster.node("c").status().leaderships().stream()
                    .filter(each -> each.name().equals("queue"))
                    .flatMap(each -> each.candidates().stream())
                    .toList();
            assertEquals(List.of("a", "b"), candidates, "leaderOf does not create a candidate");

            cluster.node("b").close();
            awaiting().until(withoutTask::isLeader);
        }
    }

    @Test
    @Tag("C19")
    void runsEachDueTimeOnceDespiteNodeLoss() {
        List<Instant> ran = new CopyOnWriteArrayList<>();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_310, "a", "b", "c")) {
            cluster.nodes.forEach(
                    (name, awa) -> awa.failover().schedule("tick", Schedule.every(Duration.ofSeconds(1)), ran::add));
            awaiting().until(() -> ran.size() >= 3);

            cluster.node("b").close();
            int before = ran.size();
            awaiting().until(() -> ran.size() >= before + 3);

            assertEquals(ran.size(), Set.copyOf(ran).size(), () -> "a due time ran twice: " + ran);
            awaiting()
                    .until(() -> cluster.node("a").status().schedules().stream()
                            .anyMatch(run -> run.name().equals("tick") && run.outcome() == RunState.DONE));
        }
    }

    @Test
    @Tag("C8")
    void lockHasOneHolderAndIncreasingTokens() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_320, "a", "b", "c")) {
            Duration atMost = Duration.ofMinutes(1);
            ClusterLock first = awaiting()
                    .until(() -> cluster.node("a").failover().tryLock("cleanup", atMost), Optional::isPresent)
                    .orElseThrow();
            assertTrue(first.isHeld());
            assertEquals(Optional.empty(), cluster.node("b").failover().tryLock("cleanup", atMost));
            assertFalse(cluster.node("c")
                    .failover()
                    .tryRun("cleanup", atMost, token -> fail("the lock is held elsewhere")));

            assertThrows(
                    IllegalArgumentException.class,
                    () -> cluster.node("a").failover().leadership(".."));
            Leadership report = cluster.node("a").failover().leadership("report");
            awaiting().until(report::isLeader);
            report.close();
            assertFalse(report.isLeader());

            first.close();
            assertFalse(first.isHeld());
            List<Long> tokens = new CopyOnWriteArrayList<>();
            awaiting().until(() -> cluster.node("c").failover().tryRun("cleanup", atMost, tokens::add));
            assertTrue(tokens.get(0) > first.token(), tokens + " after " + first.token());

            ClusterLock last = awaiting()
                    .until(() -> cluster.node("b").failover().tryLock("cleanup", atMost), Optional::isPresent)
                    .orElseThrow();
            last.closeAfter(Duration.ofSeconds(1));
            assertFalse(last.isHeld());
            awaiting()
                    .until(() -> cluster.node("a")
                            .failover()
                            .tryLock("cleanup", atMost)
                            .isPresent());
        }
    }

    private static Set<String> candidates(Awa viewer) {
        return viewer.status().leaderships().stream()
                .flatMap(each -> each.candidates().stream())
                .collect(Collectors.toSet());
    }

    private static void awaitNotified(Map<String, List<Long>> notified, String node, Long... tokens) {
        List<Long> expected = List.of(tokens);
        awaiting().until(() -> notified.getOrDefault(node, List.of()), expected::equals);
    }

    private static Leadership join(String name, Awa awa, Map<String, List<Long>> notified) {
        Leadership leadership = awa.failover().leadership("report");
        leadership.addListener((isLeader, token) -> {
            assertEquals(isLeader, token != 0);
            notified.computeIfAbsent(name, unused -> new CopyOnWriteArrayList<>())
                    .add(token);
        });
        return leadership;
    }

    private static String leader(Map<String, Leadership> leaderships) {
        List<String> leaders = new ArrayList<>();
        awaiting().until(() -> {
            leaders.clear();
            leaderships.forEach((name, leadership) -> {
                if (leadership.isLeader()) {
                    leaders.add(name);
                }
            });
            return !leaders.isEmpty();
        });
        assertEquals(1, leaders.size(), leaders::toString);
        return leaders.get(0);
    }
}
