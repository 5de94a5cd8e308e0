package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.testkit.Readability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which files may authorize commands. */
@Tag("G14")
class OperatorKeysTest {

    @TempDir
    private Path directory;

    private Path key(String name) throws Exception {
        byte[] key = KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        Path file = Files.writeString(
                directory.resolve(name),
                "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder().encodeToString(key)
                        + "\n-----END PUBLIC KEY-----\n");
        return Readability.hide(file);
    }

    private ConfigFixture signedWith(String files) {
        return new ConfigFixture(directory).option("awa.exec.mode", "signed").option("awa.exec.keys", files);
    }

    @Test
    void nodeRunsNothingByDefaultAndNeedsKeysForSignatures() {
        assertEquals(ExecSettings.NOTHING, ExecSettings.of(new ConfigFixture(directory).load()));
        assertEquals(
                "awa.exec.mode",
                new ConfigFixture(directory)
                        .option("awa.exec.mode", "signed")
                        .onlyProblem()
                        .key());
    }

    @ParameterizedTest
    @CsvSource({"rw-------, 0", "rwxrwxr-x, 0", "rw-----w-, 1"})
    @DisabledOnOs(OS.WINDOWS)
    void keyThatEveryUserCanWriteIsRefused(String mode, int problems) throws Exception {
        Path file = Files.setPosixFilePermissions(key("a.pub"), PosixFilePermissions.fromString(mode));
        Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        assertEquals(problems, signedWith(link.toString()).problems().size());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void keyOfAnotherUserIsRefused() throws Exception {
        assumeTrue(Ownership.processUser().equals("root"), "only root can give a file away");
        Path file = Files.setAttribute(key("a.pub"), "unix:uid", 4711);
        assertEquals("awa.exec.keys", signedWith(file.toString()).onlyProblem().key());
    }

    @Test
    void revokedKeyEndsAtOnceAndLeavesTheOthersValid() throws Exception {
        Path revoked = key("a.pub");
        CheckSettings settings =
                CheckSettings.of(signedWith(revoked + "," + key("b.pub")).load());
        List<PublicKey> both = settings.readKeys();
        Files.writeString(revoked, "");
        assertEquals(both.subList(1, 2), settings.readKeys());
        assertEquals(List.of(), signedWith(revoked.toString()).problems(), "the node still starts");
    }
}
