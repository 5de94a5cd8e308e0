package io.arewealive.core.storage.log;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Directories;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A {@link Disk} backed by a file system directory. Its operations are not affected by thread interrupts.
 *
 * <p>An interrupt would close a {@code FileChannel} and leave it unknown whether the last sync had failed. Data is
 * therefore written through a {@code RandomAccessFile} and synced through an {@code AsynchronousFileChannel}. That
 * channel's {@code force} is a plain blocking call, and can skip metadata that is not needed to read the file.
 */
public final class RealDisk implements Disk {

    private record Handle(RandomAccessFile bytes, AsynchronousFileChannel syncs) {

        static Handle open(Path file) throws IOException {
            if (!Files.exists(file)) {
                // RandomAccessFile would otherwise create the missing file.
                throw new FileNotFoundException(file + " does not exist");
            }
            AsynchronousFileChannel syncs = AsynchronousFileChannel.open(file, StandardOpenOption.WRITE);
            try {
                return new Handle(new RandomAccessFile(file.toFile(), "rw"), syncs);
            } catch (IOException e) {
                syncs.close();
                throw e;
            }
        }

        void close() throws IOException {
            try (syncs) {
                bytes.close();
            }
        }
    }

    private final Path directory;
    private final Map<String, Handle> open = new HashMap<>();

    /** Opens an existing directory. */
    public RealDisk(Path directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return directory.toString();
    }

    @Override
    public List<String> list() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void create(String file) throws IOException {
        Files.createFile(directory.resolve(file));
    }

    @Override
    public long size(String file) throws IOException {
        return handle(file).bytes().length();
    }

    @Override
    public long modifiedMillis(String file) throws IOException {
        return Files.getLastModifiedTime(directory.resolve(file)).toMillis();
    }

    @Override
    public byte[] read(String file, long offset, int length) throws IOException {
        RandomAccessFile bytes = handle(file).bytes();
        if (offset + length > bytes.length()) {
            throw new EOFException(
                    directory.resolve(file) + " ends at byte " + bytes.length() + ", before byte " + (offset + length));
        }
        byte[] result = new byte[length];
        bytes.seek(offset);
        bytes.readFully(result);
        return result;
    }

    @Override
    public void write(String file, long offset, byte[] source, int from, int length) throws IOException {
        RandomAccessFile bytes = handle(file).bytes();
        bytes.seek(offset);
        bytes.write(source, from, length);
    }

    @Override
    public void sync(String file) throws IOException {
        handle(file).syncs().force(false);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        release(from);
        release(to);
        BusyFiles.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String file) throws IOException {
        release(file);
        BusyFiles.delete(directory.resolve(file));
    }

    @Override
    public void forceDirectory() throws IOException {
        Directories.sync(directory);
    }

    @Override
    public void release(String file) throws IOException {
        Handle handle = open.remove(file);
        if (handle != null) {
            handle.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (String file : List.copyOf(open.keySet())) {
            release(file);
        }
    }

    private Handle handle(String file) throws IOException {
        Handle handle = open.get(file);
        if (handle == null) {
            handle = Handle.open(directory.resolve(file));
            open.put(file, handle);
        }
        return handle;
    }
}
