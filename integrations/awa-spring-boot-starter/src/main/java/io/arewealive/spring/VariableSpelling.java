package io.arewealive.spring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes misspelled environment variables. Only near misses count, because an application may have its own
 * variables that begin with {@code AWA_}.
 */
final class VariableSpelling {

    /**
     * AWA's variables that are not settings: the variables of the start script, and the variables that a node passes to
     * the programs it runs.
     */
    private static final Set<String> OWN_VARIABLES = Set.of(
            "AWA_ACTION",
            "AWA_ACTION_ID",
            "AWA_BEFORE",
            "AWA_CDS",
            "AWA_CHECK",
            "AWA_GROUP_ADDRESSES",
            "AWA_HOME",
            "AWA_HOST",
            "AWA_JAVA_OPTS",
            "AWA_LEADERSHIP",
            "AWA_LOOK",
            "AWA_NODE",
            "AWA_OTHER_HOST",
            "AWA_OTHER_PORT",
            "AWA_OTHER_SERVICE",
            "AWA_PACKAGE",
            "AWA_PACKAGE_RUN",
            "AWA_ROLE",
            "AWA_RUN",
            "AWA_RUN_GROUP",
            "AWA_SERVICE",
            "AWA_SERVICE_PORT",
            "AWA_TOKEN");

    private static final int MAX_LENGTH = 100;

    /**
     * The minimum name length at which two edits still count as a misspelling. In a shorter name, two edits can produce
     * an unrelated word, such as {@code AWA_STAGE} from {@code AWA_STORE}.
     */
    private static final int MIN_LENGTH_FOR_TWO_EDITS = 12;

    private VariableSpelling() {}

    /**
     * Returns the variable that was probably meant, or empty if the given variable is correct or resembles no setting.
     */
    static Optional<String> correct(String variable, Stream<String> keys) {
        if (variable.length() > MAX_LENGTH || OWN_VARIABLES.contains(variable)) {
            return Optional.empty();
        }
        String written = asVariable(variable);
        int maxEdits = written.length() < MIN_LENGTH_FOR_TWO_EDITS ? 1 : 2;
        return keys.flatMap(key -> candidates(key, written).stream())
                .filter(candidate -> Math.abs(candidate.length() - written.length()) <= maxEdits)
                .filter(candidate -> editDistance(written, candidate) <= maxEdits)
                .min(Comparator.comparingInt(candidate -> editDistance(written, candidate)))
                .filter(candidate -> !candidate.equals(written));
    }

    /**
     * Returns the correctly spelled variable names for a key, which the caller compares with {@code written}, the
     * variable that the user has set. A key without a placeholder has exactly one variable name.
     *
     * <p>In a key such as {@code awa.services.NAME.timeout}, the user chooses the {@code NAME} part, so this method
     * guesses that part from {@code written}. It omits the first two words and the last word, and returns one variable
     * name for each run of consecutive words in the rest. For {@code AWA_SERVICES_MY_DB_TIMOUT}, it replaces
     * {@code NAME} with {@code MY}, {@code MY_DB} and {@code DB}. If the key ends with {@code NAME}, the last word is
     * included.
     */
    private static List<String> candidates(String key, String written) {
        if (!key.contains(SettingNames.PLACEHOLDER)) {
            return List.of(asVariable(key));
        }
        List<String> words = List.of(written.split("_", -1));
        int end = key.endsWith(SettingNames.PLACEHOLDER) ? words.size() : words.size() - 1;
        List<String> candidates = new ArrayList<>();
        for (int from = 2; from < words.size(); from++) {
            for (int to = from + 1; to <= end; to++) {
                String member = String.join("_", words.subList(from, to));
                candidates.add(asVariable(key.replace(SettingNames.PLACEHOLDER, member)));
            }
        }
        return candidates;
    }

    private static String asVariable(String key) {
        return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** Counts insertions, deletions, substitutions, and swaps of adjacent characters (optimal string alignment). */
    private static int editDistance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int substituted = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(substituted, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
