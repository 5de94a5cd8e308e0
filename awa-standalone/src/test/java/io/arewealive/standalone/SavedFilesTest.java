package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.check.CheckTerms;
import io.arewealive.core.fleet.check.CheckDefinition;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.clustd.ClustdFile;
import io.arewealive.standalone.command.failover.ScriptVariables;
import io.arewealive.standalone.command.failover.ScriptVariablesTest;
import io.arewealive.standalone.command.monitoring.CheckFile;
import io.arewealive.testkit.SavedAs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads each kind of input file in all forms in which an editor may have saved it. */
class SavedFilesTest {

    private static final EnumSet<SavedAs> RUNNABLE =
            EnumSet.of(SavedAs.PLAIN, SavedAs.NO_FINAL_LINE_END, SavedAs.TRAILING_BLANK_LINES);

    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void readsChecks(SavedAs form) throws IOException {
        form.write(home.resolve("checks.json"), """
                {
                  "größe": { "type": "disk",
                             "min": "10%" }
                }
                """);

        assertEquals(
                "{\"größe\":{\"type\":\"disk\",\"min\":\"10%\"}}",
                CheckDefinition.object(CheckFile.read(shell(), "checks.json")).toString());
    }

    @ParameterizedTest
    @EnumSource
    void readsPrivateKey(SavedAs form) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(keys.getPrivate().getEncoded());
        form.write(home.resolve("alice.pem"), "-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----\n");

        var seal = CheckFile.sign(shell(), "alice.pem", "orders", "{}", CheckTerms.ALL);

        Signature signature = Signature.getInstance("Ed25519");
        signature.initVerify(keys.getPublic());
        signature.update(io.arewealive.check.CheckSeal.text(
                "orders", seal.id(), seal.expires(), CheckTerms.ALL.nodes(), CheckTerms.ALL.repairs(), "{}"));
        assertTrue(signature.verify(Base64.getDecoder().decode(seal.signature())));
    }

    @ParameterizedTest
    @EnumSource
    void readsClustdSettings(SavedAs form) throws IOException {
        Path file = form.write(home.resolve("config.yml"), """
                script:
                  start: |
                    ./größe
                    ./start
                  stop: ./stop
                  env:
                    PORT: 010
                """);

        var script = new ClustdFile(file).script(Duration.ofMinutes(1));

        assertEquals(List.of("/bin/sh", "-c", "./größe\n./start\n"), script.start());
        assertEquals(Map.of("PORT", "010"), script.environment());
    }

    @ParameterizedTest
    @EnumSource
    void readsPackageFile(SavedAs form) throws IOException {
        Path file = form.write(home.resolve("web.properties"), """
                start = systemctl start web
                stop = systemctl stop web
                status = systemctl is-active web
                failback = "Yes"
                restarts = 3
                """);

        var definition = ScriptVariablesTest.definition(file);

        assertTrue(definition.failback());
        assertEquals(3, definition.restarts().most());
    }

    @ParameterizedTest
    @EnumSource
    @DisabledOnOs(OS.WINDOWS)
    void rejectsScriptThatCannotRun(SavedAs form) throws IOException {
        Path file = form.write(home.resolve("web"), "#!/bin/sh\n[ \"$1$2\" != echorestarts ] || echo 3\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        if (RUNNABLE.contains(form)) {
            assertEquals(3, ScriptVariablesTest.definition(file).restarts().most());
            return;
        }

        CommandFailed refused = assertThrows(CommandFailed.class, () -> new ScriptVariables(file));

        assertTrue(refused.getMessage().matches(".*(byte order mark|Windows line endings).*"), refused::getMessage);
    }

    private Shell shell() {
        return new CommandFixture(home).shell(OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
    }
}
