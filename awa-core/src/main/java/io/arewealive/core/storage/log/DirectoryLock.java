package io.arewealive.core.storage.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Ensures that only one instance uses a directory. The operating system releases the lock when the process exits for
 * any reason.
 *
 * <p>There are two lock files, because a process that closes any handle of a file loses all its locks on that file.
 * With a single file, a failed attempt by a second instance in the same JVM would release the lock and admit other
 * processes. {@code lock.jvm} is therefore locked first, and excludes other instances in the same JVM (the JVM tracks
 * its own locks). {@code lock} excludes other processes, and is opened only by the instance that holds
 * {@code lock.jvm}. Nothing else in this process may open {@code lock}.
 *
 * <p>A closed instance keeps the lock until its last disk write has completed. The instance announces the pending
 * release in {@code lock.jvm}, so that the next instance waits for it.
 */
final class DirectoryLock implements Closeable {

    private static final String PROCESS_LOCK = "lock";
    private static final String JVM_LOCK = "lock.jvm";

    /**
     * The offset of the locked byte. It lies beyond the file's content, because Windows does not let other processes
     * read locked bytes.
     */
    private static final long LOCKED_FROM = 64;

    private static final long POLL_MILLIS = 50;
    private static final int MAX_POLLS = 300;

    private final FileChannel jvmLock;
    private final FileChannel processLock;

    private DirectoryLock(FileChannel jvmLock, FileChannel processLock) {
        this.jvmLock = jvmLock;
        this.processLock = processLock;
    }

    /** Thrown if another instance uses the directory; the message describes that instance. */
    static final class HeldException extends Exception {
        private static final long serialVersionUID = 1;

        HeldException(String holder) {
            super(holder);
        }
    }

    /** Returns the files that locking creates in a directory. */
    static List<Path> files(Path directory) {
        return List.of(directory.resolve(JVM_LOCK), directory.resolve(PROCESS_LOCK));
    }

    static DirectoryLock take(Path directory) throws IOException, HeldException {
        FileChannel jvmLock = open(directory.resolve(JVM_LOCK));
        try {
            lockWithRetries(jvmLock, directory);
            jvmLock.truncate(0);
            FileChannel processLock = open(directory.resolve(PROCESS_LOCK));
            try {
                lockDespiteProbe(processLock, directory);
                String pid = ProcessHandle.current().pid() + "\n";
                processLock.truncate(0).write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
                return new DirectoryLock(jvmLock, processLock);
            } catch (IOException | HeldException e) {
                processLock.close();
                throw e;
            }
        } catch (IOException | HeldException e) {
            jvmLock.close();
            throw e;
        }
    }

    /**
     * Returns true if a process holds the lock. The holding process must not call this method, because closing the file
     * would release its lock.
     */
    static boolean isHeld(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory.resolve(PROCESS_LOCK), StandardOpenOption.READ)) {
            return channel.tryLock(LOCKED_FROM, 1, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    /** Records that the lock will be released soon, so that the next instance waits for it instead of failing. */
    void announceRelease() throws IOException {
        if (jvmLock.isOpen()) {
            jvmLock.write(ByteBuffer.wrap(new byte[] {1}), 0);
        }
    }

    @Override
    public void close() throws IOException {
        processLock.close();
        jvmLock.close();
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    private static void lockWithRetries(FileChannel jvmLock, Path directory) throws IOException, HeldException {
        for (int attempts = 0; true; attempts++) {
            try {
                lock(jvmLock, directory);
                return;
            } catch (HeldException e) {
                if (jvmLock.size() == 0 || attempts == MAX_POLLS) {
                    throw e;
                }
            }
            pause(new HeldException("another instance in this process, which is being closed"));
        }
    }

    /** Acquires the lock, and retries once because {@link #isHeld} in another process locks the file for a moment. */
    private static void lockDespiteProbe(FileChannel processLock, Path directory) throws IOException, HeldException {
        try {
            lock(processLock, directory);
        } catch (HeldException e) {
            pause(e);
            lock(processLock, directory);
        }
    }

    private static void pause(HeldException onInterrupt) throws HeldException {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw onInterrupt;
        }
    }

    private static void lock(FileChannel channel, Path directory) throws IOException, HeldException {
        try {
            if (channel.tryLock(LOCKED_FROM, 1, false) == null) {
                throw new HeldException(holder(directory));
            }
        } catch (OverlappingFileLockException e) {
            throw new HeldException("another instance in this process");
        }
    }

    /**
     * Describes the process that holds the lock. Must not be called if this process is the holder, because reading the
     * file would release the lock.
     */
    private static String holder(Path directory) {
        try {
            String pid = Files.readString(directory.resolve(PROCESS_LOCK)).strip();
            return pid.matches("[0-9]{1,10}") ? "process " + pid : "another process";
        } catch (IOException e) {
            return "another process";
        }
    }
}
