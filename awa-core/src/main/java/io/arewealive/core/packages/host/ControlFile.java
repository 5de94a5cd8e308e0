package io.arewealive.core.packages.host;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.base.values.PropertyLine;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.agents.Resources;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.process.ShellText;
import io.arewealive.core.settings.types.UsualForms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A properties file that defines a package by shell commands or resources, as an alternative to a control script.
 *
 * @param properties all properties, by lowercase name
 * @param doubts warnings that a command may not do what its author intended, by command name
 * @param notices other warnings about the file
 * @param resources the resources in start order; empty if the file has commands
 */
public record ControlFile(
        Map<String, String> properties, Map<String, String> doubts, List<String> notices, List<Resource> resources) {

    /** The file name extension after the name of the package. */
    public static final String EXTENSION = ".properties";

    /** The properties that are required in a file without resources. */
    public static final List<String> REQUIRED = List.of("start", "stop", "status");

    /** The optional property for fencing. */
    public static final String FENCE = PackageVariables.FENCE;

    private static final int MAX_BYTES = 64 * 1024;

    /**
     * Defines a shell function that wraps {@code systemctl}, so that the exit code of {@code is-active} is reliable in
     * a {@code status} line.
     *
     * <p>{@code systemctl is-active} exits with 3 both for a stopped unit and for a unit that is still stopping. The
     * wrapper returns 4 for a unit that is still stopping, so that no other node starts the package before it is
     * stopped here.
     *
     * <p>If systemd does not respond, {@code is-active} exits with 1, which would mean that the package is stopped. The
     * wrapper retries in that case.
     */
    private static final String EXACT_SYSTEMCTL = "systemctl() {"
            + " while command systemctl \"$@\" && return; code=$?; [ \"$1:$code\" = is-active:1 ]"
            + " && [ \"$(command systemctl is-system-running)\" != offline ]; do sleep 0.2; done;"
            + " [ \"$1\" = is-active ] && [ $code -eq 3 ] || return $code;"
            + " shift; units=; for each; do case $each in -*) ;; *) units=\"$units $each\" ;; esac; done;"
            + " states=$(command systemctl show --property=ActiveState --value $units) || return 4;"
            + " ! echo \"$states\" | grep -Eqv '^(inactive|failed|)$' || return 4;"
            + " return 3; }; ";

    private static final List<String> LINES = List.of("start", "stop", "status", FENCE);

    private static final Pattern NETWORK_CHECK =
            Pattern.compile("(\\S*/)?(curl|wget|nc|ping|pg_isready|psql|mysqladmin|redis-cli) (?!.*(&&|;)).*");
    private static final Pattern QUOTED = Pattern.compile("([\"'])([^\"' ]*+ [^\"']*+)\\1");

    /** Copies the collections. */
    public ControlFile {
        properties = Map.copyOf(properties);
        doubts = Map.copyOf(doubts);
        notices = List.copyOf(notices);
        resources = List.copyOf(resources);
    }

    /** Returns true if the file is a control file rather than a control script. */
    public static boolean isControlFile(Path file) {
        return String.valueOf(file.getFileName()).endsWith(EXTENSION);
    }

    /** Returns the package name for a control file or a control script. */
    public static String packageName(Path file) {
        String name = String.valueOf(file.getFileName());
        return isControlFile(file) ? name.substring(0, name.length() - EXTENSION.length()) : name;
    }

    /**
     * Reads a file. A mistake that has only one reasonable interpretation is accepted with a
     * {@linkplain #warnings warning}, because rejecting the file would stop a package that has been running with it.
     *
     * @throws IOException if the file cannot be read or is invalid, or one of {@link #REQUIRED} is missing
     */
    public static ControlFile read(Path file) throws IOException {
        byte[] bytes = SmallFile.read(file, MAX_BYTES)
                .orElseThrow(() -> new IOException(file + " is longer than " + MAX_BYTES + " bytes"));
        List<String> notices = new ArrayList<>();
        Set<String> repeated = new TreeSet<>();
        Map<String, String> all = parse(file, SmallFile.decode(bytes), repeated);
        List<Resource> resources = resources(file, all, repeated, notices);
        if (UsualForms.parseFlag(all.getOrDefault(FENCE, "").toLowerCase(Locale.ROOT))
                .isPresent()) {
            String mistake = file + " contains fence=" + all.get(FENCE)
                    + ", but fence= is a shell command, and this one fences nothing; remove the line, which fence agents do not need";
            if (!resources.isEmpty()) {
                throw new IOException(mistake);
            }
            notices.add(mistake);
        }
        for (String word : REQUIRED) {
            if (resources.isEmpty() && all.getOrDefault(word, "").isEmpty()) {
                throw new IOException(file + " does not contain " + word + "=; add it with the shell command");
            }
        }
        for (var each : all.entrySet()) {
            if (each.getValue().contains("\n")) {
                throw new IOException(file + " contains " + each.getKey()
                        + "= with a line break; write a literal backslash twice, or move the commands to a script");
            }
        }
        if (List.of("true", ":", "/bin/true", "exit 0").contains(all.getOrDefault("stop", ""))) {
            String flag = "/run/awa/" + packageName(file);
            notices.add(file
                    + " has a stop= that does nothing, so a status= that also passes on a standby blocks the package; in that case end start= with \"&& touch "
                    + flag + "\", write stop=rm -f " + flag + ", and begin status= with \"test -e " + flag
                    + " || exit 3;\"");
        }
        if (asksOnlyItsAddress(all)) {
            notices.add(
                    file
                            + " has a status= that queries the package's virtual IP address, so it also passes on a standby and blocks the package; query 127.0.0.1 instead");
        }
        repeated.forEach(name -> notices.add(file + " contains " + name + "= more than once, and "
                + (LINES.contains(name) ? "only one command" : name + "=" + all.get(name))
                + " applies; keep one line"));
        return new ControlFile(all, doubts(file, all), notices, resources);
    }

    private static boolean asksOnlyItsAddress(Map<String, String> all) {
        String status = all.getOrDefault("status", "");
        List<String> words = List.of(status.split("[^\\w.]+"));
        return NETWORK_CHECK.matcher(status).matches()
                && all.entrySet().stream()
                        .anyMatch(each -> each.getKey().matches("ip(_\\d+)?") && words.contains(each.getValue()));
    }

    private static List<Resource> resources(
            Path file, Map<String, String> all, Set<String> repeated, List<String> notices) throws IOException {
        Optional<String> first =
                all.keySet().stream().filter(key -> key.startsWith("resource")).findFirst();
        if (first.isEmpty()) {
            return List.of();
        }
        if (REQUIRED.stream().anyMatch(all::containsKey)) {
            String both = file + " contains " + first.get()
                    + "= as well as start=, stop= or status=; keep either the resources or the commands";
            if (!all.keySet().containsAll(REQUIRED)) {
                throw new IOException(both);
            }
            notices.add(both);
            return List.of();
        }
        for (String key : all.keySet()) { // never skip a resource: it may be the disk that the others need
            if (key.startsWith("resource") && (repeated.contains(key) || !Resources.isKey(key))) {
                throw new IOException(
                        file + " contains " + key + "=" + (repeated.contains(key) ? " more than once" : "")
                                + "; number the lines resource_1, resource_2 and so on");
            }
        }
        try {
            return Resources.parse(packageName(file), all);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " contains " + e.getMessage(), e);
        }
    }

    /**
     * Parses the properties and converts their names to lowercase. If a name occurs more than once, it is added to
     * {@code repeated} and the last line applies. As an exception, a name with uppercase letters never overrides the
     * lowercase spelling: {@code STOP} does not override {@code stop}.
     */
    private static Map<String, String> parse(Path file, String text, Set<String> repeated) throws IOException {
        Map<String, String> all = new TreeMap<>();
        Set<String> spellings = new HashSet<>();
        for (PropertyLine line : PropertyLine.parse(text, false)) {
            try {
                String key = PropertyLine.text(SmallFile.requireDecoded(line.key()));
                String lower = key.toLowerCase(Locale.ROOT);
                if (all.containsKey(lower)) {
                    repeated.add(lower);
                }
                if (lower.equals(key) || !spellings.contains(lower)) {
                    String written = SmallFile.requireDecoded(line.value());
                    String value = LINES.contains(lower) ? PropertyLine.command(written) : PropertyLine.text(written);
                    all.put(lower, value.strip());
                }
                spellings.add(key);
            } catch (IllegalArgumentException e) {
                throw new IOException(file + " cannot be read in line " + line.number() + ": " + e.getMessage(), e);
            }
        }
        return all;
    }

    /** Returns a warning for each command with suspicious quotes, by command name. */
    private static Map<String, String> doubts(Path file, Map<String, String> all) {
        Map<String, String> doubts = new TreeMap<>();
        for (String word : LINES) {
            if (isQuoted(all.getOrDefault(word, ""))) {
                doubts.put(
                        word,
                        file + " contains " + word
                                + "= with quotes around the whole line, which a shell treats as the name of one program; remove them, unless that is intended");
            }
        }
        return doubts;
    }

    /** Returns the notices and the doubts. Each names the file and a remedy. */
    public List<String> warnings() {
        return Stream.concat(notices.stream(), new TreeMap<>(doubts).values().stream())
                .toList();
    }

    /** Returns whether the whole line is in quotes, contains spaces and is not the path of a program. */
    private static boolean isQuoted(String line) {
        Matcher quoted = QUOTED.matcher(line);
        return quoted.matches() && !new File(quoted.group(2)).exists();
    }

    /**
     * Returns the shell command for a property. For {@code status}, exit code 3 is mapped to
     * {@link ControlScript#STOPPED}, because init scripts and {@code systemctl is-active} use 3 for a stopped service.
     */
    String line(String word) {
        String written = properties.getOrDefault(word, "true");
        String line = written.contains("systemctl") ? EXACT_SYSTEMCTL + written : written;
        return word.equals("status")
                ? "sh -c " + ShellText.quoted(line) + "; code=$?; [ $code -ne 3 ] || exit " + ControlScript.STOPPED
                        + "; exit $code"
                : line;
    }
}
