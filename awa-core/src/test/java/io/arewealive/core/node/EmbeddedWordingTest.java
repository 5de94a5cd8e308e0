package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmbeddedWordingTest {

    /** Commands that have a Java call and whose name is not a variable. */
    private static final Pattern COMMAND = Pattern.compile("\\bawa (?!init|recover|driver|x )[a-z]+");

    /** The rules themselves, descriptions of settings, and the parts of {@code awa init} and {@code awa join}. */
    private static final Pattern NO_MESSAGES =
            Pattern.compile("(\\w+Wording|settings/\\w*Keys|NodePart|KeyRotation|JoinClient)\\.java");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        with: awa server --join [::1]:7800; or           | with: join("[::1]:7800"); or
        (awa server --witness --join a:1)                | (witness().join("a:1"))
        once with --replace --join a:1 (awa.join=a:1)    | once with replace().join("a:1") (awa.join=a:1)
        --name web-1 and --replace; it                   | name("web-1") and replace(); it
        (awa config set awa.voters.max 5)                | (settings().set(…) for awa.voters.max=5)
        with awa config set awa.kv.max-bytes, or         | with settings().set(…) for awa.kv.max-bytes, or
        (awa node delete)                                | (nodes().delete(…))
        with: awa node delete web-1                      | with: nodes().delete(…)
        (awa member remove),                             | (log().removeVoter(…)),
        with: awa maintenance off --all                  | with: maintenance().end(…)
        (-Xmx; for awa server in AWA_JAVA_OPTS)          | (-Xmx)
        or with awa kv unset --force awa/schedule/f      | or with keyValue().unset("awa/schedule/f")
        set the key file that awa init created in        | set the key file of the cluster in
        then: awa package move web NODE --force          | then: packages().change(…) with a forced PackageChange.move("web", node)
        with awa package stop web, and                   | with PackageChange.stop("web"), and
        problem: awa check ack disk                      | problem: command("{level:'checks', command:{action:'ack', group:'disk'}}")
        awa services promote db-2                        | command("{level:'services', command:{action:'promote', group:'db-2'}}")
        awa recover --force --data /data                 | awa recover --force --data /data
        """)
    void namesTheJavaCallWhereThereIsOne(String message, String expected) {
        assertEquals(expected, new EmbeddedWording().apply(message));
    }

    /** Concatenated texts are joined, with a word in place of each variable. */
    @Test
    void hasJavaCallForEveryCommandInTheSources() throws IOException {
        var wording = new EmbeddedWording();
        List<String> remaining = new ArrayList<>();
        int messages = 0;
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(file -> file.toString().endsWith(".java")
                            && !NO_MESSAGES.matcher(file.toString()).find())
                    .toList()) {
                String source = Files.readString(file)
                        .replaceAll("(?s)/\\*.*?\\*/", "")
                        .replaceAll("\"\\s*\\+\\s*\"", "")
                        .replaceAll("\"\\s*\\+\\s*[\\w.()]+\\s*\\+\\s*\"", "x")
                        .replaceAll("\"\\s*\\+\\s*\\w", "x\"");
                for (String text : source.split("\"", -1)) {
                    if (COMMAND.matcher(text).find()) {
                        messages++;
                        Stream.of(wording.apply(text))
                                .filter(COMMAND.asPredicate())
                                .forEach(remaining::add);
                    }
                }
            }
        }
        assertEquals(List.of(), remaining);
        assertTrue(messages > 40, "only " + messages + " messages were found");
    }
}
