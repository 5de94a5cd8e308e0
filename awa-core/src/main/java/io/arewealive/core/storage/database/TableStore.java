package io.arewealive.core.storage.database;

import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import java.time.Instant;
import java.util.List;

/**
 * The SQL store, as the rest of the node uses it.
 *
 * <p>All methods except {@link #close} are called by the thread {@code awa-store}. A database failure causes a
 * {@link StoreException}; the node then continues without the store and retries.
 */
public interface TableStore extends AutoCloseable {

    /**
     * Opens the database and verifies it: checks the hash chain and the row checksums, looks for gaps, and compares the
     * node rows with the changes. May take seconds.
     */
    StoreState open();

    /** Writes a batch in one transaction, together with its {@code lastApplied}. */
    void write(StoreBatch batch);

    /**
     * Deletes all content and refills the database from the image. This node's local events are kept if they are still
     * readable.
     */
    void rebuild(StoreImage image);

    /**
     * Returns up to {@code limit} stored events of a stream whose number is greater than {@code after}, in ascending
     * order.
     */
    List<Event> events(EventStream stream, long after, int limit);

    /** Returns the number of the newest stored event of a stream; 0 if there is none. */
    long lastEvent(EventStream stream);

    /**
     * Deletes the events that are older than {@code before}, and all but the newest {@code keep} events of each stream.
     */
    void expireEvents(Instant before, int keep);

    /** Closes the database. Idempotent. */
    @Override
    void close();
}
