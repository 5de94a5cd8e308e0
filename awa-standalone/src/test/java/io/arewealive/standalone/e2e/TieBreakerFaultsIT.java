package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Postgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances never have two leaders, whatever happens to their tie-breaker and to one of them at the same time. */
@Tag("C18")
@Tag("long")
class TieBreakerFaultsIT {

    private static final int FAULTS = Integer.getInteger("test.faults", 10);

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Map<String, Integer> counts = new TreeMap<>();

    /** Whether the instances may not have noticed a restore yet. Neither may continue alone with an outdated record. */
    private boolean mayBeOutdated;

    @TempDir
    private Path home;

    private enum Fault {
        GONE,
        HANGS,
        SLOW,
        RESTORED
    }

    @Test
    void keepsOneLeaderWithSharedDirectory() throws Exception {
        injectFaults(TieBreakerPlaces.Directory.in(home), List.of(Fault.GONE, Fault.RESTORED));
    }

    @Test
    void keepsOneLeaderWithPostgres() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        Assumptions.assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        injectFaults(new TieBreakerPlaces.Database(installed.get()), List.of(Fault.values()));
    }

    private void injectFaults(TieBreakerPlaces place, List<Fault> possible) throws Exception {
        try (place;
                Service service = Service.start(home, 2, place.settings().toArray(String[]::new))) {
            System.out.println("seed " + seed + ", logs in " + home);
            place.backUp();
            for (int i = 1; i <= FAULTS; i++) {
                Fault fault = possible.get(random.nextInt(possible.size()));
                String what = fault + ", " + injectFault(service, place, fault);
                counts.merge(what, 1, Integer::sum);
                System.out.printf("%d: %s; %s%n", i, what, service.acts());
                service.awaitRedundancy();
                service.awaitLeader();
                assertEquals(List.of(), service.acts().violations(), () -> "seed " + seed);
                if (random.nextInt(4) == 0) {
                    place.backUp();
                }
            }
            System.out.println("seed " + seed + ": " + counts);
        }
    }

    /** Makes the tie-breaker fail, then possibly an instance, and repairs them in random order. */
    private String injectFault(Service service, TieBreakerPlaces place, Fault fault) throws Exception {
        switch (fault) {
            case GONE -> place.disconnect();
            case HANGS -> place.hang();
            case SLOW -> place.slowDown();
            case RESTORED -> {
                service.awaitTieBreakerRecord();
                place.restore();
                mayBeOutdated = true;
            }
        }
        pause(1_000);
        int victim = random.nextBoolean() ? service.leader() : 1 + random.nextInt(2);
        int kind = random.nextInt(3);
        if (kind == 0) {
            service.kill9(victim);
        } else if (kind == 1) {
            service.signal(victim, "STOP");
        }
        pause(6_000);
        boolean isRepairedFirst = random.nextBoolean();
        if (isRepairedFirst) {
            repair(place, fault);
            if (kind < 2 && !mayBeOutdated) {
                service.awaitLeader(); // the other instance can take over the record now
            }
        }
        if (kind == 0) {
            service.start(victim);
            mayBeOutdated = false; // both instances read the record before they report redundancy again
        } else if (kind == 1) {
            service.signal(victim, "CONT");
        }
        if (!isRepairedFirst) {
            pause(3_000);
            repair(place, fault);
        }
        return kind == 0 ? "one killed" : kind == 1 ? "one suspended" : "nothing else";
    }

    private static void repair(TieBreakerPlaces place, Fault fault) throws Exception {
        switch (fault) {
            case GONE -> place.reconnect();
            case HANGS -> place.resume();
            case SLOW -> place.speedUp();
            case RESTORED -> {} // the instances repair that themselves
        }
    }

    private void pause(int maxMillis) {
        OneLeaderIT.pause(Duration.ofMillis(random.nextInt(maxMillis)));
    }
}
