package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.testkit.StandInWatchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL on a shared disk behind a floating address, with the agents of Debian. {@code -Dtest.rounds=4} makes 20 failovers. */
@Tag("netns")
@Tag("R16")
class SharedDiskIT {
    private static final int ROUNDS = Integer.getInteger("test.rounds", 1);
    private static final List<String> LOCAL_AGENTS = List.of(
            "apache",
            "nginx",
            "tomcat",
            "Squid",
            "varnish",
            "named",
            "postfix",
            "pgsql",
            "mysql",
            "redis",
            "oracle",
            "slapd",
            "Filesystem",
            "LVM-activate",
            "Raid1",
            "mdraid",
            "ZFS",
            "nfsserver",
            "exportfs",
            "nfsnotify");

    /** The comparison with Pacemaker measures a fence without the default delay. */
    private static final String LEASE = Boolean.getBoolean("test.pacemaker") ? "awa.lease=2s" : "";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final Map<Integer, Process> servers = new HashMap<>();
    private SharedDiskHosts hosts;
    private int holder;

    @BeforeAll
    static void assumePrograms() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
        for (String file : List.of(
                "/usr/lib/ocf/resource.d/heartbeat",
                "/usr/sbin/fence_dummy",
                "/usr/lib/postgresql",
                "/dev/loop-control")) {
            assumeTrue(Files.exists(Path.of(file)), "skipped: there is no " + file);
        }
    }

    @BeforeEach
    void open() throws IOException {
        hosts = new SharedDiskHosts(home);
        Files.createDirectory(home.resolve("packages"));
        writeFenceFile(host -> hosts.fenceAgent() + " port=" + Namespaces.name(host));
    }

    @AfterEach
    void close() throws IOException {
        hosts.close();
    }

    @Test
    void losesNoRowAndNeverMountsTwice() throws Throwable {
        begin("");
        for (int round = 0; round < ROUNDS; round++) {
            survive("host failure", true, () -> hosts.switchOff(holder));
            survive(
                    "kill -9 of the server",
                    false,
                    () -> servers.get(holder).destroyForcibly().waitFor());
            survive("partition", true, () -> hosts.network.unplug(holder));
            survive("failed stop", true, () -> {
                breakStop();
                hosts.run(holder, "kill -INT $(head -1 ../disk/data/postmaster.pid)");
                awaitText(other(), "status", "resource_1 (ocf:heartbeat:Filesystem) is not stopped");
            });
            survive("failed fence", true, () -> {
                Path broken = Files.createFile(home.resolve("switch-fails"));
                breakStop();
                hosts.network.unplug(holder);
                awaitText(other(), "status", "no answer from the switch");
                await().during(Duration.ofSeconds(10))
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> hosts.mounts().equals(List.of(holder)));
                Files.delete(broken);
            });
        }

        writeFenceFile(host -> "fence_dummy status_file=" + home.resolve("power-" + host));
        awaitText(other(), "doctor", "fence_dummy reports that the host is powered off, although its node is online");
        Path power = Files.writeString(home.resolve("power-" + holder), "on");
        failOver("host failure, with fence_dummy", () -> hosts.switchOff(holder));
        assertEquals("off", Files.readString(power));
        hosts.assertIntact();
    }

    @Test
    void watchdogResetsAHostThatDoesNotStop() throws Throwable {
        writeFenceFile(host -> "/bin/false");
        try (var first = watchdog(1);
                var second = watchdog(2);
                var third = watchdog(3)) {
            begin("watchdog = yes\n");
            survive(
                    "watchdog, kill -9 of the server",
                    false,
                    () -> servers.get(holder).destroyForcibly().waitFor());
            survive("watchdog, partition and failed stop", true, () -> {
                breakStop();
                hosts.network.unplug(holder);
            });
            hosts.assertIntact();

            assertEquals(0, hosts.awa(holder, "package", "stop", "db").code());
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> Stream.of(first, second, third).noneMatch(StandInWatchdog::isArmed));
            assertTrue(hosts.isOn(holder));
        }
    }

    @Test
    void readsTheMetadataOfLocalAgents() throws IOException {
        for (String agent : LOCAL_AGENTS) {
            Files.writeString(
                    home.resolve("packages/" + agent + ".properties"),
                    "resource_1 = ocf:heartbeat:" + agent + " nonsense=1\n");
        }
        configure(1);

        String found = hosts.awa(1, "doctor").out();

        LOCAL_AGENTS.forEach(
                agent -> assertTrue(found.contains(agent + "): it has no parameter nonsense; use one of "), found));
    }

    /** Prints the times for docs/resources.md. */
    @Test
    @EnabledIfSystemProperty(named = "test.pacemaker", matches = "true")
    void pacemakerMovesTheSameResources() throws Throwable {
        var pacemaker = new Pacemaker(hosts);
        for (int host : SharedDiskHosts.ALL) {
            pacemaker.start(host);
        }
        pacemaker.awaitIdle(1);
        failOver("Pacemaker, start", pacemaker::define);
        for (int round = 0; round < ROUNDS; round++) {
            int previous = holder;
            pacemaker.awaitIdle(holder);
            failOver("Pacemaker, host failure", () -> hosts.switchOff(previous));
            hosts.boot(previous);
            pacemaker.start(previous);
        }
        hosts.assertIntact();
    }

    private void begin(String variables) throws Throwable {
        Path file = Files.writeString(
                home.resolve("packages/db.properties"),
                """
                resource_1 = ocf:heartbeat:%s
                resource_2 = ocf:heartbeat:%s
                ip_1 = %s
                stop_timeout = 8
                """.formatted(hosts.resources().get(0), hosts.resources().get(1), SharedDiskHosts.ADDRESS) + variables);
        for (int host : SharedDiskHosts.ALL) {
            configure(host);
            servers.put(
                    host,
                    hosts.start(
                            host,
                            Launcher.command(
                                    "server",
                                    "--no-input",
                                    host == 1 ? "--first" : "--join=" + Namespaces.address(1) + ":7800")));
        }
        awaitText(1, "status", "3 of 3 online");
        failOver("start", () -> {
            LaunchedServer.Result created = hosts.awa(1, "package", "init", file.toString());
            assertEquals(0, created.code(), created::toString);
        });
        awaitReady();
    }

    private void configure(int host) throws IOException {
        Files.writeString(hosts.directory(host).resolve("awa.properties"), """
                awa.node.name=n%d
                awa.node.host=%s
                awa.node.port=7800
                awa.bind=%2$s
                awa.security.insecure=true
                awa.store=none
                awa.packages=%3$s/packages
                awa.packages.networks=10.77.0.0/24
                awa.packages.fence=%3$s/fence.conf
                awa.packages.watchdog=%3$s/watchdog-%1$d
                %4$s
                """.formatted(
                        host, Namespaces.address(host), home, LEASE));
    }

    private void writeFenceFile(IntFunction<String> agent) throws IOException {
        Files.write(
                home.resolve("fence.conf"),
                SharedDiskHosts.ALL.stream()
                        .map(host -> "n" + host + " = " + agent.apply(host))
                        .toList());
    }

    private StandInWatchdog watchdog(int host) throws IOException {
        return new StandInWatchdog(home.resolve("watchdog-" + host), Duration.ofSeconds(5), hosts.offCommand(host));
    }

    private void breakStop() {
        hosts.run(holder, "mount --bind /bin/false /bin/umount");
    }

    private int other() {
        return holder % 3 + 1;
    }

    /** Causes a failover, and brings the former holder back. */
    private void survive(String what, boolean endsHost, Executable fault) throws Throwable {
        int previous = holder;
        failOver(what, fault);
        assertEquals(endsHost, !hosts.isOn(previous), what);
        if (endsHost) {
            hosts.boot(previous);
        }
        servers.put(previous, hosts.start(previous, Launcher.command("server", "--no-input")));
        awaitReady();
    }

    private void failOver(String what, Executable fault) throws Throwable {
        long since = System.nanoTime();
        fault.execute();
        holder = hosts.awaitMount(holder);
        long mounted = System.nanoTime();
        hosts.awaitRow();
        System.out.printf(
                "%s: mounted after %d ms, a row after %d ms%n",
                what, (mounted - since) / 1_000_000, (System.nanoTime() - since) / 1_000_000);
    }

    private void awaitReady() {
        awaitText(holder, "status", "3 of 3 online");
        await().atMost(LaunchedServer.LONGEST)
                .until(
                        () -> hosts.awa(holder, "status").out(),
                        text -> text.lines()
                                        .filter(line -> line.matches("n\\d .* (voter|leader) .*"))
                                        .count()
                                == 3);
        await().atMost(LaunchedServer.LONGEST)
                .until(
                        () -> hosts.awa(holder, "package", "status").out(),
                        text -> text.matches("(?s).*running.*n\\d, n\\d, n\\d.*"));
    }

    private void awaitText(int host, String command, String expected) {
        await().atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> hosts.awa(host, command).out(), text -> text.contains(expected));
    }
}
