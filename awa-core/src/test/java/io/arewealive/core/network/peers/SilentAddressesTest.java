package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

class SilentAddressesTest {

    private final SilentAddresses silent = new SilentAddresses();
    private final IpAddress address = new IpAddress(InetAddress.getLoopbackAddress(), 7800);

    @Test
    void contactsSilentAddressLessAndLessOften() {
        List<Integer> contacted = searchesWithContact(500);

        assertEquals(List.of(0, 1, 3, 7, 15, 31, 63, 127, 191, 255, 319, 383, 447), contacted);
    }

    @Test
    void contactsAddressInEachSearchOnceItHasResponded() {
        List<Integer> unused = searchesWithContact(100);
        silent.responded(address);

        assertEquals(100, searchesWithContact(100).size());
    }

    @Test
    void remembersLimitedNumberOfAddresses() {
        for (int port = 1; port < 20_000; port++) {
            assertTrue(silent.isDue(new IpAddress(InetAddress.getLoopbackAddress(), port)));
        }
    }

    private List<Integer> searchesWithContact(int count) {
        return IntStream.range(0, count)
                .filter(search -> silent.isDue(address))
                .boxed()
                .toList();
    }
}
