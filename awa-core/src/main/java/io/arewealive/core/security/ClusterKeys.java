package io.arewealive.core.security;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.security.InitException.Reason;
import io.arewealive.core.security.KeyFile.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

/**
 * Provides mutually authenticated TLS 1.3 connections with the cluster's keys.
 *
 * <p>Every valid certificate in the key file is trusted, and the oldest valid key is presented. When the file is
 * replaced, new connections use the new file, and {@link #stillTrusts} determines whether existing connections may
 * continue. Thread-safe.
 */
public final class ClusterKeys {

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    /**
     * The cipher suites in order of preference. ChaCha20 comes first because the launcher's JIT compiler does not use
     * the processor's AES instructions, and without them AES-GCM takes four times as long.
     */
    private static final List<String> CIPHER_SUITES =
            List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256");

    private final Path file;
    private final Supplier<Optional<String>> latestPassword;
    private final InstantSource clock;
    private final ServerCertificate serverCertificate = new ServerCertificate(KeyMaker.ofThisJava());
    private String password;
    private String fileVersion;
    private KeyFile keys;
    private Optional<Identity> identity = Optional.empty();
    private Optional<String> problem = Optional.empty();
    private volatile PinnedCertificates trust;
    private volatile Instant expiry;

    /** The presented key, and the context that presents it. */
    private record Identity(Entry key, SSLContext context) {}

    private ClusterKeys(Path file, String password, Supplier<Optional<String>> latestPassword, InstantSource clock)
            throws IOException {
        this.file = file;
        this.latestPassword = latestPassword;
        this.password = password;
        this.clock = clock;
        this.fileVersion = versionOf(file);
        this.keys = KeyFile.read(file, password);
        this.trust = trustOf(keys);
        this.expiry = lastExpiry(keys);
    }

    /**
     * Reads the key file.
     *
     * @throws InitException if it cannot be read, the password is wrong, or no key in it is valid now
     */
    public static ClusterKeys open(Path file, String password, InstantSource clock) {
        return open(file, password, Optional::empty, clock);
    }

    /**
     * Reads the key file, for a process that reloads the file when it is replaced.
     *
     * @param latestPassword provides the new password if the replaced file cannot be opened with the current password
     */
    public static ClusterKeys open(
            Path file, String password, Supplier<Optional<String>> latestPassword, InstantSource clock) {
        try {
            var opened = new ClusterKeys(file, password, latestPassword, clock);
            opened.context();
            return opened;
        } catch (IOException e) {
            throw new InitException(
                    Reason.BAD_INPUT,
                    file + " cannot be read (" + e + "); set the key file of the cluster in awa.security.keystore",
                    e);
        }
    }

    /**
     * Reloads the key file if it was replaced. If the new file is unusable, the current keys remain in use; see
     * {@link #problem}.
     *
     * @return a human-readable description of the keys now in use; empty if nothing has changed
     */
    public synchronized Optional<String> refresh() {
        try {
            String now = versionOf(file);
            boolean changed = !now.equals(fileVersion);
            if (changed) {
                replaceKeys(readAgain());
                fileVersion = now;
            }
            problem = Optional.empty();
            return changed ? Optional.of(described()) : Optional.empty();
        } catch (IOException | InitException e) {
            problem = Optional.of(file + " is now unusable, so the keys read before remain in use: " + e.getMessage());
            return Optional.empty();
        }
    }

    private KeyFile readAgain() {
        try {
            return KeyFile.read(file, password);
        } catch (InitException e) {
            String latest = latestPassword
                    .get()
                    .filter(other -> !other.equals(password))
                    .orElseThrow(() -> e);
            KeyFile replaced = KeyFile.read(file, latest);
            password = latest;
            return replaced;
        }
    }

    /** Replaces the keys and creates a new TLS context, so that earlier TLS sessions cannot be resumed. */
    private void replaceKeys(KeyFile replaced) {
        PinnedCertificates renewed = trustOf(replaced);
        identity = Optional.of(identityOf(replaced, presented(replaced), renewed));
        keys = replaced;
        trust = renewed;
        expiry = lastExpiry(replaced);
    }

    private String described() {
        return file + " was read again: " + presented(keys).alias() + " is presented; trusted keys: "
                + KeyRotation.describe(keys);
    }

    /**
     * Returns a warning if the presented certificate was issued by a certificate authority. Users of such certificates
     * expect a renewed certificate to be trusted, but nodes trust only the certificates in the key file.
     */
    public synchronized Optional<String> authorityWarning() {
        return identity.flatMap(present -> KeyFile.authorityOf(present.key().certificate()))
                .map(
                        authority -> "the certificate in " + file + " was issued by " + authority
                                + ", but nodes trust only the certificates in that file, not their authority; a node with a renewed certificate is separated from the others"
                                + " until all have the same file. Renew it in stages, or use the keys of awa init (see docs/security.md)");
    }

    /** Returns why the current key file could not be loaded; empty if the file is in use. */
    public synchronized Optional<String> problem() {
        return problem;
    }

    /** Returns the latest expiry time among the private keys in the file. */
    public Instant expiry() {
        return expiry;
    }

    Path file() {
        return file;
    }

    InstantSource clock() {
        return clock;
    }

    static String[] protocols() {
        return PROTOCOLS.clone();
    }

    /** Returns the cluster files in the directory that contains the key file. */
    ClusterFiles clusterFiles() {
        return new ClusterFiles(file.toAbsolutePath().resolveSibling(".").normalize());
    }

    /** Returns the certificate of the key that is in use. */
    public synchronized X509Certificate presentedCertificate() {
        return presented(keys).certificate();
    }

    /** Reads the key file into a new object, which the caller may modify. */
    synchronized KeyFile copy() {
        return KeyFile.read(file, password);
    }

    void requireReplaceable() {
        if (!Files.isWritable(clusterFiles().file("")) || Files.isSymbolicLink(file)) {
            throw new InitException(
                    Reason.NOT_WRITABLE,
                    file
                            + " cannot be replaced, because it is a link or its directory is read-only; change the keys in stages, as"
                            + " docs/security.md describes");
        }
    }

    /**
     * Replaces the key file during a key rotation, and uses the new keys at once. The new file must be at most one
     * rotation stage away from the current file.
     */
    synchronized void install(byte[] bytes) {
        try {
            KeyFile next = KeyFile.parse(bytes, password);
            if (!trustOf(next).contains(presentedCertificate())
                    || !trust.contains(presented(next).certificate())) {
                throw new InitException(
                        Reason.REFUSED,
                        file
                                + " is more than one key rotation stage ahead of or behind the other nodes; copy the file from one of those nodes");
            }
            // Skip the write if the file already has these keys. Another node may share the file and have replaced it.
            if (!next.entries().equals(copy().entries())) {
                PrivateFile.write(file, bytes, PrivateFile.OWNER);
                Ownership.transferToOwner(clusterFiles().file(""), String.valueOf(file.getFileName())::equals);
            }
            replaceKeys(next); // use the new keys now; the next refresh() reports the change
        } catch (IOException | GeneralSecurityException e) {
            throw new InitException(
                    Reason.REFUSED,
                    file + " cannot be replaced (" + e
                            + "); check the free space, and that all nodes have the same password",
                    e);
        }
    }

    /** Creates the server side of a connection whose client presents a {@link JoinToken} instead of a key. */
    SSLSocket serverForJoin(Socket accepted) throws IOException {
        return serverSocket(context(), accepted, InputStream.nullInputStream());
    }

    /** Creates an unconnected socket for outgoing connections. */
    public SSLSocket client() throws IOException {
        return configure((SSLSocket) context().getSocketFactory().createSocket());
    }

    /**
     * Creates the server side of an accepted connection. The client must present a key of the cluster.
     *
     * @param alreadyRead the data that was already read from the connection
     */
    public SSLSocket server(Socket accepted, InputStream alreadyRead) throws IOException {
        SSLSocket socket = serverSocket(context(), accepted, alreadyRead);
        socket.setNeedClientAuth(true);
        return socket;
    }

    /**
     * Creates the server side of a connection whose client presents no key and is authenticated in another way. The
     * first call blocks while keytool creates a server certificate.
     *
     * @param hosts the names and addresses that clients may match against the certificate, in addition to this
     *     machine's own names and addresses
     */
    public SSLSocket serverWithoutClientKey(Socket accepted, Collection<String> hosts) throws IOException {
        KeyFile present;
        Entry signer;
        synchronized (this) {
            present = keys;
            signer = presented(present);
        }
        SSLContext context = serverCertificate
                .context(present, signer, names(accepted, hosts))
                .orElseGet(this::context);
        return serverSocket(context, accepted, InputStream.nullInputStream());
    }

    private static List<String> names(Socket accepted, Collection<String> hosts) {
        List<String> names = new ArrayList<>(hosts);
        names.addAll(List.of(
                OwnName.ofThisMachine(), "localhost", "127.0.0.1", OwnAddress.plain(accepted.getLocalAddress())));
        names.addAll(OwnAddress.all());
        return names;
    }

    private static SSLSocket serverSocket(SSLContext context, Socket accepted, InputStream alreadyRead)
            throws IOException {
        return configure((SSLSocket) context.getSocketFactory().createSocket(accepted, alreadyRead, true));
    }

    /**
     * Creates a context for clients without a key. The context trusts the certificates that are currently in the key
     * file, and any certificate signed by them.
     */
    public synchronized SSLContext clientContext() {
        return ClientTls.trustingSigned(certificates(keys), trust);
    }

    /**
     * Restricts the socket's protocols and cipher suites. Suites that this Java installation does not support are
     * omitted; in FIPS mode, ChaCha20 may be missing.
     */
    private static SSLSocket configure(SSLSocket socket) {
        Set<String> had = Set.of(socket.getSupportedCipherSuites());
        socket.setEnabledProtocols(PROTOCOLS);
        socket.setEnabledCipherSuites(
                CIPHER_SUITES.stream().filter(had::contains).toArray(String[]::new));
        return socket;
    }

    /**
     * Verifies the peer after a handshake. This is necessary because resuming a TLS session does not verify the peer's
     * certificate again, and the certificate may have expired in the meantime.
     *
     * @throws SSLException if the peer is not trusted now
     */
    public void check(SSLSession session) throws SSLException {
        try {
            trust.check(peerOf(session));
        } catch (CertificateException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    /** Returns true if the peer's certificate is still in the key file, even if the certificate has expired. */
    public boolean stillTrusts(SSLSession session) {
        try {
            return trust.contains(peerOf(session));
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private static X509Certificate peerOf(SSLSession session) throws SSLPeerUnverifiedException {
        return (X509Certificate) session.getPeerCertificates()[0];
    }

    private synchronized SSLContext context() {
        Entry key = presented(keys);
        if (identity.filter(present -> present.key().equals(key)).isEmpty()) {
            identity = Optional.of(identityOf(keys, key, trust));
        }
        return identity.get().context();
    }

    private Entry presented(KeyFile of) {
        Instant now = clock.instant();
        return of.keys().stream()
                .filter(entry -> entry.isValid(now))
                .findFirst()
                .orElseThrow(() -> noValidKey(now, of));
    }

    /**
     * Creates the exception for a key file without a valid key. If all keys become valid only in the future, the
     * exception says that this machine's clock is wrong. New keys are backdated, so with a correct clock they would
     * already be valid.
     */
    private InitException noValidKey(Instant now, KeyFile of) {
        if (of.keys().isEmpty()) {
            return new InitException(
                    Reason.REFUSED,
                    file + " contains certificates but no private key; copy cluster.p12 from another server");
        }
        boolean early = of.keys().stream().allMatch(entry -> now.isBefore(entry.begins()));
        return early
                ? new InitException(
                        Reason.NOT_YET,
                        "the clock of this machine is wrong: it says " + now.truncatedTo(ChronoUnit.SECONDS)
                                + ", which is before the keys in " + file + " were created (" + spans(of)
                                + "); set it, or restart after it is synchronized with a time server")
                : new InitException(
                        Reason.REFUSED,
                        "no key in " + file + " is valid now, " + now.truncatedTo(ChronoUnit.SECONDS) + " (" + spans(of)
                                + "); if the clock of this machine is correct, create new keys, as docs/security.md describes");
    }

    private static Instant lastExpiry(KeyFile keys) {
        return keys.keys().stream()
                .map(Entry::ends)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private static String spans(KeyFile of) {
        return of.keys().stream()
                .map(entry -> entry.alias() + " from " + entry.begins() + " to " + entry.ends())
                .collect(Collectors.joining(", "));
    }

    private PinnedCertificates trustOf(KeyFile of) {
        return new PinnedCertificates(certificates(of), clock);
    }

    private static Set<X509Certificate> certificates(KeyFile of) {
        return of.entries().stream().map(Entry::certificate).collect(Collectors.toUnmodifiableSet());
    }

    private static Identity identityOf(KeyFile of, Entry key, PinnedCertificates trust) {
        try {
            return new Identity(key, new SingleKey(of.privateKey(key), key.certificate()).context(trust));
        } catch (GeneralSecurityException e) {
            throw new InitException(
                    Reason.REFUSED, "this Java installation does not support the keys of the cluster: " + e, e);
        }
    }

    private static String versionOf(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS) + " " + attributes.size() + " "
                + attributes.fileKey();
    }
}
