package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.types.HostPort;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilesOfSettingsTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    @Test
    void readsUtf8() {
        fixture.file("awa.properties", "# Größe", "awa.security.keystore = Schlüssel/größe.p12");

        assertEquals(
                fixture.home().resolve("Schlüssel/größe.p12").toString(),
                fixture.setting("awa.security.keystore").value());
    }

    @Test
    void ignoresByteOrderMark() {
        fixture.file("awa.properties", "\uFEFFawa.cluster=orders");

        assertEquals("orders", fixture.load().identity().cluster());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void readsFileWithWindowsLineEnds(String charset) throws IOException {
        String text = "\uFEFF# Größe\r\n\r\nawa.cluster=orders\r\nawa.join=db-1:7801, \\\r\n  db-2\r\n";
        Files.write(
                fixture.home().resolve("awa.properties"),
                text.getBytes(Charset.forName(charset + (charset.endsWith("16") ? "LE" : ""))));

        assertEquals("orders", fixture.load().identity().cluster());
        assertEquals(2, fixture.load().start().join().size());
    }

    /** Spellings from shell scripts and from users who know the environment variables. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "AWA_NODE_PORT=7801",
                "AWA.NODE.PORT=7801",
                "awa_node_port=7801",
                "export awa.node.port=7801",
                "export AWA_NODE_PORT=7801",
                "set awa.node.port=7801",
                "SET AWA_NODE_PORT=7801",
                "$env:AWA_NODE_PORT=\"7801\"",
                "Awa.Node.Port : 7801"
            })
    void acceptsAllSpellingsOfKey(String line) {
        fixture.file("awa.properties", "awa.cluster=x", line);

        assertEquals(7_801, fixture.load().identity().port().orElseThrow());
        assertEquals("awa.properties:2", fixture.setting("awa.node.port").origin());
    }

    @Test
    void reportsLineOfExportedSetting() {
        fixture.file("awa.properties", "export AWA_CLUSTER=x", "export AWA_NODE_PORT=x1", "export AWA_NODE_NAME=db-1");

        assertEquals("awa.properties:2", fixture.onlyProblem().origin());
    }

    @ParameterizedTest
    @CsvSource({
        "awa.node.port=7801, AWA_NODE_PORT=7802, 2",
        "AWA_NODE_PORT=7802, awa.node.port=7801, 1",
        "awa.node.port=7801, export awa.node.port=7802, 2"
    })
    void dottedKeyWinsOverOtherSpellingWithWarning(String first, String second, int ignoredLine) {
        AwaConfig config = fixture.file("awa.properties", first, second).load();

        assertEquals(7_801, config.identity().port().orElseThrow());
        assertEquals(
                List.of("awa.properties:" + ignoredLine),
                config.warnings().stream().map(problem -> problem.origin()).toList());
    }

    @Test
    void ignoresSettingThatOnlyOtherSpellingsRepeatWithWarning() {
        AwaConfig config = fixture.file("awa.properties", "AWA_CLUSTER=a", "export AWA_CLUSTER=b")
                .load();

        assertEquals("awa", fixture.setting("awa.cluster").value());
        assertEquals(1, config.warnings().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            awa.first              | True        | true
            awa.first              | "yes"       | true
            awa.first              | OFF         | false
            awa.node.port          | "7801"      | 7801
            awa.lease              | 5sec        | 5s
            awa.lease              | '2 minutes' | 2m
            awa.lease              | PT4S        | 4s
            awa.kv.max-bytes       | 64MB        | 64MiB
            awa.kv.max-bytes       | 64 mb       | 64MiB
            awa.profile            | Fast        | fast
            awa.profile            | "wan"       | wan
            awa.node.name          | "db-1"      | db-1
            awa.bind               | '127.0.0.1' | 127.0.0.1
            awa.join               | "a:1,b:2"   | a:1,b:2
            awa.join               | "a:1", 'b'  | a:1,b
            """)
    void normalizesValuesInFormsOfOtherPrograms(String key, String written, String normalized) {
        fixture.file("awa.properties", key + "=" + written);

        assertEquals(normalized, fixture.setting(key).value());
    }

    @Test
    void keepsQuotesInPassword() {
        fixture.file("awa.properties", "awa.security.keystore-password=\"a\"");

        assertEquals("\"a\"", fixture.load().security().password().orElseThrow());
    }

    @Test
    void removesQuotesAroundVariableAndPath() {
        fixture.file("secret", "hush-hush");
        fixture.file(
                "awa.properties",
                "awa.security.keystore=\"keys.p12\"",
                "awa.security.keystore-password=\"${file:secret}\"");

        assertEquals("hush-hush", fixture.security().password().orElseThrow());
        assertEquals(
                Optional.of(fixture.home().resolve("keys.p12")),
                fixture.security().keystore());
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-1:7801 db-2:7801", "db-1:7801;db-2:7801", "db-1 db-2", "127.0.0.1:7801127.0.0.1:7802"})
    void reportsMissingComma(String join) {
        fixture.file("awa.properties", "awa.join=" + join);

        assertEquals(
                "\"" + join + "\" contains several addresses; separate them by commas",
                fixture.onlyProblem().message());
    }

    @Test
    void rejectsFileInOtherCharset() throws IOException {
        Files.write(fixture.home().resolve("awa.properties"), "awa.data=größe".getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                "file (awa.properties): cannot be parsed in line 1: it contains bytes that are not valid UTF-8; save the file in UTF-8",
                fixture.onlyProblem().toString());
    }

    @Test
    void ignoresUndecodableBytesInComment() throws IOException {
        Files.write(
                fixture.home().resolve("awa.properties"),
                "# Größe\nawa.node.port=7802".getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(7_802, fixture.load().identity().port().orElseThrow());
    }

    @Test
    void rejectsReferencedFileWithUndecodableBytes() throws IOException {
        Files.write(fixture.home().resolve("release"), "größe".getBytes(StandardCharsets.ISO_8859_1));
        fixture.file("awa.properties", "awa.node.release=${file:release}");

        String message = fixture.onlyProblem().message();

        assertTrue(message.contains("names a file that contains bytes that are not valid UTF-8"), message);
    }

    @Test
    void readsListOverSeveralLines() {
        fixture.file("awa.properties", "awa.join = db-1:7801 , \\", "    [::1]:7802, db-3");

        assertEquals(
                List.of(new HostPort("db-1", 7801), new HostPort("::1", 7802), new HostPort("db-3", 7800)),
                fixture.load().start().join());
    }

    @Test
    void keepsCommaInSingleValue() {
        fixture.file("awa.properties", "awa.security.keystore-password = a,b");

        assertEquals("a,b", fixture.load().security().password().orElseThrow());
    }

    @Test
    void countsCommentsAndContinuedLines() {
        fixture.file("awa.properties", "# one", "", "awa.join = a:1,\\", "  b:2", "! five", "awa.node.port = 0x1E78");

        var problem = fixture.onlyProblem();

        assertEquals("awa.properties:6", problem.origin());
        assertEquals("\"0x1E78\" must be a whole number between 0 and 65535", problem.message());
    }

    @Test
    void rejectsRepeatedKeyWithBothLines() {
        fixture.file("awa.properties", "awa.cluster=a", "awa.node.name=n", "awa.cluster=b");

        assertEquals(
                "awa.cluster (awa.properties:1 and :3): is set more than once; keep one line",
                fixture.onlyProblem().toString());
    }

    @Test
    void rejectsMissingFile() {
        fixture.option("awa.config", "missing.properties");

        assertEquals("missing.properties", fixture.onlyProblem().origin());
    }

    @Test
    void rejectsIncludeInFile() {
        fixture.file("awa.properties", "include = other.properties", "awa.config = other.properties");

        assertEquals(
                List.of("awa.properties:1", "awa.properties:2"),
                fixture.problems().stream().map(problem -> problem.origin()).toList());
    }

    @Test
    void rejectsInvalidEscape() {
        fixture.file("awa.properties", "awa.cluster = \\u12zz");

        assertTrue(fixture.onlyProblem().message().startsWith("cannot be parsed"));
    }

    @Test
    void rejectsHugeFileWithoutReadingIt() {
        fixture.file("awa.properties", "# " + "x".repeat(1 << 20));

        assertTrue(fixture.onlyProblem().message().contains("1 MiB"));
    }

    @Test
    void ignoresForeignSettingsButWarnsOfTypingErrors() {
        fixture.file("awa.properties", "site = berlin", "aw.cluster = orders", "awa.cluster = ${site}");

        AwaConfig config = fixture.load();

        assertEquals("berlin", config.identity().cluster());
        assertEquals(
                List.of(
                        "aw.cluster (awa.properties:2): is not a known setting and has no effect; did you mean awa.cluster"),
                config.warnings().stream().map(Object::toString).toList());
    }

    @Test
    void rejectsKeystorePasswordWithUndecodableBytes() throws IOException {
        fixture.file("cluster.properties", "awa.security.keystore = keys.p12");
        Path password = fixture.home().resolve("keys.password");
        Files.write(password, "größe".getBytes(StandardCharsets.ISO_8859_1));

        List<String> messages =
                fixture.problems().stream().map(each -> each.message()).toList();

        assertTrue(
                messages.contains(password + " contains bytes that are not valid UTF-8; save the file in UTF-8"),
                messages::toString);
    }

    @Test
    void findsKeystoreDespiteOtherErrors() {
        fixture.file(
                "cluster.properties", "awa.security.keystore = keys.p12", "awa.node.port = many", "awa.nonsense = 1");
        fixture.file("keys.password", "from the file beside");

        assertEquals(
                Optional.of(fixture.home().resolve("keys.p12")),
                fixture.security().keystore());
        assertEquals(Optional.of("from the file beside"), fixture.security().password());
        assertFalse(fixture.problems().isEmpty());
    }

    @Test
    void masksSecretsInAllOutputs() {
        fixture.file("awa.properties", "awa.security.keystore-password = hush-hush", "awa.snmp.v2c.community=shush");

        AwaConfig config = fixture.load();

        assertEquals("******", fixture.setting("awa.security.keystore-password").value());
        assertFalse(config.toString().contains("hush-hush"), config::toString);
        assertFalse(config.toString().contains("shush"), config::toString);
        assertEquals(
                "hush-hush", config.setting("awa.security.keystore-password").orElseThrow());
    }
}
