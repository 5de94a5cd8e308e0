package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.internal.show.Masking;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.apache.commons.configuration2.CombinedConfiguration;
import org.apache.commons.configuration2.CompositeConfiguration;
import org.apache.commons.configuration2.Configuration;
import org.apache.commons.configuration2.ConfigurationUtils;
import org.apache.commons.configuration2.DatabaseConfiguration;
import org.apache.commons.configuration2.EnvironmentConfiguration;
import org.apache.commons.configuration2.ImmutableConfiguration;
import org.apache.commons.configuration2.MapConfiguration;
import org.apache.commons.configuration2.XMLConfiguration;
import org.apache.commons.configuration2.YAMLConfiguration;
import org.apache.commons.configuration2.convert.DefaultListDelimiterHandler;
import org.apache.commons.configuration2.ex.ConfigurationException;
import org.apache.commons.configuration2.io.FileHandler;
import org.apache.commons.configuration2.tree.DefaultExpressionEngine;
import org.apache.commons.configuration2.tree.DefaultExpressionEngineSymbols;
import org.apache.commons.configuration2.tree.OverrideCombiner;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application passes its own Commons Configuration to the builder. */
class CommonsConfigurationTest {

    private static final String NAME = "awa.node.name";
    private static final String PASSWORD = "awa.snmp.users.monitor.auth-password";
    private static final String SECRET = "only-for-this-test";

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory).embedded();
    }

    @Test
    void readsElementsAttributesAndListsOfXml() throws ConfigurationException {
        use(xml("""
                <service>
                  <title>Orders</title>
                  <awa xml:space="default">
                    <cluster>orders</cluster>
                    <node name="web-1"/>
                    <join>127.0.0.1:7801</join>
                    <join>127.0.0.1:7802</join>
                  </awa>
                </service>
                """));

        assertSetting("awa.cluster", "orders", "XMLConfiguration");
        assertSetting(NAME, "web-1", "XMLConfiguration key awa.node[@name]");
        assertSetting("awa.join", "127.0.0.1:7801,127.0.0.1:7802", "XMLConfiguration");
    }

    @Test
    void readsNumbersBooleansListsAndDottedKeysOfYaml() throws ConfigurationException {
        use(yaml("""
                awa.cluster: orders
                awa:
                  node.name: web-1
                  node:
                    port: 7801
                  jmx:
                    enabled: false
                  join: ["127.0.0.1:7801", "127.0.0.1:7802"]
                """));

        assertSetting("awa.cluster", "orders", "YAMLConfiguration key awa..cluster");
        assertSetting(NAME, "web-1", "YAMLConfiguration key awa.node..name");
        assertSetting("awa.node.port", "7801", "YAMLConfiguration");
        assertSetting("awa.jmx.enabled", "false", "YAMLConfiguration");
        assertSetting("awa.join", "127.0.0.1:7801,127.0.0.1:7802", "YAMLConfiguration");
    }

    @Test
    void readsKeysThatAreSeparatedBySlashes() throws ConfigurationException {
        XMLConfiguration xml = xml("<service><awa><node><name>web-1</name></node></awa></service>");
        var symbols = new DefaultExpressionEngineSymbols.Builder(DefaultExpressionEngineSymbols.DEFAULT_SYMBOLS);
        symbols.setPropertyDelimiter("/").setEscapedDelimiter("//");
        xml.setExpressionEngine(new DefaultExpressionEngine(symbols.create()));
        use(xml);

        assertSetting(NAME, "web-1", "XMLConfiguration key awa/node/name");
    }

    @Test
    void keepsCommasAndBackslashesInListElements() {
        List<String> arguments = List.of("/bin/cut", "-f1,2", "a\\,b");
        use(map(Map.of("awa.exec.commands.cut.argv", arguments)));

        String text = fixture.find("awa.exec.commands.cut.argv").orElseThrow();

        assertEquals(arguments, ListText.split(text));
    }

    @Test
    void variableThatNamesAListGivesAllItsElements() {
        List<String> peers = List.of("127.0.0.1:7801", "127.0.0.1:${port}");
        for (String variable : List.of("${peers}", "${alias}")) {
            use(map(Map.of("port", "7802", "peers", peers, "alias", "${peers}", "awa.join", variable)));

            assertEquals(
                    List.of("127.0.0.1:7801", "127.0.0.1:7802"),
                    ListText.split(fixture.find("awa.join").orElseThrow()));
        }
    }

    @Test
    void joinsListThatDelimiterHasSplit() {
        MapConfiguration configuration = map(Map.of("awa.join", "127.0.0.1:7801; 127.0.0.1:7802"));
        configuration.setListDelimiterHandler(new DefaultListDelimiterHandler(';'));
        use(configuration);

        assertSetting("awa.join", "127.0.0.1:7801,127.0.0.1:7802", "MapConfiguration");
    }

    @Test
    void rejectsPasswordThatDelimiterHasSplit() {
        MapConfiguration configuration = map(Map.of(PASSWORD, SECRET + ", and more"));
        configuration.setListDelimiterHandler(new DefaultListDelimiterHandler(','));
        use(configuration);

        assertEquals(
                new ConfigProblem(
                        PASSWORD,
                        "MapConfiguration",
                        "has 2 values, but is not a list; keep one value, or escape the list delimiter"),
                fixture.onlyProblem());
    }

    @Test
    void readsEnvironmentVariablesAsServerDoes() {
        use(environment(Map.of(
                "AWA_NODE_NAME", "web-1",
                "AWA_CLUSTER", "",
                "AWA_HOME", "elsewhere",
                "AWA_NODE_PORT", "tcp://127.0.0.1:7800",
                "AWA_NODE_NAEM", "web-2")));

        assertSetting(NAME, "web-1", "EnvironmentConfiguration key AWA_NODE_NAME");
        assertSetting("awa.cluster", "awa", "default");
        assertWarning("AWA_NODE_NAEM (EnvironmentConfiguration key AWA_NODE_NAEM): is not known");
        assertWarning("AWA_NODE_PORT (EnvironmentConfiguration key AWA_NODE_PORT): is set by Kubernetes");
    }

    @Test
    void readsDatabaseAndRemovesItsListener() throws SQLException {
        DatabaseConfiguration database = database("settings");
        database.addProperty(NAME, "web-1");
        int listeners = database.getEventListenerRegistrations().size();
        use(database);

        assertSetting(NAME, "web-1", "DatabaseConfiguration");
        assertEquals(listeners, database.getEventListenerRegistrations().size());
    }

    @Test
    void rejectsDatabaseThatFailsWithoutException() throws SQLException {
        DatabaseConfiguration database = database("no_such_table");
        var combined = new CombinedConfiguration();
        combined.addConfiguration(database);

        assertUnreadable(database, "DatabaseConfiguration", "NO_SUCH_TABLE");
        assertUnreadable(composite(map(Map.of(NAME, "web-1")), database), "DatabaseConfiguration", "NO_SUCH_TABLE");
        assertUnreadable(database.subset("orders"), "SubsetConfiguration", "NO_SUCH_TABLE");
        assertUnreadable(combined, "CombinedConfiguration", "NO_SUCH_TABLE");
    }

    @Test
    void rejectsSourceThatThrows() {
        var properties = new Properties();
        properties.putAll(Map.of(7, "a key that is not a string"));

        assertUnreadable(new MapConfiguration(properties), "MapConfiguration", "ClassCastException");
    }

    @Test
    void firstPartOfCompositeWinsInEitherSpelling() throws ConfigurationException {
        Configuration variables = environment(Map.of("AWA_NODE_NAME", "variable"));
        Configuration file = yaml("awa.node.name: file");

        use(composite(variables, file));
        assertSetting(NAME, "variable", "EnvironmentConfiguration key AWA_NODE_NAME");

        use(composite(file, variables));
        assertSetting(NAME, "file", "YAMLConfiguration key awa..node..name");
    }

    @Test
    void combinedConfigurationFollowsItsCombinerAndPrefersVariables() throws ConfigurationException {
        var combined = new CombinedConfiguration(new OverrideCombiner());
        combined.addConfiguration(yaml("awa: {cluster: first, node: {name: file}}"));
        combined.addConfiguration(yaml("awa: {cluster: second}"));
        combined.addConfiguration(environment(Map.of("AWA_NODE_NAME", "variable")));
        use(combined);

        assertSetting("awa.cluster", "first", "CombinedConfiguration");
        assertSetting(NAME, "variable", "CombinedConfiguration key AWA_NODE_NAME");
    }

    @Test
    void builderOverridesConfigurationWhichOverridesFile() throws IOException {
        Files.writeString(fixture.home().resolve("a.properties"), "awa.cluster=file\nawa.node.port=7801\n");
        use(map(Map.of("base", "a", "awa.config", "${base}.properties", "awa.cluster", "orders", NAME, "${none}")));
        fixture.option(NAME, "web-1");

        assertSetting(NAME, "web-1", "builder");
        assertSetting("awa.cluster", "orders", "MapConfiguration");
        assertSetting("awa.node.port", "7801", "a.properties:2");
    }

    @Test
    void readsImmutableSubsetWithVariablesOfItsParent() {
        MapConfiguration parent = map(Map.of("host", "web-1", "orders.awa.node.name", "${host}", NAME, "other"));
        use(ConfigurationUtils.unmodifiableConfiguration(parent.subset("orders")));

        assertSetting(NAME, "web-1", "Configuration");
    }

    @Test
    void resolvesVariablesOfAwaAndOfApplication() throws IOException {
        Files.writeString(fixture.home().resolve("zone"), "east\n");
        String name = "${awa.cluster}-${file:zone}-${app.role}-${number:one}-${none:-x}";
        MapConfiguration configuration = map(Map.of(NAME, name, "awa.cluster", "other", "app.role", "web"));
        configuration.getInterpolator().registerLookup("number", word -> word.length());
        use(configuration);
        fixture.option("awa.cluster", "orders");

        assertSetting(NAME, "orders-east-web-3-x", "MapConfiguration");
    }

    @Test
    void rejectsVariableThatIsUnknownOrCyclic() {
        use(map(Map.of(NAME, "${none}")));
        assertProblem("awa.node.name (MapConfiguration): ${none} is not a setting");

        use(map(Map.of(NAME, "${a}", "a", "${b}", "b", "${a}")));
        assertProblem("awa.node.name (MapConfiguration): has a variable that MapConfiguration cannot resolve");
    }

    @Test
    void masksSecretsAndFreeTextWithVariables() {
        String user = "awa.tie-breaker.user";
        use(map(Map.of(PASSWORD, SECRET, user, "${db.login}", "db.login", "a-secret-of-the-application")));

        assertSetting(PASSWORD, Masking.MASK, "MapConfiguration");
        assertSetting(user, Masking.MASK, "MapConfiguration");
        assertEquals(Optional.of(SECRET), fixture.load().setting(PASSWORD));
    }

    @Test
    void errorDoesNotShowValueOfVariable() {
        use(map(Map.of("awa.node.port", "${db.password}", "db.password", SECRET)));

        assertProblem("awa.node.port (MapConfiguration): the value (not shown");
        assertFalse(fixture.problems().toString().contains(SECRET));
    }

    @Test
    void rejectsMisspelledSettingAndIgnoresOtherKeys() throws ConfigurationException {
        use(yaml("{awa: {node: {prot: 7800}, home: elsewhere}, award: '${none}', cluster: [a, b]}"));

        assertEquals(
                "awa.node.prot (YAMLConfiguration): is not known; the nearest setting is awa.node.port",
                fixture.onlyProblem().toString());
    }

    @Test
    void warnsIfPrefixIsMissing() throws ConfigurationException {
        use(xml("<awa><cluster>orders</cluster></awa>"));

        assertWarning("cluster (XMLConfiguration): has no effect; did you mean awa.cluster?");
    }

    @Test
    void builderAcceptsEveryConfigurationType() {
        MapConfiguration configuration = map(Map.of("awa.node.prot", "7800"));
        List<AwaBuilder> builders = List.of(
                Awa.builder().resource(ImmutableConfiguration.class, configuration),
                Awa.builder().resource(Configuration.class, configuration),
                Awa.builder().resource(MapConfiguration.class, configuration));

        for (AwaBuilder builder : builders) {
            var refused = assertThrows(ConfigException.class, builder::start);
            assertTrue(refused.getMessage().contains("awa.node.prot (MapConfiguration)"), refused::getMessage);
        }
    }

    private void use(ImmutableConfiguration configuration) {
        fixture.resource(ImmutableConfiguration.class, configuration);
    }

    private void assertSetting(String key, String value, String origin) {
        Setting setting = fixture.setting(key);
        assertEquals(value, setting.value());
        assertEquals(origin, setting.origin());
    }

    private void assertProblem(String beginning) {
        String problem = fixture.onlyProblem().toString();
        assertTrue(problem.startsWith(beginning), problem);
    }

    private void assertWarning(String text) {
        String warnings = fixture.load().warnings().toString();
        assertTrue(warnings.contains(text), warnings);
    }

    private void assertUnreadable(ImmutableConfiguration configuration, String origin, String reason) {
        use(configuration);
        ConfigProblem problem = fixture.onlyProblem();
        assertEquals(origin, problem.origin());
        assertTrue(problem.message().startsWith("cannot be read"), problem::message);
        assertTrue(problem.message().contains(reason), problem::message);
    }

    private static MapConfiguration map(Map<String, ?> values) {
        return new MapConfiguration(new HashMap<String, Object>(values));
    }

    /** Replaces the content of the configuration, which is a copy of this process's environment. */
    private static EnvironmentConfiguration environment(Map<String, String> variables) {
        var environment = new EnvironmentConfiguration();
        environment.getMap().clear();
        environment.getMap().putAll(variables);
        return environment;
    }

    private static CompositeConfiguration composite(Configuration first, Configuration second) {
        return new CompositeConfiguration(List.of(first, second));
    }

    @Test
    void ignoresGroupWhoseSettingsAreCommentedOut() throws ConfigurationException {
        fixture.resource(
                ImmutableConfiguration.class, xml("<app><awa><snmp><!-- <port>1</port> --></snmp></awa></app>"));

        assertEquals(List.of(), fixture.problems());
    }

    private static XMLConfiguration xml(String text) throws ConfigurationException {
        var xml = new XMLConfiguration();
        new FileHandler(xml).load(new StringReader(text));
        return xml;
    }

    private static YAMLConfiguration yaml(String text) throws ConfigurationException {
        var yaml = new YAMLConfiguration();
        yaml.read(new StringReader(text));
        return yaml;
    }

    /** Returns a configuration that reads the given table of a new database. The database has only the table {@code settings}. */
    private static DatabaseConfiguration database(String table) throws SQLException {
        var source = new JDBCDataSource();
        source.setUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());
        source.setUser("SA");
        source.setPassword("");
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE settings (setting_key VARCHAR(100), setting_value VARCHAR(100))");
        }
        var database = new DatabaseConfiguration();
        database.setDataSource(source);
        database.setTable(table);
        database.setKeyColumn("setting_key");
        database.setValueColumn("setting_value");
        return database;
    }
}
