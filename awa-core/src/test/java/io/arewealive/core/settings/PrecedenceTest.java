package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.config.ConfigProblem;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PrecedenceTest {

    private static final String KEY = "awa.node.name";

    /** All sources in descending precedence, each with the origin that is shown for it. */
    private static final List<Source> SOURCES = List.of(
            new Source("option", "option --name", f -> f.option(KEY, "option", "option --name")),
            new Source("property", "system property awa.node.name", f -> f.systemProperty(KEY, "property")),
            new Source("variable", "environment AWA_NODE_NAME", f -> f.variable("AWA_NODE_NAME", "variable")),
            new Source(
                    "named",
                    "named.properties:2",
                    f -> f.option("awa.config", "named.properties")
                            .file("named.properties", "# mine", KEY + " = named")),
            new Source("local", "awa.properties:1", f -> f.file("awa.properties", KEY + "=local")),
            new Source("system", "ETC/node.properties:1", f -> f.systemFile("node.properties", KEY + "=system")),
            new Source(
                    "info",
                    "cluster_info.json key my_name",
                    f -> f.file("cluster_info.json", "{\"my_name\":\"info\"}")),
            new Source("build-7", "default", f -> f));

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    private record Source(String name, String origin, UnaryOperator<ConfigFixture> configure) {}

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    static Stream<Arguments> pairs() {
        List<Arguments> pairs = new ArrayList<>();
        for (int strong = 0; strong < SOURCES.size(); strong++) {
            for (int weak = strong; weak < SOURCES.size(); weak++) {
                pairs.add(Arguments.of(SOURCES.get(strong), SOURCES.get(weak)));
            }
        }
        return pairs.stream();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void strongerSourceWinsAndIsShownAsOrigin(Source strong, Source weak) {
        var setting = strong.configure().apply(weak.configure().apply(fixture)).setting(KEY);

        assertEquals(strong.name(), setting.value());
        assertEquals(strong.origin().replace("ETC/", fixture.etc() + File.separator), setting.origin());
    }

    @Test
    void laterNameOfTwoSystemFilesWins() {
        fixture.systemFile("10-base.properties", KEY + "=base").systemFile("20-site.properties", KEY + "=site");

        assertEquals("site", fixture.setting(KEY).value());
    }

    @Test
    void showsBuilderAsOrigin() {
        assertEquals("builder", fixture.option(KEY, "x").setting(KEY).origin());
    }

    @Test
    void emptyValueRestoresDefault() {
        fixture.systemFile("a.properties", "awa.join=10.0.0.1:7800").file("awa.properties", "awa.join=");

        assertEquals(List.of(), fixture.load().start().join());
    }

    @Test
    void ignoresEmptyVariable() {
        fixture.variable("AWA_NODE_NAME", "").file("awa.properties", KEY + "=local");

        assertEquals("local", fixture.setting(KEY).value());
    }

    @Test
    void namedFileMayBeLocalFile() {
        fixture.option("awa.config", "awa.properties").file("awa.properties", KEY + "=local");

        assertEquals("local", fixture.setting(KEY).value());
    }

    static Stream<Source> sources() {
        return SOURCES.stream();
    }

    @ParameterizedTest
    @MethodSource("sources")
    void embeddedNodeReadsOnlyBuilderAndFileThatItNames(Source source) {
        boolean given = List.of("option", "named").contains(source.name());

        var setting = source.configure().apply(fixture.embedded()).setting(KEY);

        assertEquals(given ? source.name() : "build-7", setting.value());
    }

    @Test
    void embeddedNodeIgnoresSettingsOfMachine() {
        fixture.embedded()
                .systemFile("launcher.properties", "awa.node.port=no port", "awa.unknown=1", "awa.bind=10.0.0.1")
                .file("awa.properties", "awa.cluster = \\u12zz")
                .file("node.properties", "awa.data=${file:not-there}")
                .file("cluster_info.json", "no JSON")
                .variable("AWA_FIRST", "perhaps")
                .variable("AWA_NONSENSE", "1")
                .systemProperty("awa.unknown", "1");

        assertEquals(List.of(), fixture.problems());
        assertEquals(
                List.of("awa.unknown"),
                fixture.load().warnings().stream().map(ConfigProblem::key).toList());
    }

    @Test
    void embeddedNodeReadsWhatItsBuilderRefersTo() {
        fixture.embedded()
                .variable("POD", "web-7")
                .file("mine/node.properties", "awa.node.port=7811")
                .file("mine/cluster.properties", "awa.cluster=orders")
                .option("awa.config", "mine/node.properties")
                .option(KEY, "${env:POD}");

        var identity = fixture.load().identity();

        assertEquals("web-7", identity.name());
        assertEquals("orders", identity.cluster());
        assertEquals(7811, identity.port().orElseThrow());
    }
}
