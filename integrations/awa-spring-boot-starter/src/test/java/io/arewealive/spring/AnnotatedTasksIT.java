package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;

class AnnotatedTasksIT {

    @AutoClose
    private final Applications applications = new Applications();

    /** Records what the tasks of one application do. */
    static class Journal implements AutoCloseable {
        final List<String> events = new CopyOnWriteArrayList<>();
        final List<Instant> reports = new CopyOnWriteArrayList<>();

        @Override
        public void close() {
            events.add("beans closed");
        }
    }

    static class Tasks {
        private final Journal journal;

        Tasks(Journal journal) {
            this.journal = journal;
        }

        @LeaderOnly
        void onLeader(Runnable work) {
            work.run();
        }

        @WhileLeader(value = "${queue:inbox}", balancingGroup = "${group:}")
        void consume(long token) throws InterruptedException {
            journal.events.add(token > 0 ? "consuming" : "no token");
            try {
                new CountDownLatch(1).await();
            } finally {
                journal.events.add("interrupted");
            }
        }

        @ClusterScheduled(name = "report", cron = "${report:-}")
        void report(Instant due) {
            journal.reports.add(due);
        }
    }

    /** Delays the readiness until an election has taken place, in which tasks that began too early would have been candidates. */
    static class SlowStart {
        @Bean
        ApplicationRunner runner(Awa awa, Tasks tasks, Journal journal) {
            return arguments -> {
                assertTrue(awa.failover().leadership("application").awaitLeadership(Duration.ofMinutes(1)));
                tasks.onLeader(() -> journal.events.add("too early"));
                journal.events.add("ready");
            };
        }
    }

    @Test
    void leaderTaskJoinsItsBalancingGroup() throws InterruptedException {
        var application = applications.start(List.of(Journal.class, Tasks.class), "awa.first=true", "group=queues");
        Awa awa = application.getBean(Awa.class);
        assertTrue(awa.awaitJoined(Duration.ofMinutes(1)));

        awaiting()
                .until(
                        () -> awa.keyValue()
                                .getText("awa/candidate/inbox/" + awa.id())
                                .orElse(""),
                        text -> text.contains("\"group\":\"queues\""));
    }

    @Test
    void tasksKeepTheProcessAliveUntilShutdown() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        var application = applications.start(List.of(Journal.class, Tasks.class), "awa.first=true");
        List<Thread> keepers = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && thread.getName().startsWith("awa-") && !before.contains(thread))
                .toList();
        assertEquals(1, keepers.size(), keepers::toString);

        application.close();

        awaiting().until(() -> !keepers.get(0).isAlive());
    }

    @Test
    void tasksRunOnOneInstanceBetweenReadinessAndShutdown() throws Exception {
        var first = applications.start(
                List.of(Journal.class, Tasks.class, SlowStart.class), "awa.first=true", "awa.lease=1m");
        Journal journal = first.getBean(Journal.class);
        Tasks tasks = first.getBean(Tasks.class);
        awaiting().until(() -> journal.events.contains("consuming") && runs(tasks));
        var second = applications.start(
                List.of(Journal.class, Tasks.class),
                Applications.joining(first),
                "spring.main.lazy-initialization=true",
                "report=* * * * * *");
        Journal successor = second.getBean(Journal.class);
        awaiting().until(() -> !successor.reports.isEmpty());
        assertEquals(List.of(), successor.events);

        var shutdown = new Thread(first::close);
        tasks.onLeader(() -> {
            shutdown.start();
            awaiting().until(() -> successor.events.contains("consuming"));

            assertFalse(runs(second.getBean(Tasks.class)), "the leadership stays until the running call ends");
            journal.events.add("call ended");
        });
        shutdown.join();

        assertEquals(List.of("ready", "consuming", "interrupted", "call ended", "beans closed"), journal.events);
        assertEquals(List.of(), journal.reports);
        awaiting().until(() -> runs(second.getBean(Tasks.class)));

        second.stop();
        assertFalse(runs(second.getBean(Tasks.class)));
        second.start();
        awaiting()
                .until(() -> successor.events.equals(List.of("consuming", "interrupted", "consuming"))
                        && runs(second.getBean(Tasks.class)));
    }

    private static boolean runs(Tasks tasks) {
        var hasRun = new AtomicBoolean();
        tasks.onLeader(() -> hasRun.set(true));
        return hasRun.get();
    }

    static class LeasedJob {
        final List<Duration> leases = new CopyOnWriteArrayList<>();
        private final Awa awa;

        LeasedJob(Awa awa) {
            this.awa = awa;
        }

        @ClusterScheduled(name = "leased", cron = "* * * * * *", lease = "${lease}")
        void work(JobRun run) {
            awa.keyValue().leases().stream()
                    .filter(lease -> lease.lease() == run.token())
                    .forEach(lease -> leases.add(lease.timeToLive()));
        }
    }

    @Test
    void jobHasItsConfiguredLeaseAndReadsItsToken() {
        LeasedJob job = applications
                .start(List.of(LeasedJob.class), "awa.first=true", "lease=1m")
                .getBean(LeasedJob.class);

        awaiting().until(() -> !job.leases.isEmpty());

        assertEquals(Duration.ofSeconds(77), job.leases.get(0), "the lease, a sixth, a tenth and a second");
    }

    static class SlowJob {
        final CountDownLatch mayEnd = new CountDownLatch(1);
        private final Journal journal;

        SlowJob(Journal journal) {
            this.journal = journal;
        }

        @ClusterScheduled(name = "slow", fixedDelay = "#{2 * 500}", retries = 1, retryDelay = "0s", lease = "1m")
        void work(JobRun run) throws InterruptedException {
            if (run.attempt() == 1) {
                throw new IllegalStateException("expected by this test");
            }
            journal.events.add("retried");
            mayEnd.await();
            journal.events.add("finished");
        }
    }

    @Test
    void shutdownLetsRunFinishBeforeBeansAreClosed() throws InterruptedException {
        var context = applications.start(List.of(Journal.class, SlowJob.class), "awa.first=true");
        Journal journal = context.getBean(Journal.class);
        SlowJob job = context.getBean(SlowJob.class);
        TaskLifecycle lifecycle = context.getBean(TaskLifecycle.class);
        awaiting().until(() -> journal.events.contains("retried"));

        var shutdown = new Thread(context::close);
        shutdown.start();
        awaiting().until(() -> !lifecycle.isRunning());
        job.mayEnd.countDown();
        shutdown.join();

        assertEquals(List.of("retried", "finished", "beans closed"), journal.events);
    }

    @Test
    void disabledStarterHasNoNodeAndSkipsAnnotatedMethods() {
        var context =
                applications.start(List.of(Journal.class, Tasks.class), "awa.enabled=false", "awa.http.path=/awa");

        assertEquals(0, context.getBeanNamesForType(Awa.class).length);
        assertFalse(runs(context.getBean(Tasks.class)));
    }

    static class FinalMethod {
        @LeaderOnly
        final void work() {}
    }

    static class WrongParameter {
        @WhileLeader("work")
        void work(String token) {}
    }

    static class SameJobName {
        @ClusterScheduled(name = "work", cron = "@daily")
        void work() {}

        @ClusterScheduled(name = "work", cron = "@hourly")
        void workAgain() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {FinalMethod.class, WrongParameter.class, SameJobName.class})
    void invalidMethodStopsStart(Class<?> bean) {
        var failure =
                assertThrows(IllegalStateException.class, () -> applications.start(List.of(bean), "awa.first=true"));

        assertTrue(failure.getMessage().contains(bean.getName() + ".work"), failure::getMessage);
    }
}
