package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The catalogue of all settings. */
public final class Catalogue {

    public static final String PREFIX = "awa.";
    public static final String VARIABLE_PREFIX = "AWA_";

    private static final List<KeySpec<?>> ALL = Stream.of(
                    Keys.all(),
                    DiscoveryKeys.all(),
                    ExtensionKeys.all(),
                    BackupKeys.all(),
                    ExecKeys.all(),
                    DriverKeys.all(),
                    ReceiverKeys.all(),
                    ServiceKeys.all(),
                    InstanceKeys.all(),
                    WorkerKeys.all(),
                    CheckKeys.all())
            .flatMap(List::stream)
            .sorted(Comparator.comparing(KeySpec::name))
            .toList();

    private static final List<KeySpec<?>> FAMILIES_LAST =
            withFormerNames().sorted(Comparator.comparing(KeySpec::isFamily)).toList();

    /** Environment variables of the start script, which are not settings. */
    private static final Set<String> SCRIPT_VARIABLES = Set.of("AWA_HOME", "AWA_JAVA_OPTS", "AWA_CDS");

    private static final int MAX_EDIT_DISTANCE = 2;

    /**
     * The maximum number of characters of a key that are compared with the known keys. Known keys are less than half as
     * long.
     */
    private static final int MAX_COMPARED_LENGTH = 100;

    /** A system property of the start script, which is not a setting. */
    private static final String SCRIPT_PROPERTY = "awa.home";

    private Catalogue() {}

    /** Returns all settings, ordered by name. */
    public static List<KeySpec<?>> all() {
        return ALL;
    }

    /**
     * Returns all settings, followed by a copy of each renamed setting under its former name. Environment variables are
     * matched against this list, so that a former name causes an error instead of being ignored.
     */
    public static Stream<KeySpec<?>> withFormerNames() {
        return Stream.concat(ALL.stream(), ALL.stream().flatMap(spec -> spec.formerly().stream()));
    }

    /** Returns the specification of a setting; empty if it is unknown. */
    public static Optional<KeySpec<?>> find(String key) {
        return ALL.stream().filter(spec -> spec.covers(key)).findFirst();
    }

    /** Returns the current name of a renamed setting; empty if the key is not the former name of a setting. */
    public static Optional<String> findReplacement(String key) {
        return Optional.of(FormerNames.current(key))
                .filter(current -> !current.equals(key) && find(current).isPresent());
    }

    /** Returns the error message for an unknown key. The message continues a sentence that begins with the key. */
    public static String describeUnknown(String key) {
        return findReplacement(key)
                .map(FormerNames::renamedTo)
                .orElseGet(() -> "is not known; the nearest setting is " + nearest(key));
    }

    /** Converts a value to the documented notation, which is also the notation that is stored in the log. */
    public static String normalize(String key, String text) {
        return find(key).map(spec -> spec.type().normalizer().apply(text)).orElse(text);
    }

    /**
     * Returns the setting that a key in a file refers to. The key may also be written in uppercase or as an environment
     * variable name. An unknown key is returned unchanged.
     */
    public static String resolveKey(String key) {
        if (find(key).isPresent()) {
            return key;
        }
        String upper = key.toUpperCase(Locale.ROOT);
        String lower = key.toLowerCase(Locale.ROOT);
        return keyOfVariable(upper).orElse(find(FormerNames.current(lower)).isPresent() ? lower : key);
    }

    /** Returns whether the value of a setting is masked wherever it is shown, even under a former name. */
    public static boolean isSecret(String key) {
        return find(FormerNames.current(key)).filter(KeySpec::secret).isPresent();
    }

    /** Returns whether the value of a setting is a comma-separated list. */
    public static boolean isList(String key) {
        return find(key).filter(spec -> spec.type().isList()).isPresent();
    }

    /** Returns whether the value of a setting is a shell command. */
    public static boolean isCommand(String key) {
        return find(key)
                .filter(spec -> spec.type().equals(ValueTypes.SHELL_COMMAND))
                .isPresent();
    }

    /**
     * Returns whether the value of a setting is a shell command, or the arguments or environment of a program. The key
     * may be a former name, because a node of the previous release lists a setting under the name that was used.
     */
    public static boolean isPartOfCommand(String key) {
        String current = FormerNames.current(key);
        return isCommand(current) || ExecKeys.ARGV.covers(current) || DriverKeys.ENVIRONMENT.covers(current);
    }

    /** Returns the key that an environment variable sets. Single settings take precedence over families. */
    public static Optional<String> keyOfVariable(String variable) {
        return FAMILIES_LAST.stream()
                .flatMap(spec -> spec.keyOfVariable(variable).stream())
                .findFirst();
    }

    public static boolean isScriptVariable(String variable) {
        return SCRIPT_VARIABLES.contains(variable);
    }

    public static boolean isScriptProperty(String property) {
        return property.equals(SCRIPT_PROPERTY);
    }

    /** Returns the known key with the smallest edit distance to the given key. */
    public static String nearest(String key) {
        String compared = key.substring(0, Math.min(key.length(), MAX_COMPARED_LENGTH));
        return ALL.stream()
                .map(KeySpec::name)
                .min(Comparator.comparing(name -> editDistance(compared, name)))
                .orElseThrow();
    }

    /**
     * Returns the known key that was probably meant by a misspelled key; empty if no known key is within an edit
     * distance of {@link #MAX_EDIT_DISTANCE}.
     */
    public static Optional<String> findMisspelled(String key) {
        String written = key.toLowerCase(Locale.ROOT).replace('_', '.');
        return Optional.of(nearest(written))
                .filter(name -> Math.abs(name.length() - written.length()) <= MAX_EDIT_DISTANCE
                        && editDistance(written, name) <= MAX_EDIT_DISTANCE);
    }

    /** Returns the edit distance (Levenshtein) of two texts. */
    public static int editDistance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
