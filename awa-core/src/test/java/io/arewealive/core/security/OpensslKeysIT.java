package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.SavedAs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads key files that the real OpenSSL has written. */
@Tag("A20")
class OpensslKeysIT {

    private static final String PASSWORD = "a-password-of-some-length";

    @TempDir
    static Path home;

    @BeforeAll
    static void createOldAndNewKey() throws IOException, InterruptedException {
        openssl("req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=old -keyout old.key -out old.pem");
        openssl("req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=new -keyout new.key -out new.pem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AES-256-CBC", "AES-128-CBC", "PBE-SHA1-3DES", "NONE"})
    void trustsTheOldCertificateNextToTheNewKey(String encryption) throws IOException, InterruptedException {
        openssl("pkcs12 -export -inkey new.key -in new.pem -certfile old.pem -out keys.p12 -passout pass:" + PASSWORD
                + " -certpbe " + encryption);

        KeyFile keys = KeyFile.read(home.resolve("keys.p12"), PASSWORD);

        assertEquals(List.of("CN=new"), subjects(keys.keys()));
        assertEquals(List.of("CN=old"), subjects(keys.certificates()));
        Files.write(home.resolve("again.p12"), keys.bytes());
        assertEquals(
                keys.entries(),
                KeyFile.read(home.resolve("again.p12"), PASSWORD).entries());
    }

    @Test
    void readsAllCertificatesOfFileWithoutKeys() throws IOException, InterruptedException {
        openssl("pkcs12 -export -nokeys -in new.pem -certfile old.pem -out keys.p12 -passout pass:" + PASSWORD);
        KeyFile keys = KeyFile.read(home.resolve("keys.p12"), PASSWORD);
        assertEquals(
                List.of("CN=new", "CN=old"),
                subjects(keys.certificates()).stream().sorted().toList());
    }

    @Test
    void readsTheCertificateThatSignedTheKey() throws IOException, InterruptedException {
        issue();
        assertEquals(
                List.of("CN=old"),
                subjects(KeyFile.read(home.resolve("keys.p12"), PASSWORD).certificates()));
    }

    @Test
    void saysThatARenewalByTheSameAuthorityIsNotTrusted() throws IOException, InterruptedException {
        issue();
        ClusterKeys keys = ClusterKeys.open(home.resolve("keys.p12"), PASSWORD, InstantSource.system());
        var before = new PinnedCertificates(
                keys.copy().entries().stream().map(KeyFile.Entry::certificate).collect(Collectors.toSet()),
                InstantSource.system());
        assertTrue(keys.authorityWarning().orElseThrow().contains("issued by CN=old, but nodes trust only"));

        issue();

        assertTrue(keys.refresh().orElseThrow().contains("but not the other certificates that it issues"));
        var refusal = assertThrows(CertificateException.class, () -> before.check(keys.presentedCertificate()));
        assertTrue(refusal.getMessage().endsWith("the same certificate authority is not enough"));
        openssl("pkcs12 -export -inkey new.key -in new.pem -certfile old.pem -out keys.p12 -passout pass:" + PASSWORD);
        assertFalse(keys.refresh().orElseThrow().contains("issues"));
        assertEquals(Optional.empty(), keys.authorityWarning());
    }

    @ParameterizedTest
    @EnumSource
    void readsPemCertificateInEverySavedForm(SavedAs form) throws IOException {
        Path file = form.write(home.resolve("saved.pem"), Files.readString(home.resolve("new.pem")));
        assertDoesNotThrow(() -> ClientTls.trustingSigned(file, InstantSource.system()));
    }

    private static List<String> subjects(List<KeyFile.Entry> entries) {
        return entries.stream()
                .map(KeyFile.Entry::certificate)
                .map(X509Certificate::getSubjectX500Principal)
                .map(Object::toString)
                .toList();
    }

    private static void openssl(String arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private static void issue() throws IOException, InterruptedException {
        openssl("req -new -key new.key -subj /CN=signed -out signed.csr");
        openssl("x509 -req -in signed.csr -CA old.pem -CAkey old.key -CAcreateserial -days 30 -out signed.pem");
        openssl("pkcs12 -export -inkey new.key -in signed.pem -certfile old.pem -out keys.p12 -passout pass:"
                + PASSWORD);
    }
}
