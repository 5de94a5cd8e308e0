package io.arewealive.snmp.agent;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * The SNMPv2c access settings.
 *
 * @param name the community name that requests must contain
 * @param sources the networks from which requests are accepted
 */
public record Community(Secret name, List<Subnet> sources) {

    /** Copies the list. */
    public Community {
        sources = List.copyOf(sources);
    }

    boolean allows(byte[] given, InetAddress from) {
        return MessageDigest.isEqual(name.text().getBytes(StandardCharsets.UTF_8), given)
                && sources.stream().anyMatch(network -> network.contains(from));
    }
}
