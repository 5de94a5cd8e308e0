package io.arewealive.standalone.mail;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.testkit.Keytool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Adds TLS to a mail server that has none, from the start of the connection or after STARTTLS. */
final class TlsFront implements AutoCloseable {

    private static final String PASSWORD = "changeit";

    private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final SSLContext context;
    private final boolean usesStartTls;
    private final int server;

    private TlsFront(SSLContext context, boolean usesStartTls, int server) throws IOException {
        this.context = context;
        this.usesStartTls = usesStartTls;
        this.server = server;
        Threads.helper("front", this::serve).start();
    }

    /** Creates a key in this directory, and {@code server.pem} with its certificate. */
    static SSLContext key(Path directory) throws Exception {
        Path file = directory.resolve("server.p12");
        Keytool.makeKey(file, PASSWORD, "server", "localhost", "-ext", "san=dns:localhost");
        var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        Files.writeString(
                directory.resolve("server.pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("server").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    static TlsFront implicitTls(SSLContext context, int server) throws IOException {
        return new TlsFront(context, false, server);
    }

    static TlsFront startTls(SSLContext context, int server) throws IOException {
        return new TlsFront(context, true, server);
    }

    int port() {
        return listening.getLocalPort();
    }

    private void serve() {
        try (Socket plain = listening.accept();
                Socket backend = new Socket(InetAddress.getLoopbackAddress(), server)) {
            if (usesStartTls) {
                reply(plain, "220 front");
                expect("EHLO ", line(plain.getInputStream()));
                reply(plain, "250-front\r\n250 STARTTLS");
                expect("STARTTLS", line(plain.getInputStream()));
                reply(plain, "220 now");
                expect("220 ", line(backend.getInputStream())); // the client already has a greeting
            }
            try (var encrypted = (SSLSocket) context.getSocketFactory().createSocket(plain, null, true)) {
                encrypted.setUseClientMode(false);
                Threads.helper("front-answers", () -> forward(backend, encrypted))
                        .start();
                forward(encrypted, backend);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void forward(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            // the peer has disconnected
        }
    }

    private static void reply(Socket to, String text) throws IOException {
        to.getOutputStream().write((text + "\r\n").getBytes(US_ASCII));
    }

    private static void expect(String beginning, String line) throws IOException {
        if (!line.startsWith(beginning)) {
            throw new IOException("\"" + line + "\" instead of " + beginning);
        }
    }

    /** Reads single bytes, because the data after the line may be TLS. */
    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n' && next >= 0; next = in.read()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
