package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.JobInterceptor;
import io.arewealive.spring.InMemoryAwaIT.InMemoryNode;
import io.arewealive.test.InMemoryAwa;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** What each form of an annotated method registers with the node. */
class TaskDeclarationsIT {
    @AutoClose
    private final Applications applications = new Applications();

    private ConfigurableApplicationContext start(Class<?> bean, String... properties) {
        return applications.start(List.of(InMemoryNode.class, bean), properties);
    }

    static class OnlyJob {
        final List<Instant> runs = new CopyOnWriteArrayList<>();

        @ClusterScheduled(name = "report", cron = "@hourly")
        void work(Instant due) throws IOException {
            runs.add(due);
            throw new IOException("no rows");
        }
    }

    static class OnlyCalls {
        @LeaderOnly("${tenant:north}")
        void first(Runnable work) {
            work.run();
        }

        @LeaderOnly("south")
        void second(Runnable work) {
            work.run();
        }
    }

    @Test
    void jobAloneKeepsTheProcessAliveButALeaderOnlyMethodDoesNot() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        LongSupplier keepers = () -> Thread.getAllStackTraces().keySet().stream()
                .filter(each -> each.getName().equals("awa-keep-alive") && !before.contains(each))
                .count();
        start(OnlyCalls.class);
        assertEquals(0, keepers.getAsLong());
        start(OnlyJob.class);
        assertEquals(1, keepers.getAsLong());
    }

    @Test
    void jobFailsWithItsOwnExceptionAndRestsWhileTheContextIsStopped() {
        var context = start(OnlyJob.class);
        InMemoryAwa awa = context.getBean(InMemoryAwa.class);
        List<Instant> runs = context.getBean(OnlyJob.class).runs;
        awa.advanceClock(Duration.ofHours(1));
        assertEquals(IOException.class, awa.failures().get(0).getClass());

        context.stop();
        awa.advanceClock(Duration.ofHours(1));
        assertEquals(1, runs.size());
        context.start();
        awa.advanceClock(Duration.ofHours(1));
        assertEquals(awa.clock().instant(), runs.get(runs.size() - 1));
    }

    @Test
    void eachMethodFollowsItsOwnLeadershipFromTheStartUntilTheStop() {
        var context = start(OnlyCalls.class, "tenant=west");
        InMemoryAwa awa = context.getBean(InMemoryAwa.class);
        OnlyCalls bean = context.getBean(OnlyCalls.class);
        assertTrue(awa.failover().isLeader("west"));

        awa.loseLeadership("west");
        List<String> calls = new ArrayList<>();
        bean.first(() -> calls.add("first"));
        bean.second(() -> calls.add("second"));
        assertEquals(List.of("second"), calls);
        assertThrows(
                NumberFormatException.class, () -> bean.second(() -> calls.add("" + Integer.parseInt(calls.get(0)))));

        context.stop();
        assertFalse(awa.failover().isLeader("south"));
    }

    static class Overloads {
        @ClusterScheduled(name = "daily", cron = "@daily")
        void work() {}

        @ClusterScheduled(name = "hourly", cron = "@hourly")
        void work(Instant due) {}
    }

    @Test
    void overloadedMethodsAreSeparateJobs() {
        assertEquals(
                2, start(Overloads.class).getBean(Awa.class).status().jobs().size());
    }

    static class Consumer {
        final AtomicInteger starts = new AtomicInteger();

        @WhileLeader("inbox")
        void work() throws InterruptedException {
            starts.incrementAndGet();
            new CountDownLatch(1).await();
        }
    }

    static class TwoConsumers {
        @Bean
        Consumer first() {
            return new Consumer();
        }

        @Bean
        Consumer second() {
            return new Consumer();
        }
    }

    @Test
    void eachBeanOfAClassRunsItsTaskOnce() {
        Collection<Consumer> beans =
                start(TwoConsumers.class).getBeansOfType(Consumer.class).values();
        awaiting().until(() -> beans.stream().map(each -> each.starts.get()).toList(), List.of(1, 1)::equals);
    }

    static class Interceptors {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Bean
        @Order(2)
        JobInterceptor inner() {
            return named("inner");
        }

        @Bean
        @Order(1)
        JobInterceptor outer() {
            return named("outer");
        }

        private JobInterceptor named(String name) {
            return (job, run, next) -> {
                calls.add(name);
                next.run(run);
            };
        }

        @ClusterScheduled(name = "report", cron = "@hourly")
        void work() {
            calls.add("job");
        }
    }

    @Test
    void interceptorsApplyInTheirOrder() {
        var context = start(Interceptors.class);
        context.getBean(InMemoryAwa.class).advanceClock(Duration.ofHours(1));
        assertEquals(List.of("outer", "inner", "job"), context.getBean(Interceptors.class).calls);
    }

    static class PrivateMethod {
        @LeaderOnly
        @SuppressWarnings("UnusedMethod") // found by its annotation
        private void work() {}
    }

    static class StaticMethod {
        @LeaderOnly
        static void work() {}
    }

    static class WithResult {
        @LeaderOnly
        int work() {
            return 1;
        }
    }

    static class TwoGroups {
        @WhileLeader(value = "inbox", balancingGroup = "a")
        void work() {}

        @WhileLeader(value = "inbox", balancingGroup = "b")
        void workAgain() {}
    }

    static class JobWithToken {
        @ClusterScheduled(name = "report", cron = "@daily")
        void work(long token) {}
    }

    static class UnknownZone {
        @ClusterScheduled(name = "report", cron = "@daily", zone = "Europe/Atlantis")
        void work() {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                PrivateMethod.class,
                StaticMethod.class,
                WithResult.class,
                TwoGroups.class,
                JobWithToken.class,
                UnknownZone.class
            })
    void invalidDeclarationStopsTheStartAndIsNamed(Class<?> bean) {
        String message = assertThrows(RuntimeException.class, () -> start(bean)).getMessage();
        assertTrue(message.contains(bean.getName() + ".work"), message);
    }
}
