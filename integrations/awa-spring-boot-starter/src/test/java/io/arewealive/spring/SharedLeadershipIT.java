package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SharedLeadershipIT {
    static class Service {
        private final Semaphore tenures = new Semaphore(0);

        Semaphore tenures() {
            return tenures;
        }

        @WhileLeader("relay")
        void relay() throws InterruptedException {
            tenures.release();
            new CountDownLatch(1).await();
        }

        @LeaderOnly("relay")
        void call(Executable work) throws Throwable {
            work.execute();
        }
    }

    @Test
    void nextTenureWaitsForARunningCall() throws Throwable {
        try (var applications = new Applications()) {
            var context = applications.start(List.of(Service.class), "awa.first=true", "awa.lease=10s");
            Service service = context.getBean(Service.class);
            assertTrue(service.tenures().tryAcquire(1, TimeUnit.MINUTES));

            service.call(() -> {
                context.getBean(Awa.class).failover().leadership("relay").resign();
                assertFalse(service.tenures().tryAcquire(3, TimeUnit.SECONDS));
            });

            awaiting().until(service.tenures()::tryAcquire);
        }
    }
}
