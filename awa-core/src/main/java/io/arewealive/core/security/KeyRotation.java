package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import io.arewealive.core.security.KeyFile.Entry;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Replaces the keys of a running cluster in three stages. Each server trusts every certificate in its key file, and
 * presents the oldest valid key. In each stage, the key file has the following content:
 *
 * <ol>
 *   <li>The old key and the new key. The old key is presented, and both keys are trusted.
 *   <li>The new key and the old certificate. The new key is presented, and both keys are trusted.
 *   <li>The new key only. The old key is no longer trusted.
 * </ol>
 *
 * <p>Each stage must be copied to all servers before the next stage begins. All servers then trust each other at all
 * times.
 */
final class KeyRotation {

    static final int STAGES = 3;

    private static final int MAX_ATTEMPTS = 8;
    private static final String ALIAS_PATTERN = "key-\\d{1,6}";

    private final KeyMaker maker;
    private final Path directory;
    private final String cluster;

    /**
     * Creates a rotation for a cluster's keys.
     *
     * @param directory where keytool may create temporary files
     */
    KeyRotation(KeyMaker maker, Path directory, String cluster) {
        this.maker = maker;
        this.directory = directory;
        this.cluster = cluster;
    }

    /** Advances the in-memory key file to the next stage, and returns the number of that stage. */
    int advance(KeyFile file) {
        requireKnownForm(file);
        List<Entry> keys = file.keys();
        if (keys.size() == 2) {
            file.deletePrivateKey(keys.get(0));
            return 2;
        }
        if (file.certificates().isEmpty()) {
            file.addKeyOf(createLaterKey(keys.get(0), file.password()));
            return 1;
        }
        file.certificates().forEach(file::delete);
        return STAGES;
    }

    void requireKnownForm(KeyFile file) {
        int keys = file.keys().size();
        boolean isStage = keys == 1 || (keys == 2 && file.certificates().isEmpty());
        if (!isStage || !file.entries().stream().allMatch(entry -> entry.alias().matches(ALIAS_PATTERN))) {
            throw new InitException(
                    Reason.REFUSED,
                    directory.resolve(ClusterFiles.KEYS)
                            + " does not have the form that awa init creates, so change its keys with the tool that created it;"
                            + " docs/security.md describes what each stage must contain");
        }
    }

    /**
     * Creates a key whose validity starts later than the current key's. This may take several attempts, because
     * certificates store the start time in whole seconds.
     */
    private KeyFile createLaterKey(Entry present, String password) {
        for (int tries = 0; tries < MAX_ATTEMPTS; tries++) {
            KeyFile made = maker.make(directory.toAbsolutePath(), cluster, password);
            if (made.keys().get(0).begins().isAfter(present.begins())) {
                return made;
            }
        }
        throw new InitException(
                Reason.REFUSED,
                "the clock of this machine is before the start of the current key's validity (" + present.begins()
                        + "); correct it and run this command again");
    }

    /** Executes the next stage on the file of one server, and returns a report with the next steps. */
    static List<String> next(ClusterFiles part, KeyMaker maker) {
        KeyFile file = part.keys();
        int stage = new KeyRotation(maker, part.file(""), part.clusterName()).advance(file);
        part.replaceKeys(file.bytes());
        return List.of(
                "stage " + stage + " of " + STAGES + ": " + describeStage(stage, file),
                "the previous file is kept as " + part.previousKeys(),
                "next: copy " + part.file(ClusterFiles.KEYS)
                        + " to the same path on every other server (mode 0600), and let each reload it, one after the"
                        + " other; awa status must show all of them online",
                stage < STAGES
                        ? "when every server uses the file, run this command again for stage " + (stage + 1)
                        : "when every server uses the file, the rotation is complete; delete " + part.previousKeys()
                                + " on all servers");
    }

    private static String describeStage(int stage, KeyFile file) {
        Entry oldest = file.entries().get(0);
        Entry newest = file.keys().get(file.keys().size() - 1);
        return switch (stage) {
            case 1 ->
                "a new key (" + newest.alias() + ", until " + end(newest) + ") was added beside the current one ("
                        + oldest.alias() + ", until " + end(oldest) + "), which is still in use";
            case 2 ->
                "the new key (" + newest.alias() + ", until " + end(newest) + ") is in use; " + oldest.alias()
                        + " is still trusted";
            default -> "the old key is no longer trusted; only " + newest.alias() + " (until " + end(newest) + ") is";
        };
    }

    /** Returns a human-readable description of the keys in a file. */
    static String describe(KeyFile file) {
        return file.entries().stream()
                .map(entry -> entry.alias() + (entry.isKey() ? "" : " (certificate only)") + " until " + end(entry)
                        + (file.isAuthority(entry) ? " (but not the other certificates that it issues)" : ""))
                .collect(Collectors.joining(", "));
    }

    static LocalDate end(Entry entry) {
        return LocalDate.ofInstant(entry.ends(), ZoneOffset.UTC);
    }
}
