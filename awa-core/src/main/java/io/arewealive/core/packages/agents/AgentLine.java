package io.arewealive.core.packages.agents;

import io.arewealive.core.base.files.SmallFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An agent and its parameters, written as {@code AGENT NAME=VALUE NAME="VALUE WITH SPACES"}. */
record AgentLine(String agent, Map<String, String> parameters) {
    private static final Pattern PARAMETER =
            Pattern.compile("([A-Za-z_][\\w-]*)=(?:\"([^\"]*)\"|'([^']*)'|((?![\"'])\\S*))(?:\\s+|$)");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\uFFFD&&[^\\t]]");
    private static final Pattern FILE = Pattern.compile("\\$\\{file:([^}]+)}");
    private static final int MAX_VALUE_BYTES = 4_096;
    private static final Pattern SECRET = Pattern.compile("(?i)pass|secret|token|key|community");

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException if the line is invalid. The message contains no parameter value, because a value
     *     may be a password
     */
    static AgentLine parse(String line) {
        if (CONTROL.matcher(line).find()) {
            throw new IllegalArgumentException(
                    "it has a control character, or is not in UTF-8; remove the character, or save the file in UTF-8");
        }
        String[] parts = line.strip().split("\\s+", 2);
        if (parts[0].isEmpty() || parts[0].contains("=")) {
            throw new IllegalArgumentException(
                    "no agent is specified; begin with the agent, followed by its parameters");
        }
        String rest = parts.length > 1 ? parts[1] : "";
        Map<String, String> parameters = new TreeMap<>();
        String last = parts[0];
        Matcher next = PARAMETER.matcher(rest);
        for (int at = 0; at < rest.length(); at = next.end()) {
            if (!next.region(at, rest.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "the text after " + last
                                + " is not a parameter; write NAME=VALUE, with quotes around a value that has spaces, and comments on separate lines");
            }
            last = next.group(1);
            String value = Stream.of(next.group(2), next.group(3), next.group(4))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
            if (parameters.put(last, value) != null) {
                throw new IllegalArgumentException("it has the parameter " + last + " twice; keep one");
            }
        }
        return new AgentLine(parts[0], Collections.unmodifiableMap(parameters));
    }

    /**
     * Returns a copy in which each value <code>${file:PATH}</code> is replaced by the line in that file.
     *
     * @param origin the file against whose directory relative paths are resolved
     * @throws IllegalArgumentException if a file cannot be read or does not contain exactly one short line
     */
    AgentLine withFiles(Path origin) {
        Map<String, String> values = new TreeMap<>(parameters);
        values.replaceAll((name, value) -> {
            Matcher reference = FILE.matcher(value);
            return reference.matches() ? readValue(origin.resolveSibling(reference.group(1))) : value;
        });
        return new AgentLine(agent, Collections.unmodifiableMap(values));
    }

    /**
     * Reads a value from a file. Rejects multi-line values, because the agent would read a second line as another
     * parameter.
     */
    private static String readValue(Path file) {
        try {
            Optional<byte[]> bytes = SmallFile.read(file, MAX_VALUE_BYTES);
            String text = bytes.isEmpty() ? "" : SmallFile.text(bytes.get()).replaceFirst("[\r\n]+\\z", "");
            if (text.isEmpty() || CONTROL.matcher(text).find()) {
                throw new IllegalArgumentException(file + " must contain one short line in UTF-8");
            }
            return text;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " " + SmallFile.NOT_UTF_8, e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read; create it, or check its owner", e);
        }
    }

    /** Returns a copy without these parameters. */
    AgentLine without(List<String> names) {
        Map<String, String> rest = new TreeMap<>(parameters);
        names.forEach(rest::remove);
        return new AgentLine(agent, Collections.unmodifiableMap(rest));
    }

    /** Masks the values of secret parameters in the agent's output, because the output becomes part of the status. */
    String withoutSecrets(String output) {
        String text = output;
        for (var each : parameters.entrySet()) {
            if (SECRET.matcher(each.getKey()).find() && !each.getValue().isEmpty()) {
                text = text.replace(each.getValue(), "***");
            }
        }
        return text;
    }

    @Override
    public String toString() {
        return agent + " " + parameters.keySet();
    }
}
