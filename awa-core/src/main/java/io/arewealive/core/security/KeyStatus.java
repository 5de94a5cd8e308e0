package io.arewealive.core.security;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Describes an entry of a key file, without exposing its private key.
 *
 * @param alias the entry's name in the file
 * @param subject the subject of the certificate
 * @param begins when the certificate becomes valid
 * @param ends when the certificate expires
 * @param isKey whether the file also contains the private key; otherwise the certificate is only trusted
 */
public record KeyStatus(String alias, String subject, Instant begins, Instant ends, boolean isKey) {

    /**
     * Reads all entries, the oldest first.
     *
     * @throws InitException if the file cannot be opened with this password
     */
    public static List<KeyStatus> read(Path file, String password) {
        return KeyFile.read(file, password).entries().stream()
                .map(entry -> new KeyStatus(
                        entry.alias(),
                        entry.certificate().getSubjectX500Principal().getName(),
                        entry.begins(),
                        entry.ends(),
                        entry.isKey()))
                .toList();
    }

    /** Returns true if the certificate is valid at this time. */
    public boolean isValid(Instant now) {
        return !now.isBefore(begins) && !now.isAfter(ends);
    }
}
