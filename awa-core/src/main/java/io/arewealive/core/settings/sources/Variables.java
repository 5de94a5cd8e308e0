package io.arewealive.core.settings.sources;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.files.SmallFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the variables in values: {@code ${file:PATH}}, {@code ${env:NAME}}, {@code ${sys:NAME}}, and {@code ${KEY}}
 * for the value of another setting.
 *
 * <p>{@code ${file:PATH}} is the content of the file without its final line terminator. {@code ${env:NAME:-TEXT}}
 * provides a default for a missing value. A doubled dollar sign before a brace stands for a literal dollar sign. Text
 * from files and the environment is inserted unchanged and may contain any character, whereas variables in the values
 * of other settings are replaced recursively.
 */
final class Variables {

    private static final int MAX_BYTES = 64 << 10;
    private static final Pattern DOUBLED_OR_VARIABLE = Pattern.compile("\\$\\$\\{|\\$\\{([^}]*)}");
    private static final String DEFAULT_SEPARATOR = ":-";
    private static final String FILE = "file:";
    private static final String CHARSET = "UTF-8:";
    private static final String ENVIRONMENT = "env:";
    private static final String PROPERTY = "sys:";

    private final Sources sources;
    private final Function<String, Optional<String>> settings;

    Variables(Sources sources, Function<String, Optional<String>> settings) {
        this.sources = sources;
        this.settings = settings;
    }

    /**
     * Returns the text with all variables replaced.
     *
     * @param secret whether the text is a secret. A secret may contain characters that only look like {@code ${KEY}},
     *     so error messages then omit the names of such variables
     * @throws IllegalArgumentException if a variable cannot be replaced; the message gives the variable and the reason
     */
    String replace(String text, boolean secret) {
        return replace(text, secret, Set.of(), new Budget());
    }

    private String replace(String text, boolean secret, Set<String> within, Budget budget) {
        return DOUBLED_OR_VARIABLE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? "${"
                                : budget.insert(valueOf(found.group(1), secret, within, budget))));
    }

    private String valueOf(String variable, boolean secret, Set<String> within, Budget budget) {
        budget.countVariable();
        int end = variable.indexOf(DEFAULT_SEPARATOR);
        String name = end < 0 ? variable : variable.substring(0, end);
        try {
            return find(name, secret, within, budget);
        } catch (MissingValueException missing) {
            if (end >= 0) {
                return variable.substring(end + DEFAULT_SEPARATOR.length());
            }
            boolean isShown = !secret || missing.isExternal;
            throw new IllegalArgumentException((isShown ? "${" + name + "}" : "${…}") + " " + missing.getMessage());
        }
    }

    private String find(String name, boolean secret, Set<String> within, Budget budget) throws MissingValueException {
        if (name.startsWith(FILE)) {
            return file(name.substring(FILE.length()));
        }
        if (name.startsWith(ENVIRONMENT)) {
            return Optional.ofNullable(sources.environment().get(name.substring(ENVIRONMENT.length())))
                    .orElseThrow(
                            () -> new MissingValueException(true, "names an environment variable that is not set"));
        }
        if (name.startsWith(PROPERTY)) {
            return Optional.ofNullable(sources.systemProperties().get(name.substring(PROPERTY.length())))
                    .orElseThrow(() -> new MissingValueException(true, "names a system property that is not set"));
        }
        if (within.contains(name)) {
            throw new IllegalArgumentException("cannot be resolved: its variables refer to each other");
        }
        String text = settings.apply(name)
                .orElseThrow(
                        () -> new MissingValueException(
                                false,
                                "is not a setting; use ${file:PATH}, ${env:NAME}, ${sys:NAME} or ${KEY} of a setting that is set"));
        Set<String> deeper = new TreeSet<>(within);
        deeper.add(name);
        return replace(text, secret, deeper, budget);
    }

    private String file(String name) throws MissingValueException {
        String path = name.startsWith(CHARSET) ? name.substring(CHARSET.length()) : name;
        try {
            Path file = sources.workingDirectory().resolve(path);
            byte[] bytes = SmallFile.read(file, MAX_BYTES)
                    .orElseThrow(() -> new MissingValueException(true, "names a file that is larger than 64 KiB"));
            return SmallFile.value(bytes);
        } catch (CharacterCodingException e) {
            throw new MissingValueException(true, "names a file that " + SmallFile.NOT_UTF_8);
        } catch (AccessDeniedException e) {
            throw new MissingValueException(
                    true,
                    "names a file that user " + Ownership.processUser()
                            + " is not allowed to read; run this as the user of the server, or change the owner of the file with chown");
        } catch (IOException | InvalidPathException e) {
            throw new MissingValueException(true, "names a file that cannot be read (" + e + ")");
        }
    }

    /** Limits the work for one value, which grows exponentially if settings refer to each other repeatedly. */
    private static final class Budget {
        private static final int MAX_VARIABLES = 250;
        private static final int MAX_CHARACTERS = 4 << 20;

        private int variables;
        private int characters;

        void countVariable() {
            if (++variables > MAX_VARIABLES) {
                throw exceeded(MAX_VARIABLES + " variables");
            }
        }

        String insert(String value) {
            characters += value.length();
            if (characters > MAX_CHARACTERS) {
                throw exceeded(MAX_CHARACTERS + " characters");
            }
            return value;
        }

        private static IllegalArgumentException exceeded(String limit) {
            return new IllegalArgumentException(
                    "cannot be resolved: with the settings that it refers to, it has more than " + limit
                            + "; use fewer references");
        }
    }

    /** Thrown if a variable has no value. */
    private static final class MissingValueException extends Exception {

        @java.io.Serial
        private static final long serialVersionUID = 1;

        /**
         * True if the variable refers to a file, an environment variable or a system property. Messages may show the
         * name of such a variable, even in a secret value. Its prefix, such as {@code env:}, shows that the text is a
         * real variable, and not a part of the secret that only looks like one.
         */
        private final boolean isExternal;

        MissingValueException(boolean isOutside, String reason) {
            super(reason);
            this.isExternal = isOutside;
        }
    }
}
