package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostResolverTest {

    @ParameterizedTest
    @CsvSource({
        "db-1, 127.0.1.1, true",
        "db-1.example.test, ::1, true",
        "db-1, 10.0.0.1, false",
        "localhost, 127.0.0.1, false",
        "localhost.localdomain, 127.0.0.1, false",
        "127.0.1.1, 127.0.1.1, false",
        "::1, ::1, false"
    })
    void onlyANameOtherThanLocalhostIsAnAlias(String host, String address, boolean isAlias)
            throws UnknownHostException {
        assertEquals(isAlias, HostResolver.isAlias(host, InetAddress.getByName(address)));
    }

    /** A port on loopback may be forwarded to the node, as by a container engine or a tunnel. */
    @ParameterizedTest
    @CsvSource({"10.0.0.1, 127.0.0.1", "0.0.0.0, 127.0.0.1", "10.0.0.1, localhost"})
    void explicitLoopbackHostIsAdvertisedAsItIs(String bind, String host) throws UnknownHostException {
        assertEquals(InetAddress.getByName(host), new HostResolver(bind).advertised(host, List.of()));
    }
}
