package io.arewealive.core.packages.records;

import io.arewealive.core.base.values.IpPrefix;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A virtual IP address, at which clients reach a package on whichever node runs it.
 *
 * @param prefix the address and its prefix length
 * @param device the network interface to which the address is assigned; empty to use the interface that has an address
 *     in the same network
 */
public record ServiceAddress(IpPrefix prefix, Optional<String> device) {

    private static final Pattern DEVICE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}");

    /** Rejects invalid interface names, and addresses that cannot belong to a single node. */
    public ServiceAddress {
        device.filter(name -> !DEVICE.matcher(name).matches()).ifPresent(name -> {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid name of a network interface, such as eth0");
        });
        if (prefix.address().isLoopbackAddress()
                || prefix.address().isAnyLocalAddress()
                || prefix.address().isMulticastAddress()) {
            throw new IllegalArgumentException(
                    prefix.ip() + " cannot be assigned to a single node; use a unicast address");
        }
        if (prefix.isNetworkOrBroadcast()) {
            throw new IllegalArgumentException(
                    prefix + " is the network or broadcast address; use a host address between them");
        }
    }

    @Override
    public String toString() {
        return prefix + device.map(name -> " on " + name).orElse("");
    }
}
