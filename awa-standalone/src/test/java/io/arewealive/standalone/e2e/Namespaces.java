package io.arewealive.standalone.e2e;

import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Hosts in the form of network namespaces on one bridge. Needs root and iproute2. To drop packets in one direction, the sending host gets a
 * static neighbour entry with a hardware address that no host has.
 */
final class Namespaces implements AutoCloseable {

    /** Each JVM has its own network. Names of interfaces have at most 15 characters. */
    private static final String BRIDGE = "awa-e2e" + Ports.range();

    /** A bridge that stays down. An interface without any bridge would still deliver packets to the test's own address. */
    private static final String DEAD_BRIDGE = BRIDGE + "-off";

    private static final String UNUSED_ADDRESS = "02:00:00:00:00:99";

    private final int count;

    Namespaces(int count) {
        this.count = count;
        remove();
        // By default, a bridge takes the MAC address of one of its ports, and changes it if that port is unplugged.
        ip("link add " + BRIDGE + " address 02:00:00:00:00:fe type bridge");
        ip("link set " + BRIDGE + " up");
        ip("link add " + DEAD_BRIDGE + " type bridge");
        for (int number = 1; number <= count; number++) {
            String veth = name(number);
            ip("netns add " + name(number));
            ip("link add " + veth + " type veth peer name eth0 netns " + name(number));
            ip("link set " + veth + " master " + BRIDGE + " up");
            in(number, "addr add " + address(number) + "/24 dev eth0");
            in(number, "link set eth0 up");
            in(number, "link set lo up");
        }
    }

    /** Returns why network namespaces cannot be used on this machine, or empty if they can. */
    static Optional<String> unavailableReason() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("network namespaces need root: run .ci/long network as root");
        }
        String probe = BRIDGE + "-probe";
        Optional<String> failed = run("ip netns add " + probe).or(() -> run("ip link add " + probe + " type bridge"));
        run("ip netns del " + probe);
        run("ip link del " + probe);
        return failed.map(why ->
                "this needs iproute2, and network namespaces and bridges, which a container may be denied: " + why);
    }

    static String name(int number) {
        return BRIDGE + "-" + number;
    }

    static String address(int number) {
        return "10.77.0." + number;
    }

    /**
     * Wraps a command so that it runs on that host. These networks have no route to the outside, and the proxy that confines other tests to
     * this machine is not reachable from them.
     */
    static List<String> command(int number, List<String> command) {
        List<String> whole =
                new ArrayList<>(List.of("ip", "netns", "exec", name(number), "env", "-u", "AWA_JAVA_OPTS"));
        whole.addAll(command);
        return whole;
    }

    /** Gives the bridge an address at which the hosts can reach the servers of the test, and returns it. */
    String connectTest() {
        String address = address(254);
        ip("addr add " + address + "/24 dev " + BRIDGE);
        return address;
    }

    /** Drops all packets from one host to the other. The opposite direction still works. */
    void cutOneWay(int from, int to) {
        in(from, "neigh replace " + address(to) + " lladdr " + UNUSED_ADDRESS + " dev eth0 nud permanent");
    }

    void cut(int one, int other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Simulates a firewall that responds in place of the other host: existing connections are reset, and new ones are refused immediately. */
    void reset(int one, int other) {
        in(one, "route replace local " + address(other) + " dev lo table local");
        in(other, "route replace local " + address(one) + " dev lo table local");
    }

    void isolate(int number) {
        for (int other = 1; other <= count; other++) {
            if (other != number) {
                cut(number, other);
            }
        }
    }

    /** Simulates a switch that lost this host: no packet reaches or leaves it, while its own network interface stays up. */
    void unplug(int number) {
        ip("link set " + name(number) + " master " + DEAD_BRIDGE);
    }

    void plug(int number) {
        ip("link set " + name(number) + " master " + BRIDGE);
    }

    /** Whether a network interface of this host has the address, be it the host's own or that of a service. */
    boolean hasAddress(int number, String address) {
        return !output("ip -n " + name(number) + " -o address show to " + address)
                .isEmpty();
    }

    /** Adds an address, with its prefix length, to this host. */
    void addAddress(int number, String address) {
        in(number, "address add " + address + " dev eth0 nodad");
    }

    /** Adds the interface eth1, which leads only to another interface of this host. */
    void addSecondInterface(int number, String address) {
        in(number, "link add eth1 up type veth peer name port1");
        in(number, "address add " + address + " dev eth1");
        setSecondLink(number, true);
    }

    void setSecondLink(int number, boolean isUp) {
        in(number, "link set port1 " + (isUp ? "up" : "down"));
    }

    void removeAddress(int number, String address, int length) {
        in(number, "address del " + address + "/" + length + " dev eth0");
    }

    void heal() {
        for (int number = 1; number <= count; number++) {
            in(number, "neigh flush nud permanent dev eth0");
            for (int other = 1; other <= count; other++) {
                if (other != number) {
                    run("ip -n " + name(number) + " route del local " + address(other) + " dev lo table local");
                }
            }
        }
    }

    @Override
    public void close() {
        remove();
    }

    private void remove() {
        for (int number = 1; number <= count; number++) {
            run("ip link del " + name(number)); // the namespace releases its end with a delay
            run("ip netns del " + name(number));
        }
        run("ip link del " + BRIDGE);
        run("ip link del " + DEAD_BRIDGE);
    }

    private static void in(int number, String command) {
        ip("-n " + name(number) + " " + command);
    }

    private static void ip(String command) {
        run("ip " + command).ifPresent(why -> {
            throw new AssertionError(why);
        });
    }

    private static String output(String command) {
        var output = new StringBuilder();
        run(command, output).ifPresent(why -> {
            throw new AssertionError(why);
        });
        return output.toString();
    }

    private static Optional<String> run(String command) {
        return run(command, new StringBuilder());
    }

    /** Returns why the command failed, or empty if it succeeded. */
    private static Optional<String> run(String command, StringBuilder output) {
        try {
            Process process = new ProcessBuilder(command.split(" ", -1))
                    .redirectErrorStream(true)
                    .start();
            output.append(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return process.waitFor() == 0 ? Optional.empty() : Optional.of(command + ": " + output);
        } catch (IOException e) {
            return Optional.of(command + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
