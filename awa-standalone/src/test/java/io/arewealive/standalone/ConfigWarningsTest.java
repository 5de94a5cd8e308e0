package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Readability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code awa config check} says about quotes and about restarts of a primary. */
class ConfigWarningsTest {

    @TempDir
    private Path home;

    private CommandFixture.Run check(String prefix, String... lines) throws IOException {
        Path file = Files.write(
                home.resolve("test.properties"),
                Stream.of(lines).map(line -> prefix + line).toList());
        Readability.hide(file);
        return new CommandFixture(home).run("config", "check", "--config", file.toString());
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            "/bin/echo start web", true
            'systemctl start web', true
            "@/start web",         false
            "$HOME/start web",     false
            "true",                false
            "/bin/echo" "start",   false
            """)
    void warnsAboutAQuotedCommandThatNamesNoFile(String command, boolean warns) throws IOException {
        Files.createFile(home.resolve("start web"));

        var run = check(
                "awa.services.web.",
                "probe=tcp",
                "port=80",
                "start=" + command.replace("@", home.toString().replace('\\', '/')));

        assertEquals(0, run.code(), run::toString);
        assertEquals(warns, run.toString().contains("remove the quotes"), run::toString);
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '|', textBlock = """
            "awa@a.test"       | "b@a.test, c@a.test"   |
            'AWA <awa@a.test>' | "b@a.test", 'c@a.test' |
            "AWA" <awa@a.test> | "On call" <b@a.test>   |
            awa@               | b@a.test               | awa.receivers.ops.from
            awa@a.test         | b@                     | awa.receivers.ops.to
            """)
    void acceptsQuotedAddressesAndNamesTheSettingOfAnInvalidOne(String from, String to, String invalid)
            throws IOException {
        var run = check("awa.receivers.ops.", "kind=mail", "url=smtp://mail.test", "from=" + from, "to=" + to);

        assertTrue(
                invalid == null
                        ? run.code() == 0
                        : run.code() != 0 && run.toString().contains(invalid),
                run::toString);
    }

    @ParameterizedTest
    @CsvSource({"b.role=slave, true", "a.demote=true, true", "b.role=master, false"})
    void warnsAboutRestartsOfAPrimaryThatHasReplicas(String setting, boolean warns) throws IOException {
        var run = check(
                "awa.services.",
                "a.probe=redis",
                "a.role=master",
                "a.repair=restart",
                "a.restart=true",
                "b.probe=redis",
                setting);

        assertEquals(0, run.code(), run::toString);
        assertEquals(warns, run.toString().contains("old snapshot"), run::toString);
    }
}
