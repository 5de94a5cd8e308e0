package io.arewealive.core.network.transport;

import java.io.DataInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A notice that a node's process has exited. A client sends the notice to the port of another node, before any TLS
 * handshake or frame, and needs no cluster keys to do so.
 *
 * <p>The notice is one line with {@code AWA-ENDED} and a secret of 64 hexadecimal digits, called the exit proof. Only
 * the exited process and its guard process knew the secret, so the secret proves that exactly this process has exited.
 * Repeating the notice has no further effect.
 */
final class ExitNotice {

    /** The first bytes of a notice, "AWA-", which are sent instead of a node handshake or a TLS handshake. */
    static final int MAGIC = 0x4157412d;

    private static final String PREFIX = "ENDED ";
    private static final int DIGITS = 64;

    private ExitNotice() {}

    /**
     * Reads the part of the line that follows {@link #MAGIC}, and returns the secret. Never reads past the end of the
     * line.
     *
     * @throws IOException if the line is invalid
     */
    static String read(DataInput in) throws IOException {
        byte[] rest = new byte[PREFIX.length() + DIGITS + 1];
        in.readFully(rest);
        String line = new String(rest, StandardCharsets.ISO_8859_1);
        if (!line.matches(PREFIX + "[0-9a-f]{" + DIGITS + "}\n")) {
            throw new IOException("invalid exit notice after AWA-");
        }
        return line.substring(PREFIX.length(), PREFIX.length() + DIGITS);
    }
}
