package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills and suspends instances of a service and sets their clocks wrong. A file outside the cluster records what they do: there are never
 * two leaders.
 */
@Tag("C2")
@Tag("C8")
@Tag("C19")
class OneLeaderIT {

    private static final int FAULTS = Integer.getInteger("test.faults", 20);

    private static final int KILLS = Integer.getInteger("test.kills", 10);
    static final Duration LONGER_THAN_A_LEASE = Duration.ofSeconds(4);

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path home;

    @Test
    @Tag("long")
    void keepsOneLeaderOfThreeThroughKillAndSuspension() {
        try (var service = Service.start(home, 3)) {
            injectFewFaults(service);
        }
    }

    @Test
    @Tag("C18")
    @Tag("long")
    void keepsOneLeaderOfTwoThroughKillAndSuspension() throws IOException {
        try (Service service = startPairWithTieBreaker()) {
            injectFewFaults(service);
        }
    }

    private void injectFewFaults(Service service) {
        int killed = service.awaitLeader();
        service.kill9(killed);
        int suspended = service.awaitLeader();
        service.start(killed);
        service.awaitRedundancy();
        suspend(service, List.of(suspended), LONGER_THAN_A_LEASE);
        service.awaitLeader();
        suspend(service, service.numbers(), LONGER_THAN_A_LEASE);
        service.awaitLeader();
        check(service);
    }

    @Test
    @Tag("long")
    void keepsOneLeaderOfThreeThroughManyFaults() {
        try (var service = Service.start(home, 3)) {
            injectFaults(service);
        }
    }

    @Test
    @Tag("C18")
    @Tag("long")
    void keepsOneLeaderOfTwoThroughManyFaults() throws IOException {
        try (Service service = startPairWithTieBreaker()) {
            injectFaults(service);
        }
    }

    /** A run that a process had claimed when it was killed is not repeated. No other run is missed while there is a quorum. */
    @Test
    @Tag("C18")
    @Tag("long")
    void runsEachDueTimeOnceThroughManyKills() throws IOException {
        try (Service service = startPairWithTieBreaker()) {
            for (int kill = 1; kill <= KILLS; kill++) {
                int victim = 1 + random.nextInt(2);
                pause(Duration.ofMillis(random.nextInt(2_000)));
                service.kill9(victim);
                service.awaitRuns(1 + random.nextInt(2));
                service.start(victim);
                service.awaitRedundancy();
                check(service);
            }
            service.awaitRuns(1);
            System.out.println(service.acts() + "; skipped due times: "
                    + service.acts().skippedRuns(Instance.INTERVAL).size());
            assertEquals(List.of(), service.acts().missedRuns(Instance.INTERVAL), () -> "seed " + seed);
        }
    }

    private Service startPairWithTieBreaker() throws IOException {
        return Service.start(home, 2, "awa.tie-breaker=file:" + Files.createDirectory(home.resolve("mounted")));
    }

    private void injectFaults(Service service) {
        service.awaitLeader();
        for (int fault = 1; fault <= FAULTS; fault++) {
            List<Integer> victims = new ArrayList<>(service.numbers());
            Collections.shuffle(victims, random);
            victims = victims.subList(0, random.nextInt(4) == 0 ? 1 + random.nextInt(victims.size()) : 1);
            if (random.nextBoolean()) {
                victims = List.of(service.leader());
            }
            String what = injectFault(service, victims);
            System.out.printf("%d: %s %s; %s%n", fault, what, victims, service.acts());
            int recovery = random.nextInt(4);
            if (recovery > 1) {
                service.awaitRedundancy();
            } else if (recovery > 0) {
                service.awaitLeader();
            }
            check(service);
        }
        service.awaitLeader();
        check(service);
    }

    private String injectFault(Service service, List<Integer> victims) {
        switch (random.nextInt(5)) {
            case 0, 1 -> {
                victims.forEach(service::kill9);
                pause(Duration.ofMillis(random.nextInt(3_000)));
                victims.forEach(service::start);
                return "killed";
            }
            case 2, 3 -> {
                Duration time = Duration.ofMillis((long) (300 * Math.pow(200, random.nextDouble())));
                suspend(service, victims, time);
                return "suspended for " + time;
            }
            default -> {
                long offset = (long) (random.nextGaussian() * 10_000);
                victims.forEach(number -> service.setClock(number, offset));
                return "clock off by " + offset + " ms";
            }
        }
    }

    private static void suspend(Service service, List<Integer> victims, Duration time) {
        victims.forEach(number -> service.signal(number, "STOP"));
        pause(time);
        victims.forEach(number -> service.signal(number, "CONT"));
    }

    /** Waits for a fixed time, because the duration is part of the fault. */
    static void pause(Duration time) {
        long begin = System.nanoTime();
        await().pollInterval(Duration.ofMillis(20))
                .atMost(time.plus(LaunchedServer.LONGEST))
                .until(() -> System.nanoTime() - begin >= time.toNanos());
    }

    private void check(Service service) {
        assertEquals(List.of(), service.acts().violations(), () -> "seed " + seed);
    }
}
