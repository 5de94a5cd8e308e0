package io.arewealive.core.fleet.probe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.fleet.service.MonitoredService;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services whose probes hang, together with others. */
@Tag("H4")
class ProbeSchedulerIT {

    @Test
    void hangingServiceIsSilentAndDelaysNoOther() throws Exception {
        var threads = new Threads("test", System::nanoTime);
        var release = new CountDownLatch(1);
        var interrupts = new AtomicInteger();
        var probes = new AtomicInteger();
        List<MonitoredService> hanging = new ArrayList<>();
        try (threads;
                var scheduler = new ProbeScheduler(threads, System::nanoTime, Instant::now, () -> {})) {
            for (int i = 0; i < 100; i++) {
                hanging.add(monitored("hangs" + i, (now, timeout) -> {
                    while (release.getCount() > 0) {
                        try {
                            release.await();
                        } catch (InterruptedException e) {
                            interrupts.incrementAndGet(); // ignored, as by faulty code
                        }
                    }
                    return Finding.RUNNING;
                }));
            }
            hanging.forEach(service -> scheduler.setResponsible(service, true));
            MonitoredService fine = monitored("fine", (now, timeout) -> {
                probes.incrementAndGet();
                return Finding.RUNNING;
            });
            scheduler.setResponsible(fine, true);

            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        return probes.get() >= 3
                                && interrupts.get() >= 100 // a thread that is interrupted may wake later
                                && hanging.stream().allMatch(ProbeSchedulerIT::isSilent);
                    });

            assertEquals(Optional.of(Finding.RUNNING), fine.results().confirmed());
            assertEquals(100, interrupts.get(), "each probe is interrupted once, and not repeated while it hangs");
            release.countDown();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        return hanging.stream().noneMatch(ProbeSchedulerIT::isSilent);
                    });
        }
    }

    /** A database driver may behave like this if the host of the server fails during a connection: it blocks and ignores interrupts. */
    @Test
    void probesServiceAgainIfEarlierProbeNeverReturns() throws Exception {
        var threads = new Threads("test", System::nanoTime);
        var elapsed = new AtomicLong();
        var probes = new AtomicInteger();
        var release = new CountDownLatch(1);
        try (threads;
                var scheduler =
                        new ProbeScheduler(threads, () -> System.nanoTime() + elapsed.get(), Instant::now, () -> {})) {
            MonitoredService service = monitored("db", (now, timeout) -> {
                if (probes.getAndIncrement() == 0) {
                    awaitUninterruptibly(release);
                }
                return Finding.RUNNING;
            });
            scheduler.setResponsible(service, true);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        return isSilent(service);
                    });

            elapsed.addAndGet(Duration.ofSeconds(11).toNanos());

            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        return service.results().confirmed().equals(Optional.of(Finding.RUNNING));
                    });
            release.countDown();
        }
    }

    private static void awaitUninterruptibly(CountDownLatch release) {
        while (release.getCount() > 0) {
            try {
                release.await();
            } catch (InterruptedException e) {
                // ignored, as by faulty code
            }
        }
    }

    /** The probe may have observed the service between its stop and its start. */
    @Test
    void ignoresResultOfProbeThatBeganBeforeAction() throws Exception {
        var threads = new Threads("test", System::nanoTime);
        var probes = new AtomicInteger();
        var done = new CountDownLatch(1);
        MonitoredService service = monitored("web", (now, timeout) -> {
            if (probes.incrementAndGet() != 2) {
                return Finding.RUNNING;
            }
            done.await();
            return Finding.of(StateCode.STOPPED, "seen before");
        });
        try (threads;
                var scheduler = new ProbeScheduler(threads, System::nanoTime, Instant::now, () -> {})) {
            scheduler.setResponsible(service, true);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        return probes.get() == 2;
                    });

            scheduler.probeNow(service);
            done.countDown();
            boolean isKnown = service.results().confirmed().isPresent();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> {
                        long unused = scheduler.processDue();
                        assertEquals(
                                Optional.empty(),
                                service.results().confirmed().filter(finding -> finding.code() != StateCode.RUNNING));
                        return probes.get() >= 4;
                    });

            assertFalse(isKnown, "the state from before the action is no longer valid");
        }
    }

    private static boolean isSilent(MonitoredService service) {
        return service.results()
                .confirmed()
                .filter(finding -> finding.code() == StateCode.SILENT)
                .isPresent();
    }

    private static MonitoredService monitored(String name, Probe probe) {
        return new MonitoredService(new ServiceDefinition(
                Service.named(name).withInterval(Duration.ofSeconds(1), Duration.ofMillis(100), 1), probe));
    }
}
