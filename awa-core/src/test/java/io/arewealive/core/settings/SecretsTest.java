package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.sources.SecretFiles;
import io.arewealive.testkit.Readability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("H19")
class SecretsTest {

    private static final String SECRET = "hunter2-hunter2-hunter2";
    /** A value that no secret setting contains. */
    private static final String UNKNOWN_SECRET = "correct horse battery";

    private static final String PASSWORD = "awa.security.keystore-password";

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "rw-------, root, false",
        "r--------, awa, false",
        "rw-r-----, root, false",
        "rw-r-----, awa, true",
        "rw----r--, root, true",
        "rw-r--r--, root, true",
        "rw--w----, root, true",
        "rwx--x--x, root, true"
    })
    void fileIsOpenIfOtherUsersCanAccessIt(String mode, String owner, boolean open) {
        assertEquals(open, SecretFiles.isOpen(PosixFilePermissions.fromString(mode), owner));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsReadableFileWithSecretAndShowsRemedy() throws IOException {
        fixture.file("awa.properties", PASSWORD + "=" + SECRET);
        Path file = fixture.home().resolve("awa.properties");
        mode(file, "rw-r--r--");

        ConfigProblem problem = fixture.onlyProblem();

        assertEquals(PASSWORD, problem.key());
        assertEquals("awa.properties:1", problem.origin());
        assertTrue(problem.message().contains("mode 0644"), problem::message);
        assertTrue(problem.message().contains("chmod 600 " + file), problem::message);
        assertTrue(problem.message().contains("awa.security.allow-readable-secrets=true"), problem::message);
        assertFalse(problem.toString().contains(SECRET));

        mode(file, "rw-------");
        assertEquals(List.of(), fixture.problems());
        mode(file, "rw-r--r--");
        fixture.option("awa.security.allow-readable-secrets", "true");
        assertEquals(List.of(), fixture.problems());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsReadableKeysAndFilesThatSecretsComeFrom() throws IOException {
        fixture.file("cluster.p12", "keys")
                .file("cluster.password", SECRET)
                .file("snmp", SECRET + "-2")
                .systemFile("cluster.properties", "awa.snmp.users.m.auth-password=${file:" + fixture.home() + "/snmp}")
                .option("awa.security.keystore", "cluster.p12");
        mode(fixture.home().resolve("cluster.p12"), "rw-r--r--");
        mode(fixture.home().resolve("cluster.password"), "rw----r--");
        mode(fixture.home().resolve("snmp"), "rw-rw----");
        mode(fixture.etc().resolve("cluster.properties"), "rw-r--r--");

        List<String> problems =
                fixture.problems().stream().map(ConfigProblem::toString).toList();

        assertEquals(3, problems.size(), problems::toString);
        assertTrue(problems.stream().anyMatch(text -> text.contains("cluster.p12 (mode 0644")), problems::toString);
        assertTrue(
                problems.stream().anyMatch(text -> text.contains("cluster.password (mode 0604")), problems::toString);
        assertTrue(problems.stream().anyMatch(text -> text.contains("snmp (mode 0660")), problems::toString);
    }

    @Test
    void acceptsReadableFileThatOnlyRefersToSecrets() throws IOException {
        fixture.variable("PASSWORD", SECRET).file("awa.properties", PASSWORD + "=${env:PASSWORD}", "awa.node.name=a");
        Readability.share(fixture.home().resolve("awa.properties"));

        assertEquals(Optional.of(SECRET), fixture.load().security().password());
    }

    @Test
    void acceptsReadableFileForPublicSetting() throws IOException {
        fixture.file("name", "db-1").option("awa.node.name", "${file:name}");
        Readability.share(fixture.home().resolve("name"));

        assertEquals("db-1", fixture.load().identity().name());
    }

    @Test
    void findsPasswordBesideKeysAndKeysInDirectory() throws IOException {
        Files.createDirectories(fixture.home().resolve("keys"));
        fixture.file("keys/cluster.p12", "keys").file("keys/cluster.password", SECRET);
        Readability.hide(fixture.home().resolve("keys/cluster.p12"));
        Readability.hide(fixture.home().resolve("keys/cluster.password"));

        for (String place : List.of("keys", "keys/cluster.p12")) {
            var security = fixture.embedded()
                    .option("awa.security.keystore", place)
                    .load()
                    .security();
            assertEquals(Optional.of(fixture.home().resolve("keys/cluster.p12")), security.keystore());
            assertEquals(Optional.of(SECRET), security.password());
            assertFalse(security.toString().contains(SECRET));
        }
    }

    @Test
    void rejectsSecretOnCommandLine() {
        fixture.systemProperty(PASSWORD, SECRET);

        ConfigProblem problem = fixture.onlyProblem();

        assertTrue(problem.message().contains("command line"), problem::message);
        assertFalse(problem.toString().contains(SECRET));
    }

    /** Settings that contain a secret but are not secret, are unknown, or have an invalid value. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            awa.securty.keystore-pasword              | hunter2-hunter2-hunter2
            awa.snmp.users.m.password                 | hunter2-hunter2-hunter2
            awa.node.port                             | ${file:secret}
            awa.node.name                             | ${file:secret}
            awa.node.host                             | x-${env:SECRET}
            awa.voters.max                            | ${env:OTHER}
            awa.profile                               | ${sys:other}
            awa.node.port                             | ${file:lonely}
            awa.liveness.beat                         | ${env:LONELY}
            awa.security.insecure                     | ${sys:lonely}
            awa.security.keystore-password            | ${hunter2-hunter2-hunter2}
            awa.snmp.v2c.community                    | hunter2${hunter2-hunter2-hunter2
            awa.snmp.users.hunter2.priv-password      | ${awa.snmp.users.hunter2.priv-password}
            awa.node.lifetime                         | ${awa.snmp.users.s.auth-password}
            """)
    void rejectsMisplacedSecretWithoutShowingIt(String key, String value) throws IOException {
        fixture.file("secret", SECRET)
                .file("lonely", UNKNOWN_SECRET)
                .variable("LONELY", UNKNOWN_SECRET)
                .systemProperty("lonely", UNKNOWN_SECRET)
                .variable("SECRET", SECRET)
                .variable("OTHER", "other-" + SECRET)
                .systemProperty("other", "other-" + SECRET)
                .option("awa.snmp.users.s.auth-password", "${file:secret}")
                .option(key, value);
        Readability.hide(fixture.home().resolve("secret"));

        List<ConfigProblem> problems = fixture.problems();

        assertFalse(problems.isEmpty() && !key.equals("awa.snmp.v2c.community"), "accepted");
        assertFalse(problems.toString().contains(SECRET), problems::toString);
        assertFalse(problems.toString().contains(UNKNOWN_SECRET), problems::toString);
    }

    @Test
    void doesNotRepeatLineThatCannotBeParsed() {
        fixture.file("awa.properties", "awa.node.name=a", PASSWORD + "=\\u" + SECRET);

        ConfigProblem problem = fixture.onlyProblem();

        assertTrue(problem.message().contains("in line 2"), problem::message);
        assertFalse(problem.toString().contains("hunt"), problem::toString);
    }

    @Test
    void findsFilesOfInitInWorkingDirectoryAndBesideNamedFile() throws IOException {
        fixture.file("node.properties", "awa.node.name=here")
                .file("cluster.properties", "awa.cluster=orders", PASSWORD + "=${file:cluster.password}")
                .file("cluster.password", SECRET);
        Readability.hide(fixture.home().resolve("cluster.password"));
        assertEquals("here", fixture.load().identity().name());
        assertEquals("orders", fixture.load().identity().cluster());

        Path other = Files.createDirectories(fixture.home().resolve("other"));
        fixture.file("other/node.properties", "awa.node.name=there", "awa.security.keystore=keys.p12")
                .file("other/cluster.properties", "awa.cluster=stock", PASSWORD + "=${file:cluster.password}")
                .file("other/cluster.password", "another-" + SECRET)
                .option("awa.config", "other/node.properties");
        Readability.hide(other.resolve("cluster.password"));
        AwaConfig named = fixture.load();
        assertEquals("there", named.identity().name());
        assertEquals("stock", named.identity().cluster());
        assertEquals(Optional.of("another-" + SECRET), named.security().password());
        assertEquals(Optional.of(other.resolve("keys.p12")), named.security().keystore());
    }

    @Test
    void findsSettingDespiteOtherErrors() {
        fixture.file("awa.properties", "awa.data=/srv/awa", "awa.node.port=x", PASSWORD + "=${file:not-there}");

        assertEquals(Optional.of("/srv/awa"), fixture.find("awa.data"));
        assertEquals(Optional.empty(), fixture.find("awa.join"));
    }

    private static void mode(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
