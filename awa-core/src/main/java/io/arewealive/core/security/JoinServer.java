package io.arewealive.core.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import javax.net.ssl.SSLSocket;

/**
 * Sends the cluster's files to a new server that presents a valid {@link JoinToken}.
 *
 * <p>The protocol has these steps:
 * <ol>
 *   <li>The client sends {@link #MAGIC} to the cluster port.
 *   <li>The server replies with one byte, which is {@link #YES} if the server has any valid token.
 *   <li>Both sides perform a TLS handshake, in which only the server presents a certificate.
 *   <li>The client sends the secret of its token.
 *   <li>The server replies with one byte again. After {@link #YES}, it sends the number of files (1 byte), and then
 *       each file's name (modified UTF-8), length (4 bytes) and content.
 * </ol>
 */
public final class JoinServer {

    /** The first bytes of a request: "AWAj". */
    public static final int MAGIC = 0x4157416a;

    static final int YES = 'y';
    static final int NO = 'n';

    private JoinServer() {}

    /**
     * Answers a request whose magic number has already been read, and closes the connection.
     *
     * @return true if the files were sent to the client
     */
    public static boolean answer(Socket accepted, ClusterKeys keys) throws IOException {
        var tokens = new JoinTokens(keys);
        try (accepted) {
            boolean isOpen = tokens.isAnyValid();
            accepted.getOutputStream().write(isOpen ? YES : NO);
            if (!isOpen) {
                return false;
            }
            try (SSLSocket tls = keys.serverForJoin(accepted)) {
                boolean isAccepted =
                        tokens.accepts(new String(tls.getInputStream().readNBytes(JoinToken.DIGITS), US_ASCII));
                var out = new DataOutputStream(new BufferedOutputStream(tls.getOutputStream()));
                out.write(isAccepted ? YES : NO);
                if (isAccepted) {
                    write(keys.clusterFiles().contents(), out);
                }
                out.flush();
                return isAccepted;
            }
        }
    }

    private static void write(Map<String, byte[]> files, DataOutputStream out) throws IOException {
        out.writeByte(files.size());
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            out.writeUTF(file.getKey());
            out.writeInt(file.getValue().length);
            out.write(file.getValue());
        }
    }
}
