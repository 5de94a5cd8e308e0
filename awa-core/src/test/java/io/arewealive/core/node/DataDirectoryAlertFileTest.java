package io.arewealive.core.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.Disk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryAlertFileTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private final Threads threads = new Threads("db-1", System::nanoTime);

    private volatile Callable<?> beforeWrite = () -> true;

    @TempDir
    Path directory;

    private DataDirectory open() {
        return DataDirectory.open(directory, "shop", real -> (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (self, method, arguments) -> {
                    if (method.getName().equals("write")) {
                        beforeWrite.call();
                    }
                    return method.invoke(real, arguments);
                }));
    }

    @Test
    void hungDiskDoesNotBlockTheCallerAndTheLatestStateIsSaved() throws IOException {
        try (DataDirectory data = open();
                var file = new DataDirectoryAlertFile(threads, data)) {
            var diskResponds = new CountDownLatch(1);
            beforeWrite = () -> {
                diskResponds.await();
                return true;
            };

            try {
                assertTimeoutPreemptively(TIMEOUT, () -> {
                    file.write("first");
                    file.write("second");
                });
                assertEquals(Optional.of("second"), file.read());
            } finally {
                diskResponds.countDown();
            }

            await().atMost(TIMEOUT).until(data.stateFiles()::alertState, Optional.of("second")::equals);
        }
    }

    @Test
    @Tag("slow")
    void failedWriteIsRetried() throws IOException {
        try (DataDirectory data = open();
                var file = new DataDirectoryAlertFile(threads, data)) {
            var attempts = new AtomicInteger();
            beforeWrite = () -> {
                if (attempts.incrementAndGet() == 1) {
                    throw new IOException("No space left on device");
                }
                return true;
            };

            file.write("open alert");

            await().atMost(TIMEOUT).until(data.stateFiles()::alertState, Optional.of("open alert")::equals);
        }
    }
}
