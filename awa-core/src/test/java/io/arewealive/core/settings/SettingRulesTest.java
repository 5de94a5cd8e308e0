package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;

import io.arewealive.config.ConfigProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingRulesTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        awa.node.port        | 70000     | "70000" must lie between 0 and 65535
        awa.node.port        | http      | "http" must be a whole number between 0 and 65535
        awa.node.name        | a b       | name "a b" must have 1 to 64 characters out of letters, digits, '.', '_' and '-', not beginning with '.' or '-'
        awa.node.name        | -exec     | name "-exec" must have 1 to 64 characters out of letters, digits, '.', '_' and '-', not beginning with '.' or '-'
        awa.node.host        | a/b       | host "a/b" must be a host name out of letters, digits, '.', '_' and '-', not beginning with '.' or '-', or an IP address
        awa.node.host        | a;b       | host "a;b" must be a host name out of letters, digits, '.', '_' and '-', not beginning with '.' or '-', or an IP address
        awa.node.host        | %s%n      | host "%s%n" must be a host name out of letters, digits, '.', '_' and '-', not beginning with '.' or '-', or an IP address
        awa.node.lifetime    | forever   | "forever" must be one of permanent, ephemeral
        awa.first            | maybe     | "maybe" must be true or false
        awa.profile          | lan       | "lan" must be one of default, fast, wan
        awa.voters.max       | 2         | "2" must be one of 1, 3, 5
        awa.liveness.beat    | 100       | "100" must be a duration such as 500ms, 10s, 2m, 1h or 90d
        awa.liveness.beat    | 1ms       | "1ms" must lie between 10ms and 1m
        awa.liveness.suspect | 99999999999999999d | "99999999999999999d" must be a duration such as 500ms, 10s, 2m, 1h or 90d
        awa.events.keep      | 90d       | "90d" must be a duration and a number, such as 90d, 100000
        awa.changes.keep     | 0         | "0" must lie between 1 and 1000000
        awa.join             | ::1       | "::1" must have its IPv6 address in brackets: [::1]:7800
        awa.join             | a:b       | "a:b" must be HOST:PORT with a port between 1 and 65535
        awa.snmp.root-oid    | 1.x       | "1.x" must be an object identifier such as 1.3.6.1.4.1.8072.9999
        awa.snmp.root-oid    | ..1.3     | "..1.3" must be an object identifier such as 1.3.6.1.4.1.8072.9999
        awa.http.port        | 7880      | needs the dependency io.arewealive:awa-http; add it, and in a shaded JAR merge the files in META-INF/services
        awa.http.path        | /awa/     | "/awa/" must be a path such as /awa
        awa.exec.mode        | on        | "on" must be one of none, named, signed, shell
        awa.workers.x.timeout | 10s      | this worker requires awa.workers.x.command
        awa.exec.commands.x.argv | nginx,-s,reload | "nginx" must be the absolute path of a program, such as /usr/bin/nginx
        """)
    void rejectsInvalidValueWithRule(String key, String value, String message) {
        var problem = fixture.option(key, value).onlyProblem();

        assertEquals(key, problem.key());
        assertEquals(message, problem.message());
    }

    @ParameterizedTest
    @ValueSource(strings = {".1.3.6.1.4.1.99999.1", "1.3.6.1.4.1.99999.1", "1.3.6.1.3.77", "1.3.6.10.1", "2.16.840.5"})
    void acceptsRootOidWithLeadingDot(String oid) {
        assertEquals(List.of(), fixture.option("awa.snmp.root-oid", oid).problems());
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa.bind", "awa.http.bind"})
    void advisesKeysInDatabaseOnlyToNodeThatUsesOne(String bind) {
        fixture.embedded().option(bind, "0.0.0.0").option("awa.http.port", "7880");
        String without = fixture.problems().toString();
        fixture.resource(DataSource.class, mock(DataSource.class)).option("awa.discovery", "database");
        String with = fixture.problems().toString();

        assertTrue(without.contains("awa.security.keystore") && !without.contains("awa.discovery.keys"), without);
        assertTrue(with.contains("awa.security.keystore") && with.contains("awa.discovery.keys=database"), with);
    }

    /** A user who can write the file could authorize own commands as an operator. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsOperatorKeyThatEveryUserCanWrite() throws Exception {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        Path file = Files.writeString(
                directory.resolve("alice.pub"), Base64.getMimeEncoder().encodeToString(key));
        fixture.option("awa.exec.keys", file.toString());
        assertEquals(List.of(), fixture.problems());

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--rw-"));

        assertEquals(
                file + " can be written by every user; run chmod o-w " + file
                        + ", or other users could authorize commands as operators",
                fixture.onlyProblem().message());
    }

    @Test
    void warnsOfMissingDirectoryForChecks() {
        Path missing = directory.resolve("missing");

        AwaConfig config =
                fixture.option("awa.checks.roots", missing.toString()).load();

        assertEquals(
                List.of("the root directory " + missing + " does not currently exist, so checks find no files there"),
                config.warnings().stream().map(ConfigProblem::message).toList());
    }

    @Test
    void requiresUserForJmxPort() {
        var problem = fixture.option("awa.jmx.port", "7091").onlyProblem();

        assertEquals("awa.jmx.port", problem.key());
        assertTrue(problem.message().contains("awa.jmx.users.NAME.password"), problem::message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "10.0.0.5", "db-1", "::"})
    void requiresKeysForJmxPortBeyondLoopback(String bind) {
        var problem = fixture.option("awa.jmx.port", "7091")
                .option("awa.jmx.bind", bind)
                .option("awa.security.insecure", "true")
                .option("awa.jmx.users.alice.password", "only alice")
                .onlyProblem();

        assertEquals("awa.jmx.bind", problem.key());
        assertTrue(problem.message().contains("awa.security.keystore"), problem::message);
    }

    @Test
    void acceptsPasswordForJmxPortOnLoopback() {
        fixture.option("awa.jmx.port", "7091").option("awa.jmx.users.alice.password", "only alice");

        assertEquals(List.of(), fixture.problems());
    }

    @Test
    void rejectsJmxRoleWithoutPassword() {
        var problem = fixture.option("awa.jmx.users.bob.role", "operator").onlyProblem();

        assertEquals("awa.jmx.users.bob.role", problem.key());
        assertTrue(problem.message().contains("awa.jmx.users.bob.password"), problem::message);
    }

    @Test
    void warnsOfJmxPortInEmbeddedNode() {
        var warnings = fixture.embedded().option("awa.jmx.port", "7091").load().warnings();

        assertEquals(1, warnings.size());
        assertEquals("awa.jmx.port", warnings.get(0).key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "10.0.0.5", "db-1", "::"})
    void requiresKeysBeyondLoopback(String bind) {
        var problem = fixture.option("awa.bind", bind).onlyProblem();

        assertTrue(problem.message().contains("awa.security.keystore"), problem::message);
        assertTrue(problem.message().contains("awa.security.insecure=true"), problem::message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.1.2.3", "localhost", "::1", "[::1]"})
    void requiresNoKeysOnLoopback(String bind) {
        assertEquals(List.of(), fixture.option("awa.bind", bind).problems());
    }

    @Test
    void allowsOtherMachinesWithKeys() {
        fixture.option("awa.bind", "10.0.0.5").option("awa.security.keystore", "cluster.p12");

        assertEquals(List.of(), fixture.problems());
        assertEquals(
                fixture.home().resolve("cluster.p12"),
                fixture.load().security().keystore().orElseThrow());
    }

    @Test
    void warnsOfUnreachableAddress() {
        assertEquals(
                1, fixture.option("awa.node.host", "10.0.0.5").load().warnings().size());
    }

    @Test
    void rejectsSuspicionBeforeThirdHeartbeat() {
        assertEquals(
                "awa.liveness.suspect (profile default): 600ms is shorter than three heartbeats of awa.liveness.beat=1s;"
                        + " set it to at least 3s",
                fixture.option("awa.liveness.beat", "1s").onlyProblem().toString());
    }

    @ParameterizedTest
    @CsvSource({
        "awa.first,true,awa.join,a:1,awa.first",
        "awa.bootstrap,seeds,awa.cluster,x,awa.bootstrap",
        "awa.store,file,awa.data,memory,awa.store",
        "awa.store,datasource,awa.cluster,x,awa.store",
        "awa.tie-breaker,datasource,awa.cluster,x,awa.tie-breaker",
        "awa.node.witness,true,awa.node.votes,never,awa.node.witness"
    })
    void rejectsContradictorySettings(String key, String value, String otherKey, String otherValue, String rejected) {
        assertEquals(
                rejected,
                fixture.option(key, value)
                        .option(otherKey, otherValue)
                        .onlyProblem()
                        .key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/awa?user=awa&password=hidden-word",
                "jdbc:mysql://awa:hidden-word@db/awa",
                "jdbc:oracle:thin:awa/hidden-word@//db:1521/awa",
                "jdbc:sqlserver://db;user=awa;pwd=hidden-word"
            })
    void rejectsPasswordInTieBreakerUrlWithoutShowingIt(String url) {
        String problem = fixture.option("awa.tie-breaker", url).onlyProblem().toString();

        assertTrue(problem.contains("awa.tie-breaker.password"), problem);
        assertFalse(problem.contains("hidden"), problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db.example.org:5432/awa?ssl=true",
                "jdbc:oracle:thin:@//db:1521/awa",
                "jdbc:hsqldb:hsql://db/awa",
                "file:/mnt/shared"
            })
    void acceptsUrlOrDirectoryAsTieBreaker(String place) {
        assertEquals(List.of(), fixture.option("awa.tie-breaker", place).load().warnings());
    }

    @Test
    void reportsAllProblemsAtOnce() {
        fixture.option("awa.node.port", "70000", "option --port")
                .systemProperty("awa.nonsense", "1")
                .variable("AWA_VOTERS_MAX", "4")
                .file("awa.properties", "awa.profile=lan", "awa.cluster=${env:MISSING}", "awa.bind=0.0.0.0")
                .file("cluster_info.json", "{ my_name }");

        assertEquals(
                List.of(
                        "awa.properties:1",
                        "awa.properties:2",
                        "awa.properties:3",
                        "cluster_info.json:1:3",
                        "environment AWA_VOTERS_MAX",
                        "option --port",
                        "system property awa.nonsense"),
                fixture.problems().stream()
                        .map(problem -> problem.origin())
                        .sorted()
                        .toList());
    }
}
