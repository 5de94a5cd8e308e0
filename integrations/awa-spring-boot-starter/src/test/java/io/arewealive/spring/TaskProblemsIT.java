package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.stereotype.Component;

/** The status reports annotated methods that do not run, or run without protection. */
class TaskProblemsIT {
    private static final Set<ProblemCode> CODES =
            EnumSet.of(ProblemCode.TASKS_NOT_STARTED, ProblemCode.TASK_SKIPPED, ProblemCode.TASK_UNPROTECTED);

    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    private static List<Problem> problems(Awa awa) {
        return awa.status().problems().stream()
                .filter(problem -> CODES.contains(problem.code()))
                .toList();
    }

    private static void awaitProblems(Awa awa, String... expected) {
        awaiting()
                .untilAsserted(() -> assertEquals(
                        List.of(expected),
                        problems(awa).stream()
                                .map(each -> (each.message().endsWith("(a warning if this persists)")
                                                ? "warning"
                                                : each.severity().word())
                                        + " " + each.code().word() + " " + each.subject())
                                .sorted()
                                .toList()));
    }

    static class BlockingRunner implements ApplicationRunner {
        static final CompletableFuture<Awa> NODE = new CompletableFuture<>();
        static final CountDownLatch END = new CountDownLatch(1);

        BlockingRunner(Awa awa) {
            NODE.complete(awa);
        }

        @Override
        public void run(ApplicationArguments arguments) throws InterruptedException {
            END.await();
        }

        @ClusterScheduled(name = "waiting", fixedRate = "1h")
        void waiting() {}
    }

    static class SameJob {
        @ClusterScheduled(name = "waiting", fixedRate = "1h")
        void waiting() {}
    }

    @Test
    void blockingRunnerIsAWarningUnlessAnotherInstanceHasTheJobs() throws Exception {
        var started =
                CompletableFuture.runAsync(() -> applications.start(List.of(BlockingRunner.class), "awa.first=true"));
        Awa awa = BlockingRunner.NODE.get(1, TimeUnit.MINUTES);
        try {
            awaitProblems(awa, "warning tasks-not-started web-1");
            assertEquals(List.of(), awa.status().jobs());

            applications.start(
                    List.of(SameJob.class),
                    "awa.node.name=web-2",
                    "awa.join=127.0.0.1:" + awa.status().nodes().get(0).port());
            awaitProblems(awa, "info tasks-not-started web-1");
        } finally {
            BlockingRunner.END.countDown();
            started.join();
        }
        awaitProblems(awa);
    }

    static class Cleaner {
        @LeaderOnly
        void clean() {}
    }

    static class Other {
        @LeaderOnly
        void other() {}
    }

    private ConfigurableApplicationContext startLeader(Class<?> bean) {
        var leader = applications.start(List.of(bean), "awa.first=true", "awa.lease=10s");
        awaiting().until(() -> leader.getBean(Awa.class).failover().isLeader("application"));
        return leader;
    }

    private ConfigurableApplicationContext startFollower(ConfigurableApplicationContext leader) {
        var follower = applications.start(List.of(Cleaner.class), Applications.joining(leader));
        awaiting()
                .until(() -> follower.getBean(Awa.class)
                        .failover()
                        .leaderOf("application")
                        .isPresent());
        return follower;
    }

    @Test
    void methodThatTheLeaderLacksIsSkippedUntilTheLeaderChanges() {
        var leader = startLeader(Other.class);
        var follower = startFollower(leader);
        Awa awa = follower.getBean(Awa.class);

        follower.getBean(Cleaner.class).clean();

        awaitProblems(awa, "warning task-skipped method Cleaner.clean");
        assertTrue(problems(awa).get(0).message().contains("web-1 does not have this method"), problems(awa)::toString);
        leader.getBean(Awa.class).failover().leadership("application").close();
        awaitProblems(awa);
    }

    @Test
    void methodThatOnlyAFollowerCallsIsSkippedUntilTheLeaderExecutesIt() {
        var leader = startLeader(Cleaner.class);
        var follower = startFollower(leader);
        Awa awa = follower.getBean(Awa.class);

        follower.getBean(Cleaner.class).clean();
        follower.getBean(Cleaner.class).clean();

        awaitProblems(awa, "warning task-skipped method Cleaner.clean");
        assertTrue(problems(awa).get(0).message().contains("web-1 has never executed it"), problems(awa)::toString);
        leader.getBean(Cleaner.class).clean();
        awaitProblems(awa);
    }

    @Lazy
    static class InChild {
        static final AtomicInteger CREATED = new AtomicInteger();

        InChild() {
            CREATED.incrementAndGet();
        }

        @ClusterScheduled(name = "dormant", fixedRate = "1s")
        void job() {}

        /** The starter rejects a private method, but must not prevent the start of a child that it does not serve. */
        @WhileLeader("dormant")
        @SuppressWarnings("UnusedMethod")
        private void task() {}

        @LeaderOnly
        void call() {}
    }

    @Test
    void methodsOfAChildContextAreReportedAndStayDormant() {
        var parent = applications.start(List.of(), "awa.first=true");
        Awa awa = parent.getBean(Awa.class);

        try (var child = new AnnotationConfigApplicationContext()) {
            child.setParent(parent);
            child.register(InChild.class);
            child.refresh();

            awaitProblems(
                    awa,
                    "warning task-skipped method InChild.job",
                    "warning task-skipped method InChild.task",
                    "warning task-unprotected method InChild.call");
            assertEquals(0, InChild.CREATED.get());
            assertEquals(List.of(), awa.status().jobs());
        }
        awaitProblems(awa);
    }

    @Test
    void childContextWithTheStarterHasNoProblem() {
        var parent = applications.start(List.of(), "awa.first=true");

        try (var child = new AnnotationConfigApplicationContext()) {
            child.setParent(parent);
            child.register(Cleaner.class, AwaAutoConfiguration.class);
            child.refresh();

            assertEquals(
                    List.of(),
                    problems(parent.getBean(Awa.class)).stream()
                            .filter(problem -> problem.code() != ProblemCode.TASKS_NOT_STARTED)
                            .toList());
        }
    }

    /** Has the name of the bean that {@code @EnableAsync} defines in AspectJ mode. */
    @Component(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
    static class AsyncAspect {}

    static class Background {
        @Async
        @LeaderOnly
        void background() {}

        @ClusterScheduled(name = "correct", cron = "@daily")
        void correct() {}
    }

    @Test
    void asyncMethodIsReportedInAspectJMode() {
        Awa awa = applications
                .start(List.of(AsyncAspect.class, Background.class), "awa.first=true")
                .getBean(Awa.class);

        awaitProblems(awa, "warning task-unprotected method Background.background");
    }
}
