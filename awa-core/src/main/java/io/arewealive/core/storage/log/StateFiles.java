package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.Lineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The small files in a data directory that let a node remember state across restarts, apart from its identity and log.
 * Each write replaces the file atomically, and is durable when the method returns. Thread-safe.
 */
public final class StateFiles {

    private static final String OUTDATED = "outdated";
    private static final String TIE_BREAKER_RECORD = "witness-record";
    private static final String ALERT_STATE = "alert-state";
    private static final String LINEAGE = "lineage";
    private static final int MAX_MESSAGE_BYTES = 4096;
    private static final int MAX_TEXT_BYTES = 64 << 10;

    private final Disk disk;

    /** Guards the disk, which is not thread-safe and is shared with the {@link DataDirectory}. */
    private final Object monitor;

    StateFiles(Disk disk, Object monitor) {
        this.disk = disk;
        this.monitor = monitor;
    }

    /**
     * Returns the Paxos promise that this node made while bootstrapping a cluster from an address list.
     *
     * @throws StartException if the promise is damaged
     */
    public Optional<Bytes> promise() {
        synchronized (monitor) {
            try {
                return PromiseFile.read(disk);
            } catch (IOException | DamagedException e) {
                throw StartFailures.refusal(disk.name(), e);
            }
        }
    }

    /** Stores a promise. */
    public void storePromise(Bytes promise) {
        synchronized (monitor) {
            try {
                PromiseFile.write(disk, promise);
            } catch (IOException e) {
                throw new LogFailedException(disk.name() + "/" + PromiseFile.NAME + " could not be written: " + e, e);
            }
        }
    }

    /** Returns the newest tie-breaker record that this node knows, as passed to {@link #storeTieBreakerRecord}. */
    public Optional<String> tieBreakerRecord() throws IOException {
        synchronized (monitor) {
            return disk.list().contains(TIE_BREAKER_RECORD)
                    ? Optional.of(text(disk, TIE_BREAKER_RECORD))
                    : Optional.empty();
        }
    }

    /** Stores a tie-breaker record, which is one line. */
    public void storeTieBreakerRecord(String record) throws IOException {
        synchronized (monitor) {
            storeLine(TIE_BREAKER_RECORD, record);
        }
    }

    /** Returns the text that was last passed to {@link #storeAlertState}. */
    public Optional<String> alertState() throws IOException {
        synchronized (monitor) {
            return disk.list().contains(ALERT_STATE) ? Optional.of(text(disk, ALERT_STATE)) : Optional.empty();
        }
    }

    /** Stores the state that alerts need after a restart. */
    public void storeAlertState(String state) throws IOException {
        synchronized (monitor) {
            storeLine(ALERT_STATE, state);
        }
    }

    /**
     * Returns the {@link Lineage} of the discovery table with which this directory was last used. A lineage identifies
     * a table, and records where the table's log came from.
     *
     * @throws StartException if the file is damaged
     */
    public Optional<Lineage> lineage() {
        synchronized (monitor) {
            try {
                return disk.list().contains(LINEAGE)
                        ? Optional.of(Lineage.parse(text(disk, LINEAGE)))
                        : Optional.empty();
            } catch (IOException e) {
                throw StartFailures.refusal(disk.name(), e);
            } catch (IllegalArgumentException e) {
                throw new StartException(
                        Reason.DATA_DAMAGED,
                        disk.name() + "/" + LINEAGE + " is damaged, or was written by a newer version of AWA; make sure"
                                + " that this node uses the same database as before, and delete the file",
                        e);
            }
        }
    }

    /** Stores the lineage of the discovery table. */
    public void storeLineage(Lineage lineage) {
        synchronized (monitor) {
            try {
                storeLine(LINEAGE, lineage.content());
            } catch (AtomicFile.NotCreatedException e) {
                throw new LogStalledException(disk.name() + "/" + e.getMessage(), e);
            } catch (IOException e) {
                throw new LogFailedException(disk.name() + "/" + LINEAGE + " could not be written: " + e, e);
            }
        }
    }

    /**
     * Marks this directory so that no node can start in it again. Used for an old copy of a data directory, which lacks
     * votes or entries that the node has acknowledged.
     *
     * <p>An old copy is recognized by its outdated incarnation number, which counts the node's startups. Each startup
     * of the copy increments that number too. Without a permanent mark, the copy would therefore appear current after a
     * few more startups.
     */
    public void markOutdated(String message) {
        synchronized (monitor) {
            byte[] text = (message + "\n").getBytes(StandardCharsets.UTF_8);
            int length = Math.min(text.length, MAX_MESSAGE_BYTES);
            try {
                AtomicFile.create(disk, OUTDATED + ".tmp", OUTDATED, made -> disk.write(made, 0, text, 0, length));
            } catch (AtomicFile.NotCreatedException e) {
                throw new LogStalledException(disk.name() + "/" + e.getMessage(), e);
            } catch (IOException e) {
                throw new LogFailedException(disk.name() + "/" + OUTDATED + " could not be written: " + e, e);
            }
        }
    }

    static void rejectOutdated(Disk disk) throws IOException {
        if (disk.list().contains(OUTDATED)) {
            throw new DamagedException(disk.name() + "/" + OUTDATED, -1, text(disk, OUTDATED));
        }
    }

    private void storeLine(String name, String line) throws IOException {
        byte[] text = (line + "\n").getBytes(StandardCharsets.UTF_8);
        AtomicFile.create(disk, name + ".tmp", name, made -> disk.write(made, 0, text, 0, text.length));
    }

    private static String text(Disk disk, String name) throws IOException {
        int length = (int) Math.min(disk.size(name), MAX_TEXT_BYTES);
        String text = new String(disk.read(name, 0, length), StandardCharsets.UTF_8).strip();
        disk.release(name);
        return text;
    }
}
