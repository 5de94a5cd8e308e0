package io.arewealive.core.network.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("C2")
class ExitNoticeTest {

    private static final String SECRET = "0123456789abcdef".repeat(4);

    @Test
    void readsSecretAndNothingAfterTheLine() throws IOException {
        DataInputStream in = in("AWA-ENDED " + SECRET + "\nmore");

        assertEquals(ExitNotice.MAGIC, in.readInt());
        assertEquals(SECRET, ExitNotice.read(in));
        assertEquals('m', in.read());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ENDED %s ", "ended %s\n", "ENDED  %s", "ENDED %S\n"})
    void refusesOtherLines(String line) {
        assertThrows(IOException.class, () -> ExitNotice.read(in(String.format(line, SECRET))));
    }

    @Test
    void refusesTruncatedLine() {
        assertThrows(EOFException.class, () -> ExitNotice.read(in("ENDED " + SECRET)));
    }

    private static DataInputStream in(String text) {
        return new DataInputStream(new ByteArrayInputStream(text.getBytes(US_ASCII)));
    }
}
