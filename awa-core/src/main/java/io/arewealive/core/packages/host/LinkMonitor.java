package io.arewealive.core.packages.host;

import io.arewealive.core.packages.records.HostFacts.Link;
import io.arewealive.core.packages.records.ServiceAddress;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads whether the network interfaces for the addresses of one package have a link. Not thread-safe. */
public final class LinkMonitor {
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Duration FLAP = Duration.ofSeconds(1);
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(10);

    /**
     * The last known interface of each address. It is remembered because an interface is found by its IP addresses,
     * which a network manager removes when the link is lost.
     */
    private final Map<ServiceAddress, String> devices = new HashMap<>();

    private List<ServiceAddress> searched = List.of();
    private long searchedNanos;
    private OptionalLong downNanos = OptionalLong.empty();
    private Link link = Link.UNKNOWN;

    /** Returns the worst state among the links. A link counts as down only after it has been down for a second. */
    public Link read(List<ServiceAddress> addresses, long nanos) {
        if (!addresses.equals(searched) || nanos - searchedNanos > SEARCH_INTERVAL.toNanos()) {
            searched = addresses;
            searchedNanos = nanos;
            search();
        }
        List<Link> all = addresses.stream().map(this::read).toList();
        if (all.contains(Link.DOWN)) {
            downNanos = OptionalLong.of(downNanos.orElse(nanos));
            link = nanos - downNanos.getAsLong() >= FLAP.toNanos() ? Link.DOWN : link;
        } else {
            downNanos = OptionalLong.empty();
            link = all.isEmpty() || all.contains(Link.UNKNOWN) ? Link.UNKNOWN : Link.UP;
        }
        return link;
    }

    private Link read(ServiceAddress address) {
        String device = devices.get(address);
        if (device == null) {
            return Link.UNKNOWN;
        }
        try {
            return switch (Files.readString(INTERFACES.resolve(device).resolve("operstate"))
                    .strip()) {
                case "up" -> Link.UP;
                case "down", "lowerlayerdown" -> Link.DOWN;
                default -> Link.UNKNOWN;
            };
        } catch (IOException e) {
            return Link.UNKNOWN;
        }
    }

    private void search() {
        devices.keySet().retainAll(searched);
        try {
            for (ServiceAddress address : searched) {
                PlacedAddress.findDevice(address).ifPresent(device -> devices.put(address, device));
            }
        } catch (SocketException e) {
            // Keep using the last known interfaces.
        }
    }
}
