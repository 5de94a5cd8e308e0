package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressTest {
    @ParameterizedTest
    @CsvSource({"169.254.172.2, fd00:0:0:0:0:0:0:7", "10.0.0.7, 10.0.0.7"})
    void avoidsDefaultRouteFromLinkLocalAddress(String ipv4, String expected) throws UnknownHostException {
        InetAddress four = InetAddress.getByName(ipv4);
        InetAddress six = InetAddress.getByName("fd00::7");

        OwnAddress chosen =
                OwnAddress.choose(List.of(), to -> Optional.of(to.getAddress() instanceof Inet4Address ? four : six));

        assertEquals(expected, chosen.text());
    }
}
