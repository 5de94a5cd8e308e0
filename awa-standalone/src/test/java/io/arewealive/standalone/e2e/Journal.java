package io.arewealive.standalone.e2e;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The acknowledged writes of one writer. Each is flushed to disk before the next write. */
final class Journal implements AutoCloseable {

    private final Path file;
    private final FileChannel channel;

    Journal(Path file) throws IOException {
        this.file = file;
        this.channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /**
     * An acknowledged write.
     *
     * @param version the version that the response named
     * @param commandId the id under which the client wrote
     * @param expected the expected row, {@code name host:port}; the name alone if the row was deleted
     */
    record Entry(long version, String commandId, String expected) {}

    void append(Entry entry) throws IOException {
        String line = entry.version() + "\t" + entry.commandId() + "\t" + entry.expected() + "\n";
        var bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        channel.force(true);
    }

    List<Entry> entries() throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split("\t", 3))
                .map(parts -> new Entry(Long.parseLong(parts[0]), parts[1], parts[2]))
                .toList();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
