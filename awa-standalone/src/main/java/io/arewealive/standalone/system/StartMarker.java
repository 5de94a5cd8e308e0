package io.arewealive.standalone.system;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Ownership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A marker file that passes an option, such as {@code --first}, to the first start of the packaged server. The option
 * cannot be passed directly, because the systemd service has a fixed command line.
 *
 * <p>The marker is created in the empty data directory. If the data is lost later, the marker is lost too. Unlike a
 * setting, it therefore cannot take effect a second time.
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
