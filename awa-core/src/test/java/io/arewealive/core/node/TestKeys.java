package io.arewealive.core.node;

import io.arewealive.core.network.Outsider;
import io.arewealive.core.security.Init;
import io.arewealive.core.security.InitRequest;
import io.arewealive.testkit.Keytool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Cluster keys from {@code awa init}, and further keys that tests add. */
public record TestKeys(Path directory) {

    public static TestKeys make(Path directory) {
        init(directory, false);
        return new TestKeys(directory);
    }

    /** Starts the next stage of a renewal. Changes the modification time explicitly, for file systems that store whole seconds. */
    void renew(int stage) throws IOException {
        init(directory, true);
        FileTime written = Files.getLastModifiedTime(file());
        Files.setLastModifiedTime(file(), FileTime.from(written.toInstant().plusSeconds(stage)));
    }

    private static void init(Path directory, boolean renew) {
        Init.run(new InitRequest(
                directory,
                Optional.empty(),
                renew,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    /** A TLS context of the JDK that presents the cluster's key. */
    SSLContext context() throws IOException, GeneralSecurityException {
        return context(load(file()));
    }

    /** Creates a key with this start date and validity, lets the cluster trust its certificate, and returns a context that presents it. */
    SSLContext trustAnother(String alias, String begin, int days)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path made = directory.resolve(alias + ".p12");
        Keytool.makeKey(made, password(), alias, alias, "-startdate", begin, "-validity", Integer.toString(days));
        KeyStore another = load(made);
        KeyStore own = load(file());
        own.setCertificateEntry(alias, another.getCertificate(alias));
        try (var out = Files.newOutputStream(file())) {
            own.store(out, password().toCharArray());
        }
        return context(another);
    }

    private SSLContext context(KeyStore store) throws IOException, GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password().toCharArray());
        return Outsider.trustingAll(keys.getKeyManagers());
    }

    private KeyStore load(Path file) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(file.toFile(), password().toCharArray());
    }

    public Path file() {
        return directory.resolve("cluster.p12");
    }

    public String password() throws IOException {
        return Files.readString(directory.resolve("cluster.password")).strip();
    }
}
