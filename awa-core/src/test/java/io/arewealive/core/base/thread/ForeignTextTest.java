package io.arewealive.core.base.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.internal.show.Masking;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForeignTextTest {

    private final Threads threads = new Threads("n1", System::nanoTime, new Masking(Stream.of("s3cret-of-n1")));

    @AfterEach
    void close() {
        threads.close();
    }

    @Test
    void masksTheSecretsOfTheThreadsNodeBeforeTruncating() throws Exception {
        var call = new FutureTask<>(() -> ForeignText.messageOf(new IllegalStateException("a s3cret-of-n1 b c"), 10));

        threads.single("worker", call).start();

        assertEquals("a ****** b", call.get(1, TimeUnit.MINUTES));
    }

    @Test
    void masksOnlyCredentialsOnOtherThreads() {
        assertEquals("s3cret-of-n1 password=******", ForeignText.masked("s3cret-of-n1 password=p4ss"));
    }

    @Test
    void masksTheFailureOfAListener() {
        threads.failed("a listener", new IllegalStateException("s3cret-of-n1"));

        String message = threads.problems().get(0).message();
        assertTrue(message.endsWith("IllegalStateException: ******"), message);
    }
}
