package io.arewealive.core.base.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class BusyFilesTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void retriesRefusalsEvenIfInterrupted() throws IOException {
        var operation = failing(new AccessDeniedException("log"), new FileSystemException("log"));
        Thread.currentThread().interrupt();

        String result = BusyFiles.retry(LONG, operation);

        assertTrue(Thread.interrupted());
        assertEquals("done", result);
    }

    @Test
    void doesNotRetryMissingFile() {
        var operation = failing(new NoSuchFileException("log"));

        assertThrows(NoSuchFileException.class, () -> BusyFiles.retry(LONG, operation));
    }

    @Test
    void throwsRefusalAfterTimeout() {
        var refusal = new AccessDeniedException("log");

        assertSame(
                refusal,
                assertThrows(
                        IOException.class,
                        () -> BusyFiles.retry(Duration.ofMillis(100), () -> {
                            throw refusal;
                        })));
    }

    private static BusyFiles.Operation<String> failing(IOException... failures) {
        Queue<IOException> remaining = new ArrayDeque<>(List.of(failures));
        return () -> {
            if (!remaining.isEmpty()) {
                throw remaining.remove();
            }
            return "done";
        };
    }
}
