package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatusRequestTest {

    private static final UUID CLUSTER = new UUID(4, 2);
    private static final Bytes STATUS = Bytes.owning(new byte[] {1, 2, 3});

    @Test
    void decodesWhatItEncodes() throws IOException {
        DataInputStream request = in(StatusRequest.encodeRequest(CLUSTER));

        assertEquals(StatusRequest.REQUEST_MAGIC, request.readInt());
        assertEquals(CLUSTER, StatusRequest.readRequest(request));
        assertEquals(-1, request.read(), "nothing follows");
        assertEquals(STATUS, StatusRequest.readResponse(in(StatusRequest.encodeResponse(STATUS))));
        assertEquals(Bytes.EMPTY, StatusRequest.readResponse(in(StatusRequest.encodeResponse(Bytes.EMPTY))));
    }

    @Test
    @Tag("A20")
    void refusesInvalidLengths() {
        byte[] response = StatusRequest.encodeResponse(STATUS);
        for (int claimed : new int[] {1_900_000_000, -1, Integer.MIN_VALUE, StatusRequest.MAX_STATUS + 1}) {
            ByteBuffer.wrap(response).putInt(5, claimed);
            var refused = assertThrows(IOException.class, () -> StatusRequest.readResponse(in(response)));
            assertTrue(refused.getMessage().startsWith("it claims a status of "), refused::toString);
        }
        ByteBuffer.wrap(response).putInt(5, StatusRequest.MAX_STATUS);
        assertThrows(
                EOFException.class,
                () -> StatusRequest.readResponse(in(response)),
                "it waits for a status of valid length");
    }

    @Test
    void refusesTruncatedResponses() {
        byte[] response = StatusRequest.encodeResponse(STATUS);
        for (int length = 0; length < response.length; length++) {
            byte[] cut = Arrays.copyOf(response, length);
            assertThrows(EOFException.class, () -> StatusRequest.readResponse(in(cut)));
        }
    }

    @Test
    void errorNamesTheOtherVersion() {
        byte[] request = StatusRequest.encodeRequest(CLUSTER);
        request[4] = 9;
        byte[] response = StatusRequest.encodeResponse(STATUS);
        response[4] = 9;

        var refused = assertThrows(
                StatusRequest.OtherVersionException.class,
                () -> StatusRequest.readRequest(in(Arrays.copyOfRange(request, 4, request.length))));
        assertEquals("another protocol: a status request of version 9, this side uses 1", refused.getMessage());
        assertThrows(StatusRequest.OtherVersionException.class, () -> StatusRequest.readResponse(in(response)));
    }

    @Test
    void distinguishesTlsFromOtherProtocols() {
        var alert = assertThrows(
                StatusRequest.InvalidResponseException.class,
                () -> StatusRequest.readResponse(in(new byte[] {0x15, 3, 3, 0, 2, 2})));
        var other = assertThrows(
                StatusRequest.InvalidResponseException.class,
                () -> StatusRequest.readResponse(in("HTTP/1.1 400".getBytes(StandardCharsets.US_ASCII))));

        assertTrue(alert.isTls());
        assertFalse(other.isTls());
    }

    @Test
    void refusesToEncodeOversizedStatus() {
        byte[] most = new byte[StatusRequest.MAX_STATUS];
        assertArrayEquals(
                most, Arrays.copyOfRange(StatusRequest.encodeResponse(Bytes.owning(most)), 9, 9 + most.length));
        Bytes more = Bytes.owning(new byte[StatusRequest.MAX_STATUS + 1]);
        assertThrows(IllegalArgumentException.class, () -> StatusRequest.encodeResponse(more));
    }

    private static DataInputStream in(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}
