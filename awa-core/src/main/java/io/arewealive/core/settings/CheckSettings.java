package io.arewealive.core.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.settings.keys.CheckKeys;
import io.arewealive.core.settings.keys.ExecKeys;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.exec.ExecMode;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's settings for checks.
 *
 * @param keys files with the public keys of the operators whose signatures are accepted
 * @param group the number of nodes to which a check is sent directly
 * @param roots the directories below which checks can read files
 * @param maxFileBytes the maximum size of a file that a check searches for text
 * @param encryptsPasswords whether the passwords of scheduled checks are stored encrypted
 */
public record CheckSettings(
        List<Path> keys, int group, List<Path> roots, long maxFileBytes, boolean encryptsPasswords) {

    private static final long DEFAULT_MAX_FILE_BYTES = 4L << 30;
    private static final int MAX_KEY_BYTES = 64 << 10;

    /** Copies the lists. */
    public CheckSettings {
        keys = List.copyOf(keys);
        roots = List.copyOf(roots);
    }

    /** Returns the check settings of a validated configuration. */
    public static CheckSettings of(AwaConfig config) {
        var values = new SettingValues(config.texts().byKey(), new ConfigProblems());
        return new CheckSettings(
                values.find(CheckKeys.OPERATORS).orElse(List.of()),
                values.find(CheckKeys.GROUP).orElse(CheckKeys.DEFAULT_GROUP),
                values.find(CheckKeys.ROOTS).orElseGet(CheckSettings::allDrives).stream()
                        .map(root -> root.getRoot() == null ? root : root.toAbsolutePath())
                        .toList(),
                values.find(CheckKeys.MAX_FILE).orElse(DEFAULT_MAX_FILE_BYTES),
                values.find(CheckKeys.ENCRYPT_PASSWORDS).orElse(false));
    }

    /** Returns {@code /}, or on Windows the root of each drive. */
    private static List<Path> allDrives() {
        List<Path> roots = new ArrayList<>();
        FileSystems.getDefault().getRootDirectories().forEach(roots::add);
        return roots;
    }

    /**
     * Reads the operators' public keys from their files. The files are read for each use, so that removing a key
     * revokes it immediately.
     *
     * @throws IllegalArgumentException if a file cannot be read; the message names the file
     */
    public List<PublicKey> readKeys() {
        return keys.stream().map(CheckSettings::read).flatMap(Optional::stream).toList();
    }

    /**
     * Validates the operator keys and the root directories. An unreadable key is an error, because the operator would
     * expect the key to be accepted.
     */
    static void check(SettingValues values) {
        List<Path> files = new ArrayList<>(values.find(CheckKeys.OPERATORS).orElse(List.of()));
        if (files.isEmpty()
                && values.find(ExecKeys.MODE).filter(ExecMode.SIGNED::equals).isPresent()) {
            values.problems()
                    .error(
                            ExecKeys.MODE.name(),
                            values.origin(ExecKeys.MODE),
                            "\"signed\" requires " + CheckKeys.OPERATORS.name()
                                    + ": without keys no command would ever run");
        }
        for (Path root : values.find(CheckKeys.ROOTS).orElse(List.of())) {
            if (!Files.isDirectory(root)) {
                values.problems()
                        .warn(
                                CheckKeys.ROOTS.name(),
                                values.origin(CheckKeys.ROOTS),
                                "the root directory " + root
                                        + " does not currently exist, so checks find no files there");
            }
        }
        for (Path file : files) {
            try {
                if (read(file).isEmpty()) {
                    values.problems()
                            .warn(
                                    CheckKeys.OPERATORS.name(),
                                    values.origin(CheckKeys.OPERATORS),
                                    file + " is empty; if its key is revoked, remove it from this setting");
                }
            } catch (IllegalArgumentException e) {
                values.problems()
                        .error(
                                CheckKeys.OPERATORS.name(),
                                values.origin(CheckKeys.OPERATORS),
                                String.valueOf(e.getMessage()));
            }
        }
    }

    /** Reads a public key; empty if the file is blank, which means that the key was revoked. */
    private static Optional<PublicKey> read(Path file) {
        Optional<String> refusal = FileOwnerCheck.refusal(file);
        if (refusal.isPresent() && Files.exists(file)) {
            throw new IllegalArgumentException(
                    refusal.get() + ", or other users could authorize commands as operators");
        }
        try {
            byte[] bytes =
                    SmallFile.read(file, MAX_KEY_BYTES).orElseThrow(() -> new IOException("it is too large for a key"));
            return new String(bytes, UTF_8).isBlank()
                    ? Optional.empty()
                    : Optional.of(KeyFactory.getInstance("Ed25519")
                            .generatePublic(new X509EncodedKeySpec(SmallFile.pem(bytes))));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    file + " does not contain an Ed25519 public key in PEM format: " + e.getMessage()
                            + "; create one with: openssl pkey -in KEY.pem -pubout",
                    e);
        }
    }
}
