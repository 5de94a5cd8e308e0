package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.cli.Group;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The commands that messages and help texts print exist, with their options, and fit the installation. */
class PrintedCommandsTest {

    /** A command extends to the next punctuation mark. The exceptions are texts in which the word is a name. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?<![\\w./-]|service |user |group )awa (?!checks 1|command of)(?=([a-z](?:[^,;:()`\\\\]|:\\S)*))");

    private static final Pattern WORD = Pattern.compile("[a-z][a-z-]*");

    private static final List<String> texts = new ArrayList<>();
    private static CommandLine awa;

    @BeforeAll
    static void read(@TempDir Path home) throws IOException {
        awa = Main.commands(
                new CommandFixture(home).shell(OutputStream.nullOutputStream(), OutputStream.nullOutputStream()));
        for (String module :
                List.of("awa-api", "awa-core", "awa-jmx", "awa-snmp", "awa-standalone", "integrations/awa-http")) {
            texts.addAll(SourceTexts.below(
                    Path.of("..", module, "src/main/java"), file -> !file.equals("SharedTexts.java")));
        }
    }

    @Test
    void everyCommandExistsWithItsOptions() {
        List<String> commands =
                texts.stream().flatMap(PrintedCommandsTest::commands).distinct().toList();

        assertEquals(
                List.of(),
                commands.stream().flatMap(command -> fault(command).stream()).toList());
        assertTrue(commands.size() > 100, "only " + commands.size() + " commands were found");
    }

    /** Otherwise an application or the systemd service would be told to use a command that it does not have. */
    @Test
    void coreNamesCommandsOnlyInRemedies() throws IOException {
        // The excluded files belong to commands, describe settings, or have the texts that SharedTexts adapts.
        String excluded =
                "(\\w*Remedies|SharedTexts|\\w*Keys|Init\\w*|NodePart|KeyRotation|JoinClient|KvState|NodeTableState|StaleVoters)\\.java";
        Pattern command = Pattern.compile("\\bawa (?!init|recover|driver|X)[a-z]|--(join|name|first|replace)\\b");

        assertEquals(
                List.of(),
                SourceTexts.below(Path.of("../awa-core/src/main/java"), file -> !file.matches(excluded)).stream()
                        .filter(command.asPredicate())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            see awa nodes list                      | awa nodes list: no command nodes
            with: awa node remove X; or             | awa node remove X: no command remove
            (awa join X --token T --first)          | awa join X --token T --first: no option --first
            awa status, or awa kv unset --all       | awa kv unset --all: no option --all
            awa server --data data --watch          | awa server --data data --watch: no option --watch
            """)
    void findsPlantedFaults(String message, String expected) {
        assertEquals(
                List.of(expected),
                commands(message).flatMap(command -> fault(command).stream()).toList());
    }

    private static Stream<String> commands(String text) {
        return COMMAND.matcher(text).results().map(found -> found.group(1).replaceFirst("\\.( .*)?$", ""));
    }

    /** Reads the words up to the first one that is neither a subcommand, an option nor a value; the sentence continues there. */
    private static Optional<String> fault(String text) {
        Deque<String> words = new ArrayDeque<>(List.of(text.strip().split("\\s+", -1)));
        CommandLine command = awa;
        while (!words.isEmpty()) {
            String word = words.remove();
            if (command.getSubcommands().containsKey(word)) {
                command = command.getSubcommands().get(word);
            } else if (word.matches("--?[a-z].*")) {
                OptionSpec option = command.getCommandSpec().optionsMap().get(word.replaceFirst("X$", ""));
                if (option == null) {
                    return Optional.of("awa " + text + ": no option " + word);
                }
                if (option.arity().min() > 0) {
                    words.poll();
                }
            } else if (WORD.matcher(word).matches()) {
                boolean needsSubcommand = command.getCommand() instanceof Main || command.getCommand() instanceof Group;
                return needsSubcommand ? Optional.of("awa " + text + ": no command " + word) : Optional.empty();
            }
        }
        return Optional.empty();
    }
}
