package io.arewealive.core.fleet.monitor;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.rules.TargetController;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services whose probes hang, together with others. */
@Tag("H4")
class ProbeSchedulerIT {
    private static final Duration SHORT = Duration.ofMillis(100);

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void endThreads() {
        threads.shutdownNow();
    }

    private static void process(ProbeScheduler scheduler) {
        scheduler.collectResults();
        long unused = scheduler.startDue();
    }

    @Test
    void hangingServiceIsSilentAndDelaysNoOther() throws Exception {
        var release = new CountDownLatch(1);
        var interrupts = new AtomicInteger();
        var probes = new AtomicInteger();
        List<TargetController> hanging = new ArrayList<>();
        var scheduler = new ProbeScheduler(threads, System::nanoTime, Instant::now, () -> {});
        for (int i = 0; i < 100; i++) {
            hanging.add(monitored("hangs" + i, SHORT, (now, timeout) -> {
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
        hanging.forEach(service -> scheduler.setProbed(service, true));
        TargetController fine = monitored("fine", Duration.ofMinutes(1), (now, timeout) -> {
            probes.incrementAndGet();
            return Finding.RUNNING;
        });
        scheduler.setProbed(fine, true);

        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            return probes.get() >= 3
                    && interrupts.get() >= 100 // a thread that is interrupted may wake later
                    && hanging.stream().allMatch(ProbeSchedulerIT::isSilent);
        });

        assertEquals(Optional.of(StateCode.RUNNING), fine.confirmedCode());
        assertEquals(100, interrupts.get(), "each probe is interrupted once, and not repeated while it hangs");
        release.countDown();
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            return hanging.stream().noneMatch(ProbeSchedulerIT::isSilent);
        });
    }

    /** A database driver may behave like this if the host of the server fails during a connection: it blocks and ignores interrupts. */
    @Test
    void probesServiceAgainIfEarlierProbeNeverReturns() throws Exception {
        var elapsed = new AtomicLong();
        var probes = new AtomicInteger();
        var release = new CountDownLatch(1);
        var scheduler = new ProbeScheduler(threads, () -> System.nanoTime() + elapsed.get(), Instant::now, () -> {});
        TargetController service = monitored("db", SHORT, (now, timeout) -> {
            if (probes.getAndIncrement() == 0) {
                awaitUninterruptibly(release);
            }
            return Finding.RUNNING;
        });
        scheduler.setProbed(service, true);
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            return isSilent(service);
        });

        elapsed.addAndGet(Duration.ofSeconds(11).toNanos());

        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            return service.confirmedCode().equals(Optional.of(StateCode.RUNNING));
        });
        release.countDown();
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
        var probes = new AtomicInteger();
        var done = new CountDownLatch(1);
        TargetController service = monitored("web", Duration.ofMinutes(1), (now, timeout) -> {
            if (probes.incrementAndGet() != 2) {
                return Finding.RUNNING;
            }
            done.await();
            return Finding.of(StateCode.STOPPED, "seen before");
        });
        var scheduler = new ProbeScheduler(threads, System::nanoTime, Instant::now, () -> {});
        scheduler.setProbed(service, true);
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            return probes.get() == 2;
        });

        scheduler.probeNow(service);
        done.countDown();
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(() -> {
            process(scheduler);
            assertEquals(Optional.empty(), service.confirmedCode().filter(code -> code != StateCode.RUNNING));
            return probes.get() >= 4;
        });
    }

    private static boolean isSilent(TargetController service) {
        return service.confirmedCode().equals(Optional.of(StateCode.SILENT));
    }

    private static TargetController monitored(String name, Duration timeout, Probe probe) {
        return new TargetController(
                new ServiceDefinition(Service.named(name).withInterval(Duration.ofSeconds(1), timeout, 0), probe),
                false);
    }
}
