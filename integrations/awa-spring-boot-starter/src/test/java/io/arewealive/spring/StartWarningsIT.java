package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

@ExtendWith(OutputCaptureExtension.class)
class StartWarningsIT {
    static class Tasks {
        @Async
        @ClusterScheduled(name = "background", fixedRate = "1h")
        @LeaderOnly
        void harmlessCombination() {}

        @ClusterScheduled(name = "nightly", cron = "0 0 2 * * *")
        void nightly() {}

        @LeaderOnly
        @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
        void rare() {}

        @ClusterScheduled(name = "utc", cron = "@daily", zone = "UTC")
        void harmlessZone() {}

        @ClusterScheduled(name = "frequent", cron = "*/5 * * * *")
        void harmlessCron() {}

        @LeaderOnly
        @Scheduled(fixedDelayString = "5s")
        void harmlessDelay() {}

        @LeaderOnly
        @Scheduled(fixedDelayString = "${only.set.with.scheduling}")
        void harmlessPlaceholder() {}
    }

    @Test
    void warnsOfLikelyMistakesOnly(CapturedOutput output) {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try (var applications = new Applications()) {
            applications.start(List.of(Tasks.class, AutoConfigurationIT.Database.class), "logging.level.root=warn");
        } finally {
            TimeZone.setDefault(before);
        }

        for (String text :
                List.of("spring.application.name is not set", "nightly() has no zone", "rare() is first called")) {
            assertTrue(output.getAll().contains(text), text);
        }
        assertFalse(output.getAll().contains("harmless"), output::getAll);
    }

    static class Cleaner {
        @LeaderOnly
        void clean() {}
    }

    @Profile("worker")
    static class WorkerCleaner extends Cleaner {}

    @Test
    void warnsOfMistakesThatTheMethodDoesNotShow(CapturedOutput output) {
        try (var applications = new Applications()) {
            applications.start(
                    List.of(WorkerCleaner.class, AutoConfigurationIT.Database.class),
                    "logging.level.root=warn",
                    "spring.profiles.active=worker",
                    "spring.application.name=订单-service");
        }

        for (String text : List.of("its own leadership name", "the cluster is named service")) {
            assertTrue(output.getAll().contains(text), text);
        }
    }

    static class BlockingRunner implements ApplicationRunner {
        static final Semaphore END = new Semaphore(0);

        @Override
        public void run(ApplicationArguments arguments) throws InterruptedException {
            END.acquire();
        }

        @ClusterScheduled(name = "waiting", fixedRate = "1s")
        void waiting() {}
    }

    @Test
    void warnsWhileARunnerKeepsJobsWaiting(CapturedOutput output) {
        try (var applications = new Applications()) {
            var started = CompletableFuture.runAsync(() ->
                    applications.start(List.of(BlockingRunner.class), "awa.first=true", "logging.level.root=warn"));
            try {
                Applications.awaiting()
                        .until(() -> output.getAll().contains("waiting() cannot run on this instance yet"));
            } finally {
                BlockingRunner.END.release();
                started.join();
            }
        }
    }
}
