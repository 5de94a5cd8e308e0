package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs use all processors. That must not cost the leader its leadership. */
@Tag("C2")
@Tag("long")
class BusyMachineIT {

    private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("test.minutes", 1));

    @TempDir
    private Path home;

    @Test
    void keepsLeaderWhileTwoThreadsSpinOnEachCore() {
        try (var service = Service.start(home, 3)) {
            // Beside other tests, instances that are still loading their classes can miss the first renewals.
            await().atMost(LaunchedServer.LONGEST).until(() -> service.acts().runs() >= 3);
            service.awaitLeader();
            int elections = service.acts().tokens();

            keepBusy(service);

            assertEquals(elections, service.acts().tokens(), service.acts()::toString);
        }
    }

    /** With leases of one second, leaders may change, but there is only one at a time. */
    @Test
    void neverHasTwoLeadersWithShortLeases() {
        try (var service = Service.start(home, 3, "awa.profile=fast")) {
            keepBusy(service);
        }
    }

    private static void keepBusy(Service service) {
        service.awaitLeader();
        var isOver = new AtomicBoolean();
        List<Thread> threads = IntStream.range(0, 2 * Runtime.getRuntime().availableProcessors())
                .mapToObj(number -> new Thread(() -> spin(isOver), "spin-" + number))
                .toList();
        threads.forEach(thread -> thread.setDaemon(true));
        threads.forEach(Thread::start);
        try {
            OneLeaderIT.pause(TIME);
            service.awaitLeader();
        } finally {
            isOver.set(true);
        }
        System.out.println(TIME + " with " + threads.size() + " spinning threads: " + service.acts());
        assertEquals(List.of(), service.acts().violations());
    }

    private static void spin(AtomicBoolean isOver) {
        while (!isOver.get()) {
            // simulates a busy program
        }
    }
}
