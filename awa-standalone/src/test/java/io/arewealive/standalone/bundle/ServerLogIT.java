package io.arewealive.standalone.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Reads the output of programs that stand in for {@code journalctl}. */
@EnabledOnOs(OS.LINUX)
class ServerLogIT {

    @Test
    void keepsTheNewestLinesOfALargeJournal() throws IOException {
        String tail = ServerLog.journal(List.of("seq", "200000"));

        assertTrue(tail.endsWith("\n199999\n200000\n"));
        assertEquals(512 << 10, tail.length());
    }

    @Test
    @Tag("slow")
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void reportsAProgramThatHangs() throws IOException {
        assertEquals(
                "first line\nincomplete: journalctl did not finish within 5 s\n",
                ServerLog.journal(List.of("sh", "-c", "echo first line; exec tail -f /dev/null")));
    }
}
