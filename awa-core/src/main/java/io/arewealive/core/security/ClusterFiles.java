package io.arewealive.core.security;

import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.security.InitException.Reason;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that are the same on all servers of a cluster. Their names begin with {@code cluster.}. */
final class ClusterFiles {

    static final String SETTINGS = "cluster.properties";
    static final String KEYS = "cluster.p12";
    static final String PASSWORD = "cluster.password";
    static final String SNMP_AUTH = "cluster.snmp-auth";
    static final String SNMP_PRIV = "cluster.snmp-priv";

    /**
     * The required files, in the order in which they are written. The settings file comes last because it refers to the
     * other files.
     */
    static final List<String> ALL = List.of(PASSWORD, KEYS, SNMP_AUTH, SNMP_PRIV, SETTINGS);

    static final int MAX_FILE_BYTES = 1 << 20;

    private static final int MAX_FILES = 100;
    private static final String PREVIOUS = "cluster.p12.previous";

    private final Path directory;

    ClusterFiles(Path directory) {
        this.directory = directory;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /**
     * Returns whether the files exist.
     *
     * @throws InitException if only some of them exist
     */
    boolean exists() {
        List<String> missing = missing();
        if (!missing.isEmpty() && missing.size() < ALL.size()) {
            throw new InitException(
                    Reason.INCOMPLETE,
                    directory + " contains only some of the cluster's files, missing: " + String.join(", ", missing)
                            + "; copy these from the server where they were created, or, if no server uses the others yet,"
                            + " remove them (cluster.*) and run this again");
        }
        return missing.isEmpty();
    }

    private List<String> missing() {
        return ALL.stream()
                .filter(name -> !Files.exists(file(name), LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    String password() {
        return text(PASSWORD);
    }

    KeyFile keys() {
        return KeyFile.read(file(KEYS), password());
    }

    /** Returns the cluster name from the settings file. */
    String clusterName() {
        try {
            var settings = new Properties();
            settings.load(new StringReader(SmallFile.decode(bytes(SETTINGS))));
            return SmallFile.requireDecoded(
                    settings.getProperty("awa.cluster", "awa").strip());
        } catch (IOException | IllegalArgumentException e) {
            throw new InitException(Reason.BAD_INPUT, file(SETTINGS) + " cannot be read: " + e, e);
        }
    }

    /** Writes the given files, which must include every file in {@link #ALL}. */
    void write(Map<String, byte[]> files) {
        files.entrySet().stream()
                .filter(file -> !ALL.contains(file.getKey()))
                .forEach(file -> write(file.getKey(), file.getValue()));
        ALL.forEach(name -> write(name, Objects.requireNonNull(files.get(name), name)));
    }

    /** Copies all files from another directory. */
    void copyFrom(ClusterFiles other) {
        write(other.contents());
    }

    /**
     * Returns true if a file with this name is shared by all servers. Operators may add their own shared files, such as
     * password files.
     */
    static boolean isShared(String name) {
        return name.matches("cluster\\.[A-Za-z0-9._-]{1,64}") && !name.equals(PREVIOUS);
    }

    /** Returns the contents of all files by name. */
    Map<String, byte[]> contents() {
        try (Stream<Path> all = Files.list(directory.toAbsolutePath())) {
            Map<String, byte[]> files = all.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(ClusterFiles::isShared)
                    .collect(Collectors.toMap(name -> name, this::bytes));
            if (files.size() > MAX_FILES) {
                throw new InitException(
                        Reason.BAD_INPUT,
                        directory + " contains more than " + MAX_FILES
                                + " files named cluster.*; move the unneeded files to another directory");
            }
            return files;
        } catch (IOException e) {
            throw new InitException(
                    Reason.BAD_INPUT, directory + " cannot be listed (" + e + "); run this command as its owner", e);
        }
    }

    /** Replaces the key file. The old file is kept as {@code cluster.p12.previous} until the next replacement. */
    void replaceKeys(byte[] next) {
        write(PREVIOUS, bytes(KEYS));
        write(KEYS, next);
    }

    Path previousKeys() {
        return file(PREVIOUS);
    }

    private void write(String name, byte[] bytes) {
        try {
            PrivateFile.write(file(name), bytes, name.equals(SETTINGS) ? PrivateFile.EVERYONE : PrivateFile.OWNER);
        } catch (IOException e) {
            throw new InitException(
                    Reason.NOT_WRITABLE,
                    file(name) + " cannot be written (" + e + "); check the owner and the free space",
                    e);
        }
    }

    boolean equalsIn(ClusterFiles other, String name) {
        return Arrays.equals(bytes(name), other.bytes(name));
    }

    private String text(String name) {
        try {
            return SmallFile.value(bytes(name));
        } catch (CharacterCodingException e) {
            throw new InitException(Reason.BAD_INPUT, file(name) + " " + SmallFile.NOT_UTF_8, e);
        }
    }

    byte[] bytes(String name) {
        try {
            return SmallFile.read(file(name), MAX_FILE_BYTES)
                    .orElseThrow(() ->
                            new InitException(Reason.BAD_INPUT, file(name) + " is larger than 1 MiB; move it away"));
        } catch (IOException e) {
            throw new InitException(
                    Reason.BAD_INPUT,
                    file(name) + " cannot be read (" + e + "); run this command as the owner of the file",
                    e);
        }
    }
}
