package io.arewealive.core.storage.log;

import java.io.IOException;
import java.util.List;

/**
 * The file operations that the log needs on its directory.
 *
 * <p>A file's contents are durable only after {@link #sync(String)}, and its name only after {@link #forceDirectory()}.
 * An instance is used by one thread, and interrupting that thread does not affect the operations.
 */
public interface Disk extends AutoCloseable {

    /** Returns the name of this directory for messages. */
    String name();

    /** Returns the names of all files in ascending order. */
    List<String> list() throws IOException;

    /** Creates an empty file. Fails if it exists. */
    void create(String file) throws IOException;

    /** Returns the size of a file in bytes. */
    long size(String file) throws IOException;

    /** Returns when the file was last written, in milliseconds since 1970; 0 if unknown. */
    default long modifiedMillis(String file) throws IOException {
        return 0;
    }

    /** Reads exactly this many bytes. Fails if the file is too short. */
    byte[] read(String file, long offset, int length) throws IOException;

    /** Writes bytes at an offset, and extends the file if necessary. */
    void write(String file, long offset, byte[] source, int from, int length) throws IOException;

    /**
     * Syncs a file to disk (fsync), and returns when everything written to the file is durable. After a failed sync, a
     * successful retry does not prove that the data is durable.
     */
    void sync(String file) throws IOException;

    /** Renames a file atomically, replacing the target if it exists. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file. */
    void delete(String file) throws IOException;

    /** Syncs the directory, and returns when all file creations, renames and deletions are durable. */
    void forceDirectory() throws IOException;

    /** Closes the open handles of a file that is not needed at the moment. */
    void release(String file) throws IOException;

    /** Closes all files. Idempotent. */
    @Override
    void close() throws IOException;
}
