package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.sources.ClusterInfo;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterInfoTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    private ConfigFixture info(String... lines) {
        return fixture.file("cluster_info.json", lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"7801\"", "7801", "\" 7801 \"", "7801.0"})
    void acceptsPortAsStringOrNumber(String port) {
        info("{", "  \"my_name\": \"db-1\",", "  \"my_host\": \"localhost\",", "  \"my_port\": " + port, "}");

        var identity = fixture.load().identity();

        assertEquals("db-1", identity.name());
        assertEquals("localhost", identity.host());
        assertEquals(7801, identity.port().orElseThrow());
        assertEquals(
                "cluster_info.json key my_port",
                fixture.setting("awa.node.port").origin());
    }

    @Test
    void reportsEmptyFile() {
        info(" ");

        assertEquals(
                "file (cluster_info.json): is empty; delete it, or write my_name, my_host and my_port",
                fixture.onlyProblem().toString());
    }

    @Test
    void keepsDefaultsAndIgnoresOtherMembers() {
        info("{\"my_port\": 7801, \"comment\": {\"a\": [1]}}");

        assertEquals("build-7", fixture.load().identity().name());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"my_port": 70000}       | awa.node.port | cluster_info.json key my_port
            {"my_port": "<port>"}    | awa.node.port | cluster_info.json key my_port
            {"my_port": 78.5}        | awa.node.port | cluster_info.json key my_port
            {"my_name": ["a"]}       | awa.node.name | cluster_info.json key my_name
            {"my_name": null}        | awa.node.name | cluster_info.json key my_name
            {"my_name": "a b"}       | awa.node.name | cluster_info.json key my_name
            {"my_name": "${env:A}"}  | awa.node.name | cluster_info.json key my_name
            ["db-1"]                 | file          | cluster_info.json
            """)
    void reportsMemberWithInvalidValue(String json, String key, String origin) {
        var problem = info(json).onlyProblem();

        assertEquals(List.of(key, origin), List.of(problem.key(), problem.origin()));
    }

    @Test
    void ignoresCaseOfNamesAndWarnsOfTypingErrors() {
        info("{\"MY_NAME\": \"db-1\", \"my_prot\": 7801, \"comment\": 1}");

        var config = fixture.load();

        assertEquals("db-1", config.identity().name());
        assertEquals(
                List.of(
                        "my_prot (cluster_info.json key my_prot): is not known and has no effect; did you mean my_port"),
                config.warnings().stream().map(Object::toString).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"my_port\": 7801, \"x\": {\"my_port\": 1}, \"my_port\": 7802}",
                "{\"my_port\": 7802, \"My_Port\": 7801}"
            })
    void lastMemberInLowerCaseAppliesWithWarning(String json) {
        var config = info(json).load();

        assertEquals(7_802, config.identity().port().orElseThrow());
        assertEquals(1, config.warnings().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "UTF-16"})
    void readsEncodingsOfJsonAndIgnoresUndecodableBytesInOtherMembers(String charset) throws IOException {
        info("{}");
        Files.write(
                fixture.home().resolve(ClusterInfo.FILE),
                "{\"my_port\": 7802, \"comment\": \"München\"}".getBytes(Charset.forName(charset)));

        var config = fixture.load();

        assertEquals(7_802, config.identity().port().orElseThrow());
        assertEquals(0, config.warnings().size());
    }

    @Test
    void rejectsValueWithUndecodableBytes() throws IOException {
        info("{}");
        Files.write(
                fixture.home().resolve(ClusterInfo.FILE),
                "{\"my_name\": \"München\"}".getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                "contains bytes that are not valid UTF-8; save the file in UTF-8",
                fixture.onlyProblem().message());
    }

    @ParameterizedTest
    @ValueSource(ints = {900, 2_000, 30_000})
    void rejectsDeeplyNestedObjects(int depth) {
        var problem =
                info("{\"a\":".repeat(depth) + "1" + "}".repeat(depth), "x").onlyProblem();

        assertEquals("file", problem.key());
    }

    @Test
    void reportsLineAndColumnOfSyntaxError() {
        var problem =
                info("{", "  \"my_name\": \"db-1\"", "  \"my_port\": 7801", "}").onlyProblem();

        assertTrue(problem.origin().startsWith("cluster_info.json:3:"), problem::toString);
        assertTrue(problem.message().startsWith("is not JSON"), problem::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "{\"my_name\": \"db", "{} {}", "nul"})
    void reportsAnyBrokenFileAsProblem(String json) {
        assertEquals("file", info(json).onlyProblem().key());
    }
}
