package io.arewealive.standalone.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.CommandFixture;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {

    private static final int MAX_BYTES = 8;

    @TempDir
    Path home;

    private String read(String name, String typed) {
        Shell shell = new CommandFixture(home)
                .onTerminal(typed)
                .shell(OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        return TextFile.read(shell, name, MAX_BYTES, "numbers");
    }

    @Test
    void ignoresByteOrderMark() throws Exception {
        Files.write(home.resolve("marked"), new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf, '{', '}'});

        assertEquals("{}", read("marked", ""));
        assertEquals("{}", read("-", "\ufeff{}"));
    }

    @ParameterizedTest
    @CsvSource({
        "missing, specify a file with numbers",
        ".,       specify a file with numbers",
        "long,    has more than 8 bytes",
        "latin,   is not UTF-8"
    })
    void rejectsFilesThatAreNotText(String name, String why) throws Exception {
        Files.writeString(home.resolve("long"), "123456789");
        Files.write(home.resolve("latin"), new byte[] {(byte) 0xe4});

        CommandFailed failed = assertThrows(CommandFailed.class, () -> read(name, ""));

        assertTrue(failed.getMessage().startsWith(name) && failed.getMessage().contains(why), failed::toString);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsEndlessDevice() {
        CommandFailed failed = assertThrows(CommandFailed.class, () -> read("/dev/zero", ""));

        assertTrue(failed.getMessage().startsWith("/dev/zero has more than 8 bytes"), failed::toString);
    }
}
