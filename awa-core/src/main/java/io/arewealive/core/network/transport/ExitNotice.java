package io.arewealive.core.network.transport;

import java.io.DataInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A notice that a process has ended, sent to the port of a node by a client without keys, before TLS and before any frame.
 *
 * <p>It consists of one line with {@code AWA-ENDED} and a secret of 64 hexadecimal digits, the exit proof. Only the process and its monitor
 * knew the secret, so it proves the end of exactly that process. Repeating the notice has no further effect.
 */
final class ExitNotice {

    /** The first bytes, "AWA-", in place of a node's handshake or of TLS. */
    static final int MAGIC = 0x4157412d;

    private static final String PREFIX = "ENDED ";
    private static final int DIGITS = 64;

    private ExitNotice() {}

    /**
     * Reads the rest of the line after the magic, and never more than that, and returns the secret.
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
