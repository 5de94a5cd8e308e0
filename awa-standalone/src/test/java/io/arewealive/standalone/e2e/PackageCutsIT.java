package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a package whose program takes a lock on three separate hosts, while the network of its host or of others is cut, the clock of its
 * host jumps by an hour, or its disk fills up. The package never runs twice at once.
 */
@Tag("netns")
@Tag("R16")
@Tag("R17")
class PackageCutsIT {

    private static final int FAULTS = Integer.getInteger("test.faults", 10);
    private static final int SIZE = 3;
    private static final String DEFINITION =
            "awa/package/db/plan {\"v\":1,\"start\":\"3s\",\"stop\":\"2s\",\"pace\":\"1s\",\"scripted\":true}";

    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final int MEGABYTE = 1 << 20;

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path home;

    private LockedPackage db;

    private enum Fault {
        ISOLATE_HOLDER,
        DROP_OUTGOING,
        DROP_INCOMING,
        RESET_CONNECTIONS,
        ISOLATE_OTHER,
        ISOLATE_ALL,
        CLOCK,
        FULL_DISK
    }

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @AfterEach
    void end() throws Exception {
        db.killPrograms();
        for (int host = 1; host <= SIZE; host++) {
            run("umount", "-l", directory(host).toString());
        }
    }

    @Test
    void neverRunsTwiceDuringNetworkClockAndDiskFaults() throws Exception {
        db = new LockedPackage(home);
        Path script = db.write();
        for (int host = 1; host <= SIZE; host++) {
            Files.createDirectory(directory(host));
            assertEquals(
                    0,
                    run(
                            "mount",
                            "-t",
                            "tmpfs",
                            "-o",
                            "size=24m",
                            "none",
                            directory(host).toString()));
        }
        Files.writeString(directory(1).resolve("keys"), DEFINITION);
        try (var network = new Namespaces(SIZE);
                Service service = Service.start(home, SIZE, network, "awa.packages=" + script.getParent())) {
            for (int i = 1; i <= FAULTS; i++) {
                int holder = Integer.parseInt(db.awaitRunning().replace("web-", ""));
                Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
                String behavior = LockedPackage.BEHAVIORS.get(random.nextInt(LockedPackage.BEHAVIORS.size()));
                db.setBehavior(behavior);
                injectFault(fault, holder, network, service);
                OneLeaderIT.pause(Duration.ofMillis(random.nextInt(12_000)));
                db.setBehavior("well");
                if (fault == Fault.ISOLATE_ALL) {
                    await("the package is stopped without a quorum")
                            .atMost(LaunchedServer.LONGEST)
                            .until(() -> db.runningNode().isEmpty());
                }
                repair(holder, network, service);
                System.out.printf("%d: %s %d, %s; %d starts%n", i, fault, holder, behavior, db.starts());
                if (random.nextInt(3) > 0) {
                    service.awaitRedundancy();
                }
                db.assertNeverRanTwice("seed " + seed);
            }
            db.awaitRunning();
            db.assertNeverRanTwice("seed " + seed);
        }
    }

    private void injectFault(Fault fault, int holder, Namespaces network, Service service) throws IOException {
        List<Integer> others = new ArrayList<>(service.numbers());
        others.remove(Integer.valueOf(holder));
        switch (fault) {
            case ISOLATE_HOLDER -> network.isolate(holder);
            case DROP_OUTGOING -> others.forEach(other -> network.cutOneWay(holder, other));
            case DROP_INCOMING -> others.forEach(other -> network.cutOneWay(other, holder));
            case RESET_CONNECTIONS -> others.forEach(other -> network.reset(holder, other));
            case ISOLATE_OTHER -> network.isolate(others.get(random.nextInt(others.size())));
            case ISOLATE_ALL -> service.numbers().forEach(network::isolate);
            case CLOCK -> service.setClock(holder, random.nextBoolean() ? HOUR : -HOUR);
            case FULL_DISK -> fill(ballast(holder));
        }
    }

    private void repair(int holder, Namespaces network, Service service) throws IOException {
        network.heal();
        Files.deleteIfExists(ballast(holder));
        service.setClock(holder, 0);
    }

    /** Fills the file system of the directory. */
    private static void fill(Path ballast) throws IOException {
        try (var out = Files.newOutputStream(ballast)) {
            for (byte[] part : new byte[][] {new byte[MEGABYTE], new byte[1]}) {
                fill(out, part);
            }
        }
    }

    private static void fill(java.io.OutputStream out, byte[] part) {
        try {
            while (true) {
                out.write(part);
            }
        } catch (IOException e) {
            // the file system is full
        }
    }

    private Path ballast(int host) {
        return directory(host).resolve("ballast");
    }

    private Path directory(int host) {
        return home.resolve("web-" + host);
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
