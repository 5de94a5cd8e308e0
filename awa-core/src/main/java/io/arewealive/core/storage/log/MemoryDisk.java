package io.arewealive.core.storage.log;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An in-memory directory, for a node that stores nothing on disk. The files exist as long as this object does. */
public final class MemoryDisk implements Disk {

    private static final class Content {
        private byte[] bytes = new byte[0];
    }

    private final Map<String, Content> files = new TreeMap<>();

    /** Returns a copy of this directory. */
    public MemoryDisk copy() {
        var copy = new MemoryDisk();
        files.forEach((name, content) -> {
            var same = new Content();
            same.bytes = content.bytes.clone();
            copy.files.put(name, same);
        });
        return copy;
    }

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public void create(String file) throws IOException {
        if (files.putIfAbsent(file, new Content()) != null) {
            throw new FileAlreadyExistsException(file);
        }
    }

    @Override
    public long size(String file) throws IOException {
        return content(file).bytes.length;
    }

    @Override
    public byte[] read(String file, long offset, int length) throws IOException {
        Content content = content(file);
        if (offset + length > content.bytes.length) {
            throw new EOFException(
                    file + " ends at byte " + content.bytes.length + ", before byte " + (offset + length));
        }
        return Arrays.copyOfRange(content.bytes, (int) offset, (int) offset + length);
    }

    @Override
    public void write(String file, long offset, byte[] source, int from, int length) throws IOException {
        Content content = content(file);
        int end = Math.toIntExact(offset + length);
        if (end > content.bytes.length) {
            content.bytes = Arrays.copyOf(content.bytes, end);
        }
        System.arraycopy(source, from, content.bytes, (int) offset, length);
    }

    @Override
    public void sync(String file) throws IOException {
        content(file);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Content content = content(from);
        files.remove(from);
        files.put(to, content);
    }

    @Override
    public void delete(String file) throws IOException {
        content(file);
        files.remove(file);
    }

    @Override
    public void forceDirectory() {
        // nothing to sync in memory
    }

    @Override
    public void release(String file) {
        // no open resources
    }

    @Override
    public void close() {
        // no open resources
    }

    private Content content(String file) throws IOException {
        Content content = files.get(file);
        if (content == null) {
            throw new NoSuchFileException(file);
        }
        return content;
    }
}
