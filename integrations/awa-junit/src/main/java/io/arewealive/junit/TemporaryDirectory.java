package io.arewealive.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The directory that holds the data directories of all nodes, so that a node keeps its identity and log across a
 * restart.
 */
record TemporaryDirectory(Path path) {

    static TemporaryDirectory create() {
        try {
            return new TemporaryDirectory(Files.createTempDirectory("awa-junit-"));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the data directory of the test cluster cannot be created; check java.io.tmpdir", e);
        }
    }

    void delete() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the data directory " + path + " of the test cluster cannot be deleted", e);
        }
    }
}
