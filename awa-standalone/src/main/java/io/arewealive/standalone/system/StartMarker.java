package io.arewealive.standalone.system;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Ownership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file in an empty data directory that passes an option to the first start of the packaged server, whose command line
 * is fixed. Unlike a setting, a marker is lost together with the data, so it cannot take effect a second time.
 */
public enum StartMarker {
    /** Makes the server bootstrap a cluster. */
    FIRST("first-start", "--first"),
    /** Makes the server replace the offline node with the same name. */
    REPLACE("replace-node", "--replace");

    private final String fileName;
    private final String option;

    StartMarker(String fileName, String option) {
        this.fileName = fileName;
        this.option = option;
    }

    /** Returns the option of {@code awa server} that has the same effect. */
    public String option() {
        return option;
    }

    /** Creates the marker, and the data directory if it is missing. */
    public void create(Path dataDirectory) throws IOException {
        Path file = Files.createDirectories(dataDirectory).resolve(fileName);
        BusyFiles.deleteIfExists(file); // delete first, because an existing file could be a link
        Files.createFile(file);
        Ownership.transferToOwner(dataDirectory);
    }

    /** Returns whether the marker exists. */
    public boolean exists(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(fileName));
    }

    /** Deletes all markers that exist. */
    public static void deleteAll(Path dataDirectory) throws IOException {
        for (StartMarker marker : values()) {
            BusyFiles.deleteIfExists(dataDirectory.resolve(marker.fileName));
        }
    }
}
