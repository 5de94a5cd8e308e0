package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.values.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelArpTest {

    @ParameterizedTest
    @ValueSource(ints = {8, 16, 20, 24, 25, 28, 29, 30})
    void returnsOnlyNeighboursInOwnNetwork(int length) throws Exception {
        for (int last = 0; last < 256; last++) {
            InetAddress own = InetAddress.getByName("10.77.0." + last);
            for (InetAddress neighbour : KernelArp.neighbours(own, length)) {
                assertTrue(new IpPrefix(own, length).contains(neighbour), neighbour + " for " + own);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {31, 32})
    void returnsNoNeighboursForPrefixLengths31And32(int length) throws Exception {
        assertEquals(List.of(), KernelArp.neighbours(InetAddress.getByName("10.77.0.50"), length));
    }

    /** The kernel sends no request for a neighbour that is already in its cache. */
    @Test
    void returnsSeveralNeighbours() throws Exception {
        assertEquals(
                3, KernelArp.neighbours(InetAddress.getByName("10.77.0.50"), 24).size());
    }
}
