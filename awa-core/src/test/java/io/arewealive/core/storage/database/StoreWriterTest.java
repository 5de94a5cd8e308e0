package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.runtime.Mailbox;
import io.arewealive.core.runtime.StoreWriter;
import io.arewealive.event.EventStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The thread of the SQL store, while the application's database hangs. */
@Tag("slow")
class StoreWriterTest {

    @AutoClose
    private final Threads threads = new Threads("db-1", System::nanoTime);

    @Test
    void closesTheStoreAlthoughUnansweredReadsHaveFilledItsQueue() throws Exception {
        // Opening the store reads the clock, so the store hangs until the clock has a value.
        var clock = new CompletableFuture<Instant>();
        var place = new StorePlace.Host(Hsql.inMemory("writer-" + UUID.randomUUID()), "awa_", "db-1", clock::join);
        var writer = new StoreWriter(
                threads,
                TableStores.at(place),
                new Mailbox(),
                () -> Instant.EPOCH,
                () -> new StoreWriter.Retention(Duration.ofDays(1), 100));
        try {
            writer.start(Duration.ZERO);
            for (int read = 0; read < 300; read++) {
                assertEquals(Optional.empty(), writer.events(EventStream.CLUSTER, 0, 1, Duration.ZERO));
            }

            writer.close();
        } finally {
            clock.complete(Instant.EPOCH);
        }

        writer.closed().get(1, TimeUnit.MINUTES);
    }
}
