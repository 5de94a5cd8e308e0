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
 * A virtual IP address on a network interface of this host, for one run of a package. Uses {@code ip}, and also
 * {@code arping} from iputils if it is installed.
 */
final class PlacedAddress {
    /** The lifetime of an address that does not expire. */
    static final int FOREVER = Integer.MAX_VALUE;

    /**
     * The search path, extended by the sbin directories. They contain the required programs, and a service's PATH may
     * lack them.
     */
    private static final String PATH =
            Optional.ofNullable(System.getenv("PATH")).orElse("/usr/bin:/bin") + ":/usr/sbin:/sbin";

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration UNIQUE_TIMEOUT = Duration.ofSeconds(4);
    /** An address that an earlier run left behind expires within this time. */
    private static final Duration EXPIRY_TIMEOUT = Duration.ofSeconds(7);

    /** A high route metric, so that the host's own routes take precedence. */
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
    /** The network of another address on the interface, if that network contains this address. */
    private final Optional<IpPrefix> network;
    /**
     * The address as it is actually assigned. If the interface has another address in the same network, a host prefix
     * (/32 or /128) is used instead of the network's prefix.
     *
     * <p>With the network's prefix, this address could become the interface's primary address in that network. When a
     * primary address is removed, the kernel also deletes the secondary addresses in the same network.
     */
    private final IpPrefix placed;

    private final NodeExec exec;
    private final LongSupplier nanos;

    /** The current faults of this address, by the command or setting that has failed. */
    private final Map<String, String> faults = new ConcurrentHashMap<>();

    private OptionalLong validUntilNanos = OptionalLong.empty();

    /**
     * Chooses the interface and the prefix length for an address, without assigning the address yet.
     *
     * @throws IOException if no network interface of this host is suitable
     */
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

    /**
     * Returns the interface for the address: the configured one, or else one that has an address in the same network.
     */
    static Optional<String> findDevice(ServiceAddress address) throws SocketException {
        return address.device().isPresent()
                ? address.device()
                : NetworkInterface.networkInterfaces()
                        .filter(each -> networkOn(address, each).isPresent())
                        .map(NetworkInterface::getName)
                        .findFirst();
    }

    /** Returns the network of another address on this interface, if that network contains the virtual IP address. */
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

    /**
     * Throws an exception if the host already has the address, and the address does not expire within a short wait.
     * Such an address belongs to the host. If the package used the address, stopping the package would remove it from
     * the host.
     */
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

    /**
     * Assigns the address to the interface, or renews its lifetime. Returns the reason for a failure; empty on success.
     */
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
                && isWithinLifetime(); // ip could not start, but the next renewal may be in time
        return put.isDone() || isLate || put.exitCode().equals(OptionalLong.of(PackageToken.FORBIDDEN))
                ? Optional.empty()
                : Optional.of("its address " + ip() + " cannot be assigned to " + device + ": "
                        + put.err().strip());
    }

    /**
     * Adds a route to the address's network if the interface has no other address in that network anymore. The address
     * that provided the route may have belonged to another package, which has since moved away. The kernel removes the
     * added route together with this address.
     */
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
            // The interface is gone. The next renewal reports that.
        }
    }

    private Optional<IpPrefix> findNetwork() throws SocketException {
        return Optional.ofNullable(NetworkInterface.getByName(device)).flatMap(each -> networkOn(address, each));
    }

    /**
     * Enables {@code ndisc_notify}, without which the kernel does not announce a new IPv6 address. Records a fault if
     * the change is denied, as it is in the sandbox of AWA's own systemd unit.
     */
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

    /**
     * Checks whether another host uses the address before it is assigned here, and returns the conflict, if any. For
     * IPv6, the kernel performs this check.
     */
    Optional<String> duplicate(Duration answer) throws InterruptedException {
        if (isIpv6()) {
            return Optional.empty();
        }
        var unused = call(CALL_TIMEOUT, "ip", "neighbour", "delete", ip(), "dev", device); // stale entry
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

    /**
     * Checks whether another host uses the address while it is assigned here, and returns the conflict, if any. This
     * requires {@code arping} from iputils.
     */
    Optional<String> conflict(Duration answer) throws InterruptedException {
        if (isIpv6()) {
            return Optional.empty();
        }
        Execution asked = call(answer, "arping", "-D", "-c", "1", "-I", device, ip());
        Matcher reply = REPLY.matcher(asked.out());
        boolean hasReply = reply.find();
        note("arping", asked, hasReply || asked.exitCode().equals(NOT_INSTALLED), UNCHECKED); // arping is optional
        return hasReply && isOfAnotherHost(reply.group(1))
                ? Optional.of(isTaken(reply.group(1) + " answers"))
                : Optional.empty();
    }

    /**
     * Returns true if a hardware address belongs to no interface of this host. Linux answers for its addresses on every
     * interface, so a host with two interfaces on one switch replies to itself. This uses {@code ip}, because
     * {@link NetworkInterface} omits interfaces without an IP address, which also reply.
     */
    private boolean isOfAnotherHost(String hardwareAddress) throws InterruptedException {
        Execution links = call(CALL_TIMEOUT, "ip", "-brief", "link", "show");
        note("ip link", links, false, UNCHECKED);
        return links.isDone() && !links.out().contains(hardwareAddress.toLowerCase(Locale.ROOT));
    }

    /**
     * Waits for the kernel's duplicate address detection of an IPv6 address, because programs cannot listen on the
     * address before it completes. Returns the reason for a failure; empty on success.
     */
    Optional<String> awaitUnique() throws InterruptedException {
        long until = nanos.getAsLong() + UNIQUE_TIMEOUT.toNanos();
        while (isIpv6()) {
            Execution listed = call(CALL_TIMEOUT, "ip", "-o", "address", "show", "dev", device, "to", ip());
            String shown = listed.out();
            // If a duplicate address has a limited lifetime, the kernel deletes it instead of marking it as dadfailed.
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

    /** Announces the address to the network. The kernel announces IPv6 addresses itself. */
    void announce(Duration most) throws InterruptedException {
        if (isIpv6()) {
            enableAnnouncements(); // an operator may have enabled the setting in the meantime
            return;
        }
        try {
            for (InetAddress neighbour : KernelArp.neighbours(
                    address.prefix().address(), network.orElse(placed).length())) {
                // Flush the entry first, because the kernel sends no request for a host that is in its cache.
                Execution flushed =
                        call(CALL_TIMEOUT, "ip", "neighbour", "flush", "to", neighbour.getHostAddress(), "dev", device);
                note("ip neighbour flush", flushed, false, "clients may be slow to follow");
                KernelArp.announce(address.prefix().address(), neighbour);
            }
        } catch (IOException e) {
            // The address has expired, or the interface is down.
        }
        var unused = call(most, "arping", "-U", "-c", "1", "-I", device, ip());
    }

    /**
     * Records a fault if a program has failed, and otherwise clears the program's previous fault.
     *
     * @param isExpected true if a nonzero exit code is a valid answer rather than a failure
     * @param consequence the beginning of the fault message, to which the address is appended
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

    /** Returns the faults that impair this address without preventing its use. Thread-safe. */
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
