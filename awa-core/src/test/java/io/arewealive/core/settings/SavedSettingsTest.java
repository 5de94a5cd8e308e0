package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.SavedAs;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads each settings file in all forms in which an editor may have saved it. */
class SavedSettingsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void readsSettingsAndReferencedFiles(SavedAs form) throws IOException, GeneralSecurityException {
        var fixture = new ConfigFixture(directory);
        String key = Base64.getEncoder()
                .encodeToString(KeyPairGenerator.getInstance("Ed25519")
                        .generateKeyPair()
                        .getPublic()
                        .getEncoded());
        save(fixture, form, "alice.pub", "-----BEGIN PUBLIC KEY-----\n" + key + "\n-----END PUBLIC KEY-----\n");
        save(fixture, form, "cluster_info.json", "{\n  \"my_name\": \"db-1\",\n  \"my_port\": 7801\n}\n");
        save(
                fixture,
                form,
                "cluster.properties",
                "# Größe\nawa.cluster = orders\nawa.exec.keys = "
                        + fixture.home().resolve("alice.pub").toString().replace('\\', '/') + "\n");
        save(
                fixture,
                form,
                "awa.properties",
                "awa.security.keystore = größe.p12\nawa.security.keystore-password = ${file:secret}\n");
        if (form != SavedAs.TRAILING_BLANK_LINES) { // only the last line end is removed from a password
            save(fixture, form, "secret", "hüsh-hush\n");
            assertEquals("hüsh-hush", fixture.security().password().orElseThrow());
        } else {
            save(fixture, SavedAs.PLAIN, "secret", "x\n");
        }

        AwaConfig config = fixture.load();

        assertEquals("orders", config.identity().cluster());
        assertEquals("db-1", config.identity().name());
        assertEquals(7_801, config.identity().port().orElseThrow());
        assertEquals(
                fixture.home().resolve("größe.p12"),
                config.security().keystore().orElseThrow());
        assertEquals(
                fixture.home().resolve("alice.pub"),
                Path.of(fixture.setting("awa.exec.keys").value()));
    }

    private static void save(ConfigFixture fixture, SavedAs form, String name, String text) throws IOException {
        fixture.file(name); // creates the file with the permissions that a secret needs
        form.write(fixture.home().resolve(name), text);
    }
}
