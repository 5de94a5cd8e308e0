package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.nio.file.Path;
import java.util.List;

/** The settings of checks. */
public final class CheckKeys {

    public static final KeySpec<List<Path>> OPERATORS = KeySpec.of(
            "awa.exec.keys",
            ValueTypes.listOf(ValueTypes.path("a PEM file")),
            "Public keys (Ed25519) of operators; with awa.exec.mode=signed, this node runs any command that one of them has signed.");
    public static final int DEFAULT_GROUP = 200;
    public static final KeySpec<Integer> GROUP = KeySpec.of(
                    "awa.checks.gossip-group",
                    ValueTypes.count(1, 1_000),
                    "Number of nodes to which checks are sent directly; these forward them to the others.")
            .documentedDefault(Integer.toString(DEFAULT_GROUP));
    public static final KeySpec<List<Path>> ROOTS = KeySpec.of(
                    "awa.checks.roots",
                    ValueTypes.listOf(ValueTypes.path("a directory")),
                    "Directories below which checks can read files; symbolic links do not lead out of them.")
            .documentedDefault("/");
    public static final KeySpec<Long> MAX_FILE = KeySpec.of(
                    "awa.checks.max-file",
                    ValueTypes.size("1KiB", "1024GiB"),
                    "Size of the largest file whose text checks search.")
            .documentedDefault("4GiB");

    private CheckKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(OPERATORS, GROUP, ROOTS, MAX_FILE);
    }
}
