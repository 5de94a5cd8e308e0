package io.arewealive.standalone.system;

import io.arewealive.core.base.files.Ownership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in an empty data directory that makes its server bootstrap a cluster. Unlike {@code awa.first} in the settings, it is lost together with
 * the data, so that the server cannot create a second cluster later.
 */
public record FirstStartMarker(Path dataDirectory) {

    private Path file() {
        return dataDirectory.resolve("first-start");
    }

    /** Creates the marker. */
    public void create() throws IOException {
        delete(); // it could be a link
        Files.createFile(file());
        Ownership.transferToOwner(dataDirectory);
    }

    /** Returns whether the marker exists. */
    public boolean exists() {
        return Files.exists(file());
    }

    /** Deletes the marker if it exists. */
    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }
}
