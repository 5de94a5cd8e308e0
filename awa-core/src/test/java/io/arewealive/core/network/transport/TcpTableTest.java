package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.ByteOrder;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TcpTableTest {
    @BeforeEach
    void needsTheByteOrderOfTheExamples() {
        assumeTrue(ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0000000000000000FFFF0000"})
    void readsIpv4ConnectionsFromBothTables(String prefix) {
        var entry = TcpTable.Entry.parse("   3: " + prefix + "0100007F:1E78 " + prefix
                + "0200007F:D431 01 00000000:00000000 00:00000000 00000000 4294967294        0 21 1");

        assertEquals("/127.0.0.1:7800", entry.local().toString());
        assertEquals("/127.0.0.2:54321", entry.remote().toString());
        assertTrue(entry.isEstablished());
        assertEquals(Optional.of(4_294_967_294L), entry.user());
    }

    @Test
    void closedSocketDoesNotBelongToRoot() {
        var entry = TcpTable.Entry.parse(
                "   1: 0100007F:61A9 0100007F:AB88 06 00000000:00000000 03:0000055A 00000000     0        0 0 3");

        assertFalse(entry.isEstablished());
        assertEquals(Optional.empty(), entry.user());
    }
}
