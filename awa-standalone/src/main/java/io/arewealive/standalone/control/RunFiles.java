package io.arewealive.standalone.control;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.FileModes;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;

/** The files in {@code DATA/run} through which commands find the server: one file per role, and one public file. */
final class RunFiles {

    private static final String EVERYONE = "control";
    private static final Set<PosixFilePermission> DIRECTORY_MODE = PosixFilePermissions.fromString("rwxr-x---");
    private static final Set<PosixFilePermission> EVERYONE_MODE = PosixFilePermissions.fromString("rw-r--r--");

    private final Path directory;

    RunFiles(Path data) {
        this.directory = data.resolve("run");
    }

    Path directory() {
        return directory;
    }

    void create() throws IOException {
        Files.createDirectories(directory);
        FileModes.set(directory, DIRECTORY_MODE);
    }

    void write(UserRole role, Map<String, String> texts) throws IOException {
        write(file(role.word()), role.permissions(), texts);
    }

    void writePublic(Map<String, String> texts) throws IOException {
        write(file(EVERYONE), EVERYONE_MODE, texts);
    }

    Optional<Map<String, String>> read(UserRole role) throws IOException {
        return read(file(role.word()));
    }

    Optional<Map<String, String>> readPublic() throws IOException {
        return read(file(EVERYONE));
    }

    void delete() throws IOException {
        for (UserRole role : UserRole.values()) {
            BusyFiles.deleteIfExists(file(role.word()));
        }
        BusyFiles.deleteIfExists(file(EVERYONE));
    }

    private Path file(String name) {
        return directory.resolve(name + ".properties");
    }

    /**
     * Writes the file atomically. The temporary file has the given mode from its creation, so users whom the mode
     * excludes can never read the content.
     */
    private void write(Path file, Set<PosixFilePermission> mode, Map<String, String> texts) throws IOException {
        Path temporary = directory.resolve(file.getFileName() + ".new");
        BusyFiles.deleteIfExists(temporary);
        var properties = new Properties();
        properties.putAll(texts);
        try (Writer text = Channels.newWriter(FileModes.createFile(temporary, mode), StandardCharsets.UTF_8)) {
            properties.store(text, null);
        }
        FileModes.set(temporary, mode);
        BusyFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static Optional<Map<String, String>> read(Path file) throws IOException {
        try {
            var properties = new Properties();
            properties.load(new StringReader(Files.readString(file, StandardCharsets.UTF_8)));
            Map<String, String> texts = new TreeMap<>();
            properties.stringPropertyNames().forEach(key -> texts.put(key, properties.getProperty(key, "")));
            return Optional.of(texts);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
