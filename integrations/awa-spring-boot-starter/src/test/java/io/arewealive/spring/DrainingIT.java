package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle;
import org.springframework.boot.web.server.GracefulShutdownCallback;
import org.springframework.boot.web.server.GracefulShutdownResult;
import org.springframework.boot.web.server.WebServer;
import org.springframework.context.annotation.Bean;

@ExtendWith(OutputCaptureExtension.class)
class DrainingIT {
    static class Service {
        final CountDownLatch running = new CountDownLatch(1);
        final CountDownLatch draining = new CountDownLatch(1);
        volatile boolean hasFinished;

        @ClusterScheduled(name = "export", fixedRate = "1s")
        void export() throws InterruptedException {
            running.countDown();
            draining.await();
            hasFinished = true;
        }

        @Bean
        WebServerGracefulShutdownLifecycle webServer() {
            return new WebServerGracefulShutdownLifecycle(Mockito.mock(WebServer.class, call -> {
                draining.countDown();
                call.<GracefulShutdownCallback>getArgument(0).shutdownComplete(GracefulShutdownResult.IDLE);
                return null;
            }));
        }
    }

    @Test
    void webServerDrainsWhileTheShutdownWaitsForAJob(CapturedOutput output) throws InterruptedException {
        Service service;
        try (var applications = new Applications()) {
            service = applications
                    .start(List.of(Service.class), "awa.first=true", "awa.lease=1m", "logging.level.root=info")
                    .getBean(Service.class);
            assertTrue(service.running.await(1, TimeUnit.MINUTES));
        }

        assertTrue(service.hasFinished);
        assertTrue(output.getAll().contains("for the job export; jobs are interrupted after 27 s"), output::getAll);
    }
}
