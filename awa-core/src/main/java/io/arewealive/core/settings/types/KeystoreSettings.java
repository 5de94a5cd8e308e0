package io.arewealive.core.settings.types;

import io.arewealive.core.base.files.SmallFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Locates the cluster's keystore, and the password file that is used if no password is configured. The file names match
 * the files that {@code awa init} creates.
 */
public record KeystoreSettings(Path file) {

    private static final String FILE = "cluster.p12";
    private static final String PASSWORD_SUFFIX = ".password";
    private static final int MAX_PASSWORD_BYTES = 64 << 10;

    /** Returns the keystore at a path, which may be the keystore file or its directory. */
    public static KeystoreSettings at(Path place) {
        return new KeystoreSettings(Files.isDirectory(place) ? place.resolve(FILE) : place);
    }

    /**
     * Returns the file next to the keystore that contains the password: {@code cluster.password} for
     * {@code cluster.p12}.
     */
    public Path passwordFile() {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return file.resolveSibling((dot > 0 ? name.substring(0, dot) : name) + PASSWORD_SUFFIX);
    }

    /**
     * Returns the password in the {@linkplain #passwordFile password file}; empty if that file is missing or
     * unreadable, or contains undecodable bytes.
     */
    public Optional<String> password() {
        return password(message -> {});
    }

    /** Like {@link #password()}, but reports undecodable bytes with an error message. */
    public Optional<String> password(Consumer<String> encodingError) {
        try {
            return readPassword();
        } catch (CharacterCodingException e) {
            encodingError.accept(passwordFile() + " " + SmallFile.NOT_UTF_8);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<String> readPassword() throws IOException {
        Path beside = passwordFile();
        return Files.isReadable(beside) && Files.size(beside) <= MAX_PASSWORD_BYTES
                ? Optional.of(SmallFile.value(Files.readAllBytes(beside)))
                : Optional.empty();
    }
}
