package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A token that lets a new server fetch the cluster's files from a running server. Each side uses one half of the token
 * to authenticate the other side.
 *
 * @param certificate the digest of the certificate that the running server presents
 * @param secret the secret with which the new server authenticates itself
 */
public record JoinToken(String certificate, String secret) {

    /** The length of each half, in hexadecimal digits. */
    static final int DIGITS = 32;

    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{" + DIGITS + "})\\.([0-9a-f]{" + DIGITS + "})");

    static JoinToken random(X509Certificate certificate) {
        byte[] secret = new byte[DIGITS / 2];
        new SecureRandom().nextBytes(secret);
        return new JoinToken(digest(certificate), HexFormat.of().formatHex(secret));
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws InitException if the text is not a join token
     */
    public static JoinToken parse(String text) {
        Matcher halves = FORMAT.matcher(text.strip());
        if (!halves.matches()) {
            throw new InitException(
                    Reason.USAGE,
                    "this is not a join token, which has " + (2 * DIGITS + 1)
                            + " characters with a dot in the middle; copy all of it");
        }
        return new JoinToken(halves.group(1), halves.group(2));
    }

    /** Returns the text form of the token, which an operator copies to the new server. */
    public String text() {
        return certificate + "." + secret;
    }

    static String digest(X509Certificate certificate) {
        try {
            return digest(certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("the certificate has no encoding", e);
        }
    }

    static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, DIGITS / 2);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java runtime supports SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return "JoinToken[certificate=" + certificate + "]";
    }
}
