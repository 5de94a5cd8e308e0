package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three hosts run a service behind one floating address, and a client on a fourth host connects to it again and again. */
@Tag("netns")
@Tag("R19")
class FloatingAddressIT {

    private static final int ROUNDS = Integer.getInteger("test.rounds", 1);
    private static final int CLIENT = 4;
    private static final String ADDRESS = "10.77.0.50";
    private static final String IPV6 = "fd77::50";

    private static final String KEEPALIVED = """
            vrrp_instance web {
              state BACKUP
              nopreempt
              interface eth0
              virtual_router_id 50
              priority %d
              advert_int 1
              virtual_ipaddress { %s/32 }
            }
            """;

    @TempDir
    private Path home;

    private final Map<Integer, Process> servers = new HashMap<>();
    private final List<Process> programs = new ArrayList<>();
    private final Map<String, List<Long>> gaps = new TreeMap<>();
    private Namespaces network;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @BeforeEach
    void open() throws IOException {
        network = new Namespaces(CLIENT);
        for (int host = 1; host < CLIENT; host++) {
            programs.add(start(host, "greeter", java(Greeter.class, "n" + host)));
        }
        programs.add(
                start(CLIENT, "client", java(Greeter.class, ADDRESS, answers().toString())));
    }

    @AfterEach
    void close() {
        servers.values().forEach(FloatingAddressIT::kill);
        programs.forEach(FloatingAddressIT::kill);
        network.close();
        gaps.forEach((what, all) -> System.out.printf(
                "%s: the client had no response for %s ms%n",
                what, all.stream().sorted().toList()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "fast"})
    void movesAddressAfterFailureAndNeverAssignsItTwice(String profile) throws Exception {
        startServers(profile);
        assertEquals(0, awa(1, "package", "address", "web", ADDRESS + "/32").code());
        int holder = awaitOnlyHolder(0);

        for (int round = 0; round < ROUNDS; round++) {
            long killed = System.nanoTime();
            servers.get(holder).destroyForcibly().waitFor();
            int next = awaitOnlyHolder(holder);
            recordGap(profile + ", kill -9 of its server", killed);
            startServer(holder, profile);
            awaitOnline(next);
            holder = next;
        }
        for (int round = 0; round < ROUNDS; round++) {
            long cut = System.nanoTime();
            network.unplug(holder);
            int next = awaitOnlyHolder(holder);
            recordGap(profile + ", its host cut off", cut);
            network.plug(holder);
            awaitOnline(next);
            holder = next;
        }
    }

    /** Uses the prefix length of the network, as operators usually do. The client's neighbour cache still contains the previous host. */
    @Test
    void movesAddressQuicklyAndKeepsAddressesOfHosts() throws Exception {
        startServers("default");
        assertEquals(0, awa(1, "package", "address", "web", ADDRESS + "/24").code());
        int holder = awaitOnlyHolder(0);

        for (int round = 0; round < ROUNDS; round++) {
            int next = holder % (CLIENT - 1) + 1;
            long moved = System.nanoTime();
            assertEquals(0, awa(1, "package", "move", "web", "n" + next).code());
            assertEquals(next, awaitOnlyHolder(holder));
            long gap = recordGap("planned move", moved);
            assertTrue(gap < 5_000, () -> "the client had no response for " + gap + " ms");
            holder = next;
        }

        int last = holder;
        network.removeAddress(last, Namespaces.address(last), 24); // as when the network of a host is reconfigured
        network.addAddress(last, Namespaces.address(last) + "/24");
        assertEquals(0, awa(last, "package", "stop", "web").code());
        await().atMost(LaunchedServer.LONGEST).until(() -> !network.hasAddress(last, ADDRESS));
        assertTrue(
                network.hasAddress(last, Namespaces.address(last)),
                "the host lost its own address together with that of the package");
    }

    /** With {@code arping}, the checks of all addresses together take longer than the lifetime of each. */
    @Test
    void keepsManyAddressesAssigned() throws Exception {
        startServers("default");
        List<String> command = new ArrayList<>(List.of("package", "address", "web", "--nodes", "n1"));
        IntStream.range(50, 58).forEach(host -> command.add("10.77.0." + host));
        assertEquals(0, awa(1, command.toArray(String[]::new)).code());
        awaitOnlyHolder(0);

        await().during(Duration.ofSeconds(20))
                .atMost(Duration.ofSeconds(23))
                .until(() -> network.hasAddress(1, ADDRESS));
    }

    @Test
    void movesAddressWhoseOwnInterfaceLosesTheLink() throws Exception {
        for (int host = 1; host < CLIENT; host++) {
            network.addSecondInterface(host, "10.78.0." + host + "/24");
        }
        startServers("default");
        assertEquals(
                0,
                awa(1, "package", "address", "web", "10.78.0.50", "--nodes", "n1,n2,n3")
                        .code());
        assertEquals(
                0,
                awa(1, "package", "address", "web2", "10.78.0.52", "--together", "web")
                        .code());
        assertEquals(
                0,
                awa(1, "package", "address", "stays", "10.78.0.51", "--nodes", "n1,n3", "--ignore-link")
                        .code());
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> network.hasAddress(1, "10.78.0.52") && network.hasAddress(1, "10.78.0.51"));

        network.setSecondLink(2, false);
        network.setSecondLink(1, false);

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> network.hasAddress(3, "10.78.0.50") && network.hasAddress(3, "10.78.0.52"));
        assertTrue(awa(3, "status").out().contains("has no link on n1"));
        assertTrue(network.hasAddress(1, "10.78.0.51"));
        assertFalse(
                Files.readString(home.resolve("n1.server")).contains("is taken"),
                "the ARP reply of an own interface counted as that of another host");
    }

    @Test
    void movesAddressAwayFromANodeThatCannotReachTheGateway() throws Exception {
        network.addAddress(CLIENT, "10.78.0.254/24");
        for (int host : List.of(1, 3)) {
            network.addAddress(host, "10.78.0." + host + "/24");
        }
        startServers("default");
        assertEquals(
                0,
                awa(1, "package", "address", "web", ADDRESS, "--nodes", "n1,n2,n3", "--ping-address", "10.78.0.254")
                        .code());
        await().atMost(LaunchedServer.LONGEST).until(() -> network.hasAddress(1, ADDRESS));

        network.removeAddress(1, "10.78.0.1", 24);

        await().atMost(LaunchedServer.LONGEST).until(() -> network.hasAddress(3, ADDRESS));
        assertTrue(awa(3, "status").out().contains("10.78.0.254 does not answer"));
    }

    /** The servers have no IPv6 address in that network, so the command names the interface. */
    @Test
    void movesIpv6Address() throws Exception {
        for (int host = 1; host < CLIENT; host++) {
            Process announcement = start(host, "sysctl", List.of("sysctl", "-w", "net.ipv6.conf.all.ndisc_notify=1"));
            assertEquals(0, announcement.waitFor());
        }
        network.addAddress(CLIENT, "fd77::4/64");
        programs.add(
                start(CLIENT, "client6", java(Greeter.class, IPV6, answers().toString())));
        startServers("default");
        assertEquals(
                0,
                awa(1, "package", "address", "web", IPV6 + "/64", "--netdev", "eth0")
                        .code());
        int holder = awaitOnlyHolder(0, IPV6);

        long killed = System.nanoTime();
        servers.get(holder).destroyForcibly().waitFor();
        int next = awaitOnlyHolder(holder, IPV6);
        recordGap("IPv6, kill -9 of its server", killed);

        startServer(holder, "default");
        awaitOnline(next);
        long cut = System.nanoTime();
        network.unplug(next);
        awaitOnlyHolder(next, IPV6);
        recordGap("IPv6, its host cut off", cut);
    }

    @Test
    void reportsAddressThatAnotherHostHas() throws Exception {
        startServers("default");
        programs.add(start(CLIENT, "taken", List.of("ip", "address", "add", ADDRESS + "/32", "dev", "eth0")));
        await().atMost(LaunchedServer.LONGEST).until(() -> network.hasAddress(CLIENT, ADDRESS));

        assertEquals(0, awa(1, "package", "address", "web", ADDRESS + "/32").code());

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa(1, "package", "explain", "web").out(), text -> text.contains(ADDRESS + " is taken: "));
    }

    @Test
    void reportsIpv6AddressThatAnotherHostHas() throws Exception {
        network.addAddress(CLIENT, IPV6 + "/64");
        startServers("default");

        assertEquals(
                0,
                awa(1, "package", "address", "web", IPV6 + "/64", "--netdev", "eth0")
                        .code());

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa(1, "package", "explain", "web").out(), text -> text.contains(" is taken: "));
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> shell(1, "cat /proc/sys/net/ipv6/conf/eth0/ndisc_notify")
                        .strip()
                        .equals("1"));
    }

    /** The three addresses that the servers request for an announcement belong to a host that they already know. */
    @Test
    void announcesAddressWithoutArpingInAFullNetwork() throws Exception {
        Files.createSymbolicLink(home.resolve("arping"), Path.of("/bin/false"));
        for (String neighbour : List.of("10.77.0.105", "10.77.0.22", "10.77.0.67")) {
            network.addAddress(CLIENT, neighbour + "/32");
            for (int host = 1; host < CLIENT; host++) {
                shell(host, "echo >/dev/udp/" + neighbour + "/9");
            }
        }
        startServers("default");
        shell(CLIENT, "ip neighbour add 10.77.0.60 dev eth0 lladdr 02:00:00:00:00:01 nud stale");

        assertEquals(0, awa(1, "package", "address", "web", "10.77.0.60/32").code());

        await().atMost(LaunchedServer.LONGEST)
                .until(
                        () -> shell(CLIENT, "ip neighbour show 10.77.0.60"),
                        text -> text.contains("lladdr") && !text.contains("02:00:00:00:00:01"));
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa(awaitHolderOf("10.77.0.60"), "status").out().contains("because arping"));
    }

    /** The hosts have no address of their own in this network, so the first package provides the route. */
    @Test
    void addressKeepsItsRouteWhenAnotherOfItsNetworkLeaves() throws Exception {
        startServers("default");
        for (String last : List.of("50", "51")) {
            assertEquals(
                    0,
                    awa(
                                    1,
                                    "package",
                                    "address",
                                    "web" + last,
                                    "10.78.0." + last + "/24",
                                    "--netdev",
                                    "eth0",
                                    "--nodes",
                                    "n1")
                            .code());
            await().atMost(LaunchedServer.LONGEST).until(() -> network.hasAddress(1, "10.78.0." + last));
        }

        assertEquals(0, awa(1, "package", "stop", "web50").code());
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> shell(1, "ip route show 10.78.0.0/24").contains("src 10.78.0.51"));

        assertEquals(0, awa(1, "package", "stop", "web51").code());
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> shell(1, "ip route show 10.78.0.0/24").isBlank());
    }

    private String shell(int host, String line) {
        LaunchedServer.Result result = Launcher.run(home, on(host, List.of("bash", "-c", line)));
        assertEquals(0, result.code(), result::toString);
        return result.out();
    }

    /** As when an administrator assigns the address to a new machine by mistake. The package keeps running, because a move would not help. */
    @Test
    void reportsHostThatTakesTheAddressLater() throws Exception {
        assumeTrue(isInstalled("arping"), "skipped: install iputils-arping");
        startServers("default");
        assertEquals(0, awa(1, "package", "address", "web", ADDRESS + "/32").code());
        int holder = awaitOnlyHolder(0);
        long served = System.nanoTime(); // a host that responds in the first second had the address before the package
        await().atMost(LaunchedServer.LONGEST).until(() -> lastAnswerNanos() - served > 3_000_000_000L);

        network.addAddress(CLIENT, ADDRESS + "/32");

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa(1, "package", "explain", "web").out(), text -> text.contains(ADDRESS + " is taken: "));
        assertTrue(network.hasAddress(holder, ADDRESS));
    }

    /** Measures keepalived for comparison, if it is installed. A killed keepalived leaves its address in place, so two hosts have it afterwards. */
    @Test
    void measuresKeepalivedForComparison() throws Exception {
        assumeTrue(isInstalled("keepalived"), "skipped: install keepalived");
        for (int host = 1; host < CLIENT; host++) {
            startKeepalived(host);
        }
        int holder = awaitHolder(0);

        for (int round = 0; round < ROUNDS; round++) {
            long killed = System.nanoTime();
            kill(servers.get(holder));
            int next = awaitHolder(holder);
            recordGap("keepalived, kill -9", killed);
            if (network.hasAddress(holder, ADDRESS)) {
                network.removeAddress(holder, ADDRESS, 32);
            }
            startKeepalived(holder);
            holder = next;
        }
        for (int round = 0; round < ROUNDS; round++) {
            long cut = System.nanoTime();
            network.unplug(holder);
            int next = awaitHolder(holder);
            recordGap("keepalived, its host cut off", cut);
            int previous = holder;
            network.plug(previous);
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> !network.hasAddress(previous, ADDRESS) || !network.hasAddress(next, ADDRESS));
            holder = awaitHolder(0);
        }
    }

    private void startKeepalived(int host) throws IOException {
        Path directory = Files.createDirectories(home.resolve("n" + host));
        Path settings =
                Files.writeString(directory.resolve("keepalived.conf"), KEEPALIVED.formatted(100 + host, ADDRESS));
        servers.put(
                host,
                start(
                        host,
                        "keepalived",
                        List.of(
                                "keepalived",
                                "--dont-fork",
                                "--log-console",
                                "--vrrp",
                                "--use-file=" + settings,
                                "--pid=" + directory.resolve("pid"),
                                "--vrrp_pid=" + directory.resolve("vrrp.pid"))));
    }

    /** Waits until the service on a host other than {@code previous} responds, asserts that no other host has the address, and returns that host. */
    private int awaitOnlyHolder(int previous) {
        return awaitOnlyHolder(previous, ADDRESS);
    }

    private int awaitOnlyHolder(int previous, String address) {
        int holder = awaitHolder(previous);
        assertEquals(
                List.of(holder),
                IntStream.range(1, CLIENT)
                        .filter(host -> network.hasAddress(host, address))
                        .boxed()
                        .toList());
        return holder;
    }

    private int awaitHolder(int previous) {
        String name = await("another host responds")
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(50))
                .until(this::lastAnswer, last -> !last.isEmpty() && !last.equals("n" + previous));
        return Integer.parseInt(name.substring(1));
    }

    private String lastAnswer() throws IOException {
        List<String> all = lines();
        return all.isEmpty() ? "" : all.get(all.size() - 1).split(" ", -1)[1];
    }

    private long lastAnswerNanos() throws IOException {
        List<String> all = lines();
        return Long.parseLong(all.get(all.size() - 1).split(" ", -1)[0]);
    }

    private List<String> lines() throws IOException {
        String text = Files.exists(answers()) ? Files.readString(answers()) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    /** Records and returns the longest time without a response since {@code since}, in milliseconds. */
    private long recordGap(String what, long since) throws IOException {
        long longest = 0;
        long last = since;
        for (String line : lines()) {
            long time = Long.parseLong(line.split(" ", -1)[0]);
            if (time > since) {
                longest = Math.max(longest, time - last);
                last = time;
            }
        }
        gaps.computeIfAbsent(what, unused -> new ArrayList<>()).add(longest / 1_000_000);
        return longest / 1_000_000;
    }

    private void startServers(String profile) throws Exception {
        for (int host = 1; host < CLIENT; host++) {
            startServer(host, profile);
        }
        awaitOnline(1);
    }

    private void startServer(int host, String profile) throws IOException {
        Path directory = Files.createDirectories(home.resolve("n" + host));
        boolean isNew = !Files.exists(directory.resolve("data"));
        Files.writeString(directory.resolve("awa.properties"), """
                awa.node.name=n%d
                awa.node.host=%s
                awa.node.port=7800
                awa.bind=%2$s
                awa.security.insecure=true
                awa.store=none
                awa.profile=%s
                awa.packages.networks=10.77.0.0/24,10.78.0.0/24,fd77::/64
                """.formatted(host, Namespaces.address(host), profile));
        List<String> command = new ArrayList<>(List.of("server", "--no-input"));
        if (isNew) {
            command.addAll(host == 1 ? List.of("--first") : List.of("--join", Namespaces.address(1) + ":7800"));
        }
        List<String> line = new ArrayList<>(List.of("env", "PATH=" + home + ":" + System.getenv("PATH")));
        line.addAll(Launcher.command(command.toArray(String[]::new)));
        servers.put(host, start(host, "server", line));
    }

    /** Waits until the server on this host reports all three as voters and online. */
    private void awaitOnline(int host) {
        await("all are online")
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> awa(host, "status").out(),
                        text -> text.contains("3 of 3 online")
                                && text.lines()
                                                .filter(line -> line.matches("n\\d .* (voter|leader) .*"))
                                                .count()
                                        == 3);
    }

    private LaunchedServer.Result awa(int host, String... arguments) {
        return Launcher.run(home.resolve("n" + host), on(host, Launcher.command(arguments)));
    }

    private Process start(int host, String what, List<String> command) throws IOException {
        Path directory = Files.createDirectories(home.resolve("n" + host));
        return Launcher.builder(directory, on(host, command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("n" + host + "." + what).toFile()))
                .start();
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly); // before they notice that their parent has ended
        process.destroyForcibly();
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /** Removes the bind address from the environment, because the settings contain it. */
    private static List<String> on(int host, List<String> command) {
        List<String> result = new ArrayList<>(List.of("env", "-u", "AWA_BIND"));
        result.addAll(command);
        return Namespaces.command(host, result);
    }

    private static List<String> java(Class<?> type, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx24m",
                "-cp",
                System.getProperty("java.class.path"),
                type.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    private Path answers() {
        return home.resolve("answers");
    }

    private int awaitHolderOf(String address) {
        return await().atMost(LaunchedServer.LONGEST)
                .until(
                        () -> IntStream.range(1, CLIENT)
                                .filter(host -> network.hasAddress(host, address))
                                .findFirst(),
                        OptionalInt::isPresent)
                .orElseThrow();
    }
}
