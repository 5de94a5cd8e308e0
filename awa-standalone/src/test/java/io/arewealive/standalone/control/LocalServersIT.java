package io.arewealive.standalone.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalServersIT {

    @Test
    void findsEachNodeOfAProcess(@TempDir Path first, @TempDir Path second) throws IOException {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "exec 8>\"$0/lock.jvm\" 9>\"$1/lock.jvm\"; echo; read -r line",
                        first.toString(),
                        second.toString())
                .start();
        try {
            assertEquals('\n', process.getInputStream().read(), "the locks are open");

            assertTrue(LocalServers.isEmbedded(process.pid(), first.toRealPath()));
            assertTrue(LocalServers.isEmbedded(process.pid(), second.toRealPath()));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void findsAProcessThatKeepsClosingOtherFiles(@TempDir Path data) throws IOException {
        Process process = new ProcessBuilder(
                        "sh", "-c", "exec 9>lock.jvm; echo; while :; do exec 3</dev/null; exec 3<&-; done")
                .directory(data.toFile())
                .start();
        try {
            assertEquals('\n', process.getInputStream().read(), "the lock is open");

            for (int attempt = 0; attempt < 2000; attempt++) {
                assertTrue(LocalServers.isEmbedded(process.pid(), data.toRealPath()), "attempt " + attempt);
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
