package io.arewealive.core.storage.log;

import java.io.IOException;

/**
 * Creates files atomically: a file is written under a temporary name, synced, and then renamed. A failure before the
 * rename leaves everything unchanged, so the same call can be repeated, for example once disk space is available again.
 */
final class AtomicFile {

    /** Writes the contents of the file. */
    interface Contents {
        void writeTo(String unfinished) throws IOException;
    }

    /** The file could not be created. All other files are unchanged and no state is uncertain. */
    static final class NotCreatedException extends IOException {
        private static final long serialVersionUID = 1;

        NotCreatedException(String file, IOException cause) {
            super(file + " could not be created: " + cause, cause);
        }
    }

    private AtomicFile() {}

    /** Creates a file. Its contents and name are durable when this method returns. */
    static void create(Disk disk, String unfinished, String name, Contents contents) throws IOException {
        try {
            if (disk.list().contains(unfinished)) {
                disk.delete(unfinished);
            }
            disk.create(unfinished);
            contents.writeTo(unfinished);
            disk.sync(unfinished);
        } catch (IOException e) {
            discard(disk, unfinished, e);
            throw new NotCreatedException(name, e);
        }
        disk.rename(unfinished, name);
        disk.forceDirectory();
    }

    /** Deletes the unfinished file to free its space for other files. */
    private static void discard(Disk disk, String unfinished, IOException failure) {
        try {
            if (disk.list().contains(unfinished)) {
                disk.delete(unfinished);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }
}
