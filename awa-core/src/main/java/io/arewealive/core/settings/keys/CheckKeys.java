package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.nio.file.Path;
import java.util.List;

/** The settings of checks. */
public final class CheckKeys {

    public static final KeySpec<List<Path>> OPERATORS = KeySpec.of(
            "awa.exec.keys",
            ValueTypes.listOf(ValueTypes.path("a PEM file")),
            "Ed25519 public keys of operators. With awa.exec.mode=signed, this node runs any command"
                    + " that is signed with one of these operators' keys.");
    public static final int DEFAULT_GROUP = 200;
    public static final KeySpec<Integer> GROUP = KeySpec.of(
                    "awa.checks.gossip-group",
                    ValueTypes.count(1, 1_000),
                    "Number of nodes to which a check is sent directly. These nodes forward the check"
                            + " to the remaining nodes.")
            .documentedDefault(Integer.toString(DEFAULT_GROUP));
    public static final KeySpec<List<Path>> ROOTS = KeySpec.of(
                    "awa.checks.roots",
                    ValueTypes.listOf(ValueTypes.path("a directory")),
                    "Directories in which checks may read files, including subdirectories. Symbolic"
                            + " links that point outside these directories are not followed.")
            .documentedDefault("/");
    public static final KeySpec<Long> MAX_FILE = KeySpec.of(
                    "awa.checks.max-file",
                    ValueTypes.size("1KiB", "1024GiB"),
                    "Maximum size of a file that a check searches for text.")
            .documentedDefault("4GiB");
    public static final KeySpec<Boolean> ENCRYPT_PASSWORDS = KeySpec.of(
                    "awa.checks.encrypt-passwords",
                    ValueTypes.flag(),
                    "Whether this node encrypts the password of each check that it schedules. The previous release"
                            + " cannot run such a check.")
            .documentedDefault("false");

    private CheckKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(OPERATORS, GROUP, ROOTS, MAX_FILE, ENCRYPT_PASSWORDS);
    }
}
