package io.arewealive.core.security;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.security.InitException.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The content of a PKCS12 file with the cluster's keys and trusted certificates. */
final class KeyFile {

    static final String TYPE = "PKCS12";

    private static final String PEM = "-----BEGIN";
    private static final int MAX_BYTES = 1 << 20;

    private final KeyStore store;
    private final char[] password;

    private KeyFile(KeyStore store, char[] password) {
        this.store = store;
        this.password = password.clone();
    }

    /**
     * An entry of the file.
     *
     * @param alias its name in the file
     * @param certificate its certificate
     * @param isKey whether the file also contains the private key
     */
    record Entry(String alias, X509Certificate certificate, boolean isKey) {

        Instant begins() {
            return certificate.getNotBefore().toInstant();
        }

        Instant ends() {
            return certificate.getNotAfter().toInstant();
        }

        /** Returns true if this entry's certificate may sign other certificates. */
        boolean canSign() {
            return certificate.getBasicConstraints() >= 0;
        }

        boolean isValid(Instant now) {
            return !now.isBefore(begins()) && !now.isAfter(ends());
        }
    }

    static KeyFile read(Path file, String password) {
        try {
            byte[] bytes = SmallFile.read(file, MAX_BYTES)
                    .orElseThrow(() -> new InitException(
                            Reason.BAD_INPUT,
                            file + " is larger than 1 MiB and therefore not a key file; specify the correct file"));
            if (new String(bytes, 0, Math.min(bytes.length, PEM.length()), StandardCharsets.US_ASCII).equals(PEM)) {
                throw new InitException(
                        Reason.BAD_INPUT,
                        file
                                + " is in PEM format; create a PKCS12 file from the key and its certificate: openssl pkcs12 -export -inkey"
                                + " KEY -in CERTIFICATE -out cluster.p12");
            }
            return parse(bytes, password);
        } catch (AccessDeniedException e) {
            throw new InitException(
                    Reason.BAD_INPUT,
                    "user " + Ownership.processUser() + " is not allowed to read " + e.getFile()
                            + "; change its owner to the user of the server with chown",
                    e);
        } catch (IOException | GeneralSecurityException e) {
            throw new InitException(Reason.BAD_INPUT, file + " cannot be opened " + explain(e, password), e);
        }
    }

    static KeyFile parse(byte[] bytes, String password) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(TYPE);
        store.load(new ByteArrayInputStream(bytes), password.toCharArray());
        addOmitted(store, bytes, password.toCharArray());
        return new KeyFile(store, password.toCharArray());
    }

    /**
     * Adds the trusted certificates that the JDK skipped when it loaded the file. The JDK skips certificates that lack
     * an attribute that only keytool writes.
     */
    private static void addOmitted(KeyStore store, byte[] bytes, char[] password) throws GeneralSecurityException {
        List<X509Certificate> all;
        try {
            all = Pkcs12Certificates.of(bytes, password);
        } catch (IOException e) {
            // The file has an encoding that Pkcs12Certificates cannot read, and that neither keytool nor OpenSSL
            // writes. Use only the certificates that the JDK has found.
            return;
        }
        for (X509Certificate each : all) {
            if (store.getCertificateAlias(each) == null) {
                store.setCertificateEntry("certificate-" + (store.size() + 1), each);
            }
        }
    }

    private static String explain(Exception failure, String password) {
        String copy = "copy cluster.p12 and cluster.password from the same server";
        if (!(failure.getCause() instanceof UnrecoverableKeyException)) {
            return "(" + failure + "); " + copy;
        }
        return (password.isEmpty() ? "(no password is set)" : "(the password is incorrect)")
                + "; check awa.security.keystore-password, or " + copy;
    }

    String password() {
        return new String(password);
    }

    /** Returns all entries, the oldest first. */
    List<Entry> entries() {
        try {
            List<Entry> entries = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    entries.add(new Entry(alias, certificate, store.isKeyEntry(alias)));
                }
            }
            entries.sort(Comparator.comparing(Entry::begins));
            return entries;
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    Entry entry(String alias) {
        return entries().stream()
                .filter(entry -> entry.alias().equals(alias))
                .findFirst()
                .orElseThrow(() -> new InitException(Reason.REFUSED, "keytool has not created the key " + alias));
    }

    PrivateKey privateKey(Entry entry) {
        try {
            return (PrivateKey) store.getKey(entry.alias(), password);
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    List<Entry> keys() {
        return entries().stream().filter(Entry::isKey).toList();
    }

    List<Entry> certificates() {
        return entries().stream().filter(entry -> !entry.isKey()).toList();
    }

    /** Returns the authority that issued a certificate; empty if the certificate is self-signed. */
    static Optional<X500Principal> authorityOf(X509Certificate certificate) {
        return Optional.of(certificate.getIssuerX500Principal())
                .filter(issuer -> !issuer.equals(certificate.getSubjectX500Principal()));
    }

    /** Returns true if this entry is the issuer of another certificate in the file. */
    boolean isAuthority(Entry entry) {
        return entries().stream()
                .flatMap(each -> authorityOf(each.certificate()).stream())
                .anyMatch(entry.certificate().getSubjectX500Principal()::equals);
    }

    boolean sharesACertificateWith(KeyFile other) {
        List<X509Certificate> theirs =
                other.entries().stream().map(Entry::certificate).toList();
        return entries().stream().map(Entry::certificate).anyMatch(theirs::contains);
    }

    /** Adds the first key of another file under the next free alias. */
    Entry addKeyOf(KeyFile other) {
        Entry theirs = other.keys().get(0);
        String alias = nextAlias();
        try {
            Key key = other.store.getKey(theirs.alias(), other.password);
            store.setKeyEntry(alias, key, password, other.store.getCertificateChain(theirs.alias()));
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
        return new Entry(alias, theirs.certificate(), true);
    }

    /** Deletes a private key but continues to trust its certificate. */
    void deletePrivateKey(Entry key) {
        try {
            store.deleteEntry(key.alias());
            store.setCertificateEntry(key.alias(), key.certificate());
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    void delete(Entry entry) {
        try {
            store.deleteEntry(entry.alias());
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    byte[] bytes() {
        try {
            var bytes = new ByteArrayOutputStream();
            store.store(bytes, password);
            return bytes.toByteArray();
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    private String nextAlias() {
        List<String> taken = entries().stream().map(Entry::alias).toList();
        int number = 1;
        while (taken.contains("key-" + number)) {
            number++;
        }
        return "key-" + number;
    }

    private static InitException unusable(Exception e) {
        return new InitException(Reason.REFUSED, "this Java installation does not support the keys: " + e, e);
    }
}
