package io.arewealive.core.packages.host;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A service address on a network interface of this host, for one run of a package. Uses {@code ip}, and {@code arping} of iputils where it
 * is installed.
 */
final class PlacedAddress {
    /** The lifetime of an address that does not expire. */
    static final int FOREVER = Integer.MAX_VALUE;

    /** The required programs are in directories that the PATH of a service may lack. */
    private static final String PATH =
            Optional.ofNullable(System.getenv("PATH")).orElse("/usr/bin:/bin") + ":/usr/sbin:/sbin";

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration UNIQUE_TIMEOUT = Duration.ofSeconds(4);
    /** An address that an earlier run left behind expires within this time. */
    private static final Duration EXPIRY_TIMEOUT = Duration.ofSeconds(7);

    /** The metric of a route that yields to those of the host. */
    private static final String LAST_RESORT = "4096";

    private static final String UNCHECKED = "AWA cannot detect whether another host uses";
    private static final OptionalLong NOT_INSTALLED = OptionalLong.of(127);
    private static final String NOTIFY = "ndisc_notify";
    private static final long POLL_MILLIS = 50;
    private static final Pattern REPLY = Pattern.compile("(?i)reply from \\S+ \\[([0-9a-f:]+)]");
    private static final Pattern NEIGHBOUR = Pattern.compile("lladdr ([0-9a-f:]+)");

    private final PackageToken run;
    private final ServiceAddress address;
    private final String device;
    /** The network of another address of the interface that contains this one. */
    private final Optional<IpPrefix> network;
    /**
     * A host prefix if the interface has another address in the same network. Otherwise this address could become the primary one, and the
     * kernel deletes the secondary addresses of a network together with the primary one.
     */
    private final IpPrefix placed;

    private final NodeExec exec;
    private final LongSupplier nanos;

    /** What does not work for this address, by the command or setting. */
    private final Map<String, String> faults = new ConcurrentHashMap<>();

    private OptionalLong validUntilNanos = OptionalLong.empty();

    /** @throws IOException if no network interface of this host is suitable */
    PlacedAddress(PackageToken run, ServiceAddress address, NodeExec exec, LongSupplier nanos) throws IOException {
        this.run = run;
        this.address = address;
        this.exec = exec;
        this.nanos = nanos;
        this.device = findDevice(address)
                .orElseThrow(() -> new IOException("no network interface of this node has an address in the network of "
                        + address + "; specify the interface with netdev"));
        this.network = findNetwork();
        IpPrefix prefix = address.prefix();
        this.placed = network.isPresent()
                ? new IpPrefix(prefix.address(), prefix.address().getAddress().length * Byte.SIZE)
                : prefix;
        enableAnnouncements();
    }

    /** Returns the interface of this host to which the address is assigned. */
    static Optional<String> findDevice(ServiceAddress address) throws SocketException {
        return address.device().isPresent()
                ? address.device()
                : NetworkInterface.networkInterfaces()
                        .filter(each -> networkOn(address, each).isPresent())
                        .map(NetworkInterface::getName)
                        .findFirst();
    }

    /** Returns the network of another address of this interface, if it contains the service address. */
    private static Optional<IpPrefix> networkOn(ServiceAddress address, NetworkInterface device) {
        return device.getInterfaceAddresses().stream()
                .filter(own -> !own.getAddress().equals(address.prefix().address()) && own.getNetworkPrefixLength() > 0)
                .map(own -> new IpPrefix(own.getAddress(), own.getNetworkPrefixLength()))
                .filter(own -> own.contains(address.prefix().address()))
                .findFirst();
    }

    /** Returns the line from which the stop supervisor reads the address to remove. */
    String line() {
        return placed + " " + device;
    }

    /** Rejects an address that the host has permanently, because it would be removed together with the package. */
    void requireNotOwn() throws IOException, InterruptedException {
        long until = nanos.getAsLong() + EXPIRY_TIMEOUT.toNanos();
        while (NetworkInterface.getByInetAddress(address.prefix().address()) != null) {
            if (nanos.getAsLong() - until > 0) {
                throw new IOException("this node already has the package's address " + ip()
                        + ", and AWA did not assign it; remove it" + " from the host, or choose another address");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Assigns the address to the interface, or renews its lifetime. Returns the problem. */
    Optional<String> assign(int seconds) throws InterruptedException {
        String time = seconds == FOREVER ? "forever" : Integer.toString(seconds);
        long now = nanos.getAsLong();
        Execution put = call(
                CALL_TIMEOUT,
                "ip",
                "address",
                "replace",
                placed.toString(),
                "dev",
                device,
                "valid_lft",
                time,
                "preferred_lft",
                isIpv6() ? "0" : time); // not preferred as the source of outgoing connections
        if (put.isDone()) {
            validUntilNanos = OptionalLong.of(now + Duration.ofSeconds(seconds).toNanos());
            keepRoute(seconds);
        }
        boolean isLate = seconds != FOREVER
                && put.outcome() == ExecutionOutcome.NOT_BEGUN
                && isWithinLifetime(); // there is time for another renewal before it expires
        return put.isDone() || isLate || put.exitCode().equals(OptionalLong.of(PackageToken.FORBIDDEN))
                ? Optional.empty()
                : Optional.of("its address " + ip() + " cannot be assigned to " + device + ": "
                        + put.err().strip());
    }

    /** The address that provided the route may have been that of another package, and have left. The kernel removes this route with this address. */
    private void keepRoute(int seconds) throws InterruptedException {
        try {
            if (!placed.equals(address.prefix()) && findNetwork().isEmpty()) {
                String to = address.prefix().withoutHost().toString();
                Execution routed = isIpv6()
                        ? call(
                                CALL_TIMEOUT,
                                "ip",
                                "route",
                                "replace",
                                to,
                                "dev",
                                device,
                                "metric",
                                LAST_RESORT,
                                "expires",
                                Integer.toString(seconds))
                        : call(
                                CALL_TIMEOUT,
                                "ip",
                                "route",
                                "append",
                                to,
                                "dev",
                                device,
                                "metric",
                                LAST_RESORT,
                                "src",
                                ip());
                note("ip route", routed, routed.err().contains("File exists"), "clients in its network may not reach");
            }
        } catch (IOException e) {
            // the interface is gone, which the next renewal reports
        }
    }

    private Optional<IpPrefix> findNetwork() throws SocketException {
        return Optional.ofNullable(NetworkInterface.getByName(device)).flatMap(each -> networkOn(address, each));
    }

    /** The kernel announces a new IPv6 address only with this setting. The sandbox of the shipped unit does not allow the change. */
    private void enableAnnouncements() {
        if (!isIpv6()) {
            return;
        }
        try {
            if (isOff(notifySetting("all")) && isOff(notifySetting(device))) {
                Files.writeString(notifySetting(device), "1");
            }
            faults.remove(NOTIFY);
        } catch (IOException e) {
            faults.put(
                    NOTIFY,
                    "clients may need a minute to follow " + ip()
                            + ", because the server lacks permission to make the kernel announce it; set: sysctl net.ipv6.conf.all.ndisc_notify=1");
        }
    }

    private static Path notifySetting(String device) {
        return Path.of("/proc/sys/net/ipv6/conf", device, NOTIFY);
    }

    private static boolean isOff(Path setting) throws IOException {
        return Files.readString(setting).startsWith("0");
    }

    /** Removes the address from the interface. */
    void remove() throws InterruptedException {
        var unused = call(CALL_TIMEOUT, "ip", "address", "del", placed.toString(), "dev", device);
    }

    /** Detects a host that already uses the address, before it is assigned here; for IPv6 the kernel does that. Returns the problem. */
    Optional<String> duplicate(Duration answer) throws InterruptedException {
        if (isIpv6()) {
            return Optional.empty();
        }
        var unused = call(CALL_TIMEOUT, "ip", "neighbour", "delete", ip(), "dev", device); // of the previous node
        try {
            KernelArp.resolve(address.prefix().address());
        } catch (IOException e) {
            return Optional.empty(); // the network is not reachable
        }
        Thread.sleep(answer.toMillis());
        Execution shown = call(CALL_TIMEOUT, "ip", "neighbour", "show", "to", ip(), "dev", device);
        note("ip neighbour show", shown, false, UNCHECKED);
        Matcher neighbour = NEIGHBOUR.matcher(shown.out());
        return neighbour.find() ? Optional.of(isTaken(neighbour.group(1) + " answers")) : Optional.empty();
    }

    /** Detects a second host while the address is assigned here, which only {@code arping} of iputils can do. Returns the problem. */
    Optional<String> conflict(Duration answer) throws InterruptedException {
        if (isIpv6()) {
            return Optional.empty();
        }
        Execution asked = call(answer, "arping", "-D", "-c", "1", "-I", device, ip());
        Matcher reply = REPLY.matcher(asked.out());
        boolean hasReply = reply.find();
        note("arping", asked, hasReply || asked.exitCode().equals(NOT_INSTALLED), UNCHECKED); // it is optional
        return hasReply && isOfAnotherHost(reply.group(1))
                ? Optional.of(isTaken(reply.group(1) + " answers"))
                : Optional.empty();
    }

    /**
     * Linux answers for its addresses on every interface, so a host with two interfaces on one switch replies to itself. {@link
     * NetworkInterface} omits interfaces without an IP address, which reply too.
     */
    private boolean isOfAnotherHost(String hardwareAddress) throws InterruptedException {
        Execution links = call(CALL_TIMEOUT, "ip", "-brief", "link", "show");
        note("ip link", links, false, UNCHECKED);
        return links.isDone() && !links.out().contains(hardwareAddress.toLowerCase(Locale.ROOT));
    }

    /**
     * Waits until the kernel has verified that no other host has an IPv6 address; programs cannot listen on it before. Returns the problem.
     */
    Optional<String> awaitUnique() throws InterruptedException {
        long until = nanos.getAsLong() + UNIQUE_TIMEOUT.toNanos();
        while (isIpv6()) {
            Execution listed = call(CALL_TIMEOUT, "ip", "-o", "address", "show", "dev", device, "to", ip());
            String shown = listed.out();
            // The kernel deletes a duplicate that has a lifetime, instead of marking it.
            boolean isDeleted = listed.isDone() && shown.isBlank() && isWithinLifetime();
            if (isDeleted || shown.contains("dadfailed")) {
                return Optional.of(isTaken("another host answers"));
            }
            if (!shown.contains("tentative")) {
                break;
            }
            if (nanos.getAsLong() - until > 0) {
                return Optional.of("the kernel has not determined in time whether " + ip() + " is taken");
            }
            Thread.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }

    /** Announces the address to the network; for IPv6 the kernel does that. */
    void announce(Duration most) throws InterruptedException {
        if (isIpv6()) {
            enableAnnouncements(); // an operator may have set it meanwhile
            return;
        }
        try {
            for (InetAddress neighbour : KernelArp.neighbours(
                    address.prefix().address(), network.orElse(placed).length())) {
                // The kernel sends no request for a host that is in its cache.
                Execution flushed =
                        call(CALL_TIMEOUT, "ip", "neighbour", "flush", "to", neighbour.getHostAddress(), "dev", device);
                note("ip neighbour flush", flushed, false, "clients may be slow to follow");
                KernelArp.announce(address.prefix().address(), neighbour);
            }
        } catch (IOException e) {
            // the address expired, or the interface is down
        }
        var unused = call(most, "arping", "-U", "-c", "1", "-I", device, ip());
    }

    /**
     * Keeps the failure of a program until its next call succeeds.
     *
     * @param isExpected whether its exit code is an answer
     * @param consequence a sentence that lacks only the address at its end
     */
    private void note(String program, Execution call, boolean isExpected, String consequence) {
        if (call.outcome() == ExecutionOutcome.FAILED
                && !isExpected
                && !call.exitCode().equals(OptionalLong.of(PackageToken.FORBIDDEN))) {
            faults.put(
                    program, consequence + " " + ip() + ", because " + program + " " + ExitDescriptions.describe(call));
        } else {
            faults.remove(program);
        }
    }

    /** Returns what does not work for this address, although it is in use. Thread-safe. */
    List<String> faults() {
        return List.copyOf(new TreeMap<>(faults).values());
    }

    private boolean isWithinLifetime() {
        return validUntilNanos.isPresent() && nanos.getAsLong() - validUntilNanos.getAsLong() < 0;
    }

    private String isTaken(String byWhom) {
        return "its address " + ip() + " is taken: " + byWhom + " for it on " + device;
    }

    private String ip() {
        return address.prefix().ip();
    }

    private boolean isIpv6() {
        return address.prefix().address() instanceof Inet6Address;
    }

    /** Runs a program, unless the package is already being stopped. */
    private Execution call(Duration timeout, String... argv) throws InterruptedException {
        var environment = new TreeMap<>(run.environment());
        environment.putAll(Map.of("PATH", PATH, "LC_ALL", "C"));
        return exec.runUnrecorded(
                argv[0],
                new ProgramCall(run.auxiliary(argv), Optional.empty(), Optional.empty(), environment, timeout, true)
                        .forPackage()
                        .startingNoPrograms());
    }
}
