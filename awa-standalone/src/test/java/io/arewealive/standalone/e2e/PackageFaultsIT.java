package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Processes;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a package whose program takes a lock and logs each start with its fencing token, while servers and shells are killed or suspended
 * and the package's own scripts hang, fork into the background or ignore SIGTERM. A lock that is already taken, or a decreasing token,
 * would show that the package ran twice at once.
 */
@Tag("R16")
@Tag("R17")
class PackageFaultsIT {

    private static final int FAULTS = Integer.getInteger("test.faults", 20);
    private static final Duration LONGEST = Duration.ofMinutes(Integer.getInteger("test.minutes", 120));

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path home;

    private LockedPackage db;

    /** Faults of the server that holds the package. A number is the length of a suspension in seconds. */
    private enum Fault {
        KILL,
        KILL_GROUP,
        KILL_SHELL,
        SUSPEND_1,
        SUSPEND_4,
        SUSPEND_9,
        SUSPEND_15,
        SUSPEND_60,
        MOVE,
        RESTART
    }

    @Test
    @Tag("long")
    void neverRunsTwiceWhenShellIsKilledAndServerHangs() throws Exception {
        try (LaunchedCluster servers = start()) {
            injectFault(servers, Fault.KILL_SHELL, "forks-away");
            injectFault(servers, Fault.SUSPEND_4, "ignores-term");
        }
    }

    @Test
    @Tag("long")
    void neverRunsTwiceThroughManyFaults() throws Exception {
        try (LaunchedCluster servers = start()) {
            long end = System.nanoTime() + LONGEST.toNanos();
            for (int fault = 1; fault <= FAULTS && System.nanoTime() - end < 0; fault++) {
                Fault kind = Fault.values()[random.nextInt(Fault.values().length)];
                String behavior = LockedPackage.BEHAVIORS.get(random.nextInt(LockedPackage.BEHAVIORS.size()));
                long begun = System.nanoTime();
                injectFault(servers, kind, behavior);
                System.out.printf(
                        "%d: %s, %s: %d ms; %d starts%n",
                        fault, kind, behavior, (System.nanoTime() - begun) / 1_000_000, db.starts());
            }
        }
    }

    @AfterEach
    void end() throws IOException {
        db.killPrograms();
    }

    private LaunchedCluster start() throws IOException {
        db = new LockedPackage(home);
        Path script = db.write();
        LaunchedCluster servers =
                LaunchedCluster.ofGroups(home, 3, node -> configurePackages(node, script.getParent()));
        LaunchedServer.Result made = servers.server(1).awa("package", "init", script.toString());
        assertEquals(0, made.code(), made::toString);
        awaitRunning(servers);
        return servers;
    }

    private static void configurePackages(LaunchedServer node, Path scripts) {
        try {
            Files.writeString(
                    node.withoutDatabase().directory().resolve("awa.properties"), "awa.packages=" + scripts + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Injects the fault, lets the package show the given behavior for a while, and waits until the cluster has recovered. */
    private void injectFault(LaunchedCluster servers, Fault kind, String behavior) throws Exception {
        LaunchedServer holder = awaitRunning(servers);
        db.setBehavior(behavior);
        switch (kind) {
            case KILL -> holder.kill9();
            case KILL_GROUP -> holder.signalGroup("KILL");
            case KILL_SHELL -> kill(Files.readString(holder.data().resolve("run/packages/pid")));
            case SUSPEND_1 -> suspend(holder, 1);
            case SUSPEND_4 -> suspend(holder, 4);
            case SUSPEND_9 -> suspend(holder, 9);
            case SUSPEND_15 -> suspend(holder, 15);
            case SUSPEND_60 -> suspend(holder, 60);
            case MOVE -> {
                LaunchedServer other = servers.servers().stream()
                        .filter(each -> each != holder)
                        .findFirst()
                        .orElseThrow();
                holder.awa("package", "move", "db", other.name());
            }
            case RESTART -> assertEquals(0, holder.stop());
        }
        OneLeaderIT.pause(Duration.ofMillis(random.nextInt(4_000)));
        db.setBehavior("well");
        servers.servers().stream().filter(node -> !node.isRunning()).forEach(LaunchedServer::startAsGroup);
        servers.awaitAllOnline();
        awaitRunning(servers);
        db.assertNeverRanTwice("seed " + seed);
    }

    private static void suspend(LaunchedServer node, int seconds) throws Exception {
        node.signal("STOP");
        OneLeaderIT.pause(Duration.ofSeconds(seconds));
        node.signal("CONT");
    }

    private static void kill(String pid) {
        assertTrue(Processes.signal(Long.parseLong(pid.strip()), "KILL"));
    }

    /** Waits until all servers are up and agree on the one that runs the package, and returns that one. */
    private static LaunchedServer awaitRunning(LaunchedCluster servers) {
        return await("the package runs")
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(
                        () -> {
                            List<String> holders = servers.servers().stream()
                                    .map(PackageFaultsIT::holder)
                                    .distinct()
                                    .toList();
                            return servers.servers().stream()
                                    .filter(node -> holders.equals(List.of(node.name())))
                                    .findFirst()
                                    .orElse(null);
                        },
                        Objects::nonNull);
    }

    private static String holder(LaunchedServer server) {
        return server.status().getJsonArray("packages").getValuesAs(JsonObject.class).stream()
                .filter(each -> each.getString("state").equals("running"))
                .filter(each -> each.getJsonArray("candidates").size() == 3)
                .map(each -> each.getString("node"))
                .findFirst()
                .orElse("");
    }
}
