package io.arewealive.core.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Reads all certificates of a PKCS12 file. The file structure follows RFC 7292, appendix D.
 *
 * <p>The JDK's key store skips a certificate that belongs to no private key, unless the certificate has an attribute
 * that only keytool writes. Without this class, a trusted certificate that was added with OpenSSL would be lost.
 */
final class Pkcs12Certificates {

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int SEQUENCE = 0x30;

    /**
     * The ASN.1 context-specific tag 0. The explicit form wraps a value that keeps its own tag, and the implicit form
     * replaces the tag of an octet string.
     */
    private static final int EXPLICIT = 0xA0;

    private static final int IMPLICIT = 0x80;

    private static final String DATA = "2a864886f70d010701";
    private static final String ENCRYPTED_DATA = "2a864886f70d010706";
    private static final String CERTIFICATE_BAG = "2a864886f70d010c0a0103";

    /**
     * The name and OID of PBES2. The JDK has no cipher with these names, so the cipher name is taken from the algorithm
     * parameters instead.
     */
    private static final Set<String> PBES2 = Set.of("PBES2", "1.2.840.113549.1.5.13");

    private final char[] password;
    private final List<X509Certificate> found = new ArrayList<>();

    private Pkcs12Certificates(char[] password) {
        this.password = password;
    }

    /**
     * Reads the certificates.
     *
     * @throws IOException if the file uses an encoding that neither OpenSSL nor the JDK writes
     */
    static List<X509Certificate> of(byte[] file, char[] password) throws IOException, GeneralSecurityException {
        try {
            var reader = new Pkcs12Certificates(password);
            ByteBuffer pfx = value(ByteBuffer.wrap(file), SEQUENCE);
            value(pfx, INTEGER);
            reader.readContent(value(pfx, SEQUENCE), true);
            return reader.found;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IOException("its PKCS12 structure is truncated", e);
        }
    }

    /**
     * Reads a {@code ContentInfo} element. The outermost element contains a list of further elements, each of which
     * contains a list of keys and certificates.
     */
    private void readContent(ByteBuffer content, boolean isOutermost) throws IOException, GeneralSecurityException {
        String type = identifier(content);
        if (type.equals(DATA)) {
            ByteBuffer plain = value(value(content, EXPLICIT), OCTET_STRING);
            if (isOutermost) {
                ByteBuffer parts = value(plain, SEQUENCE);
                while (parts.hasRemaining()) {
                    readContent(value(parts, SEQUENCE), false);
                }
            } else {
                readBags(value(plain, SEQUENCE));
            }
        } else if (type.equals(ENCRYPTED_DATA)) {
            ByteBuffer encrypted = value(value(content, EXPLICIT), SEQUENCE);
            value(encrypted, INTEGER);
            readBags(value(ByteBuffer.wrap(decrypt(value(encrypted, SEQUENCE))), SEQUENCE));
        }
    }

    private void readBags(ByteBuffer bags) throws IOException, GeneralSecurityException {
        while (bags.hasRemaining()) {
            ByteBuffer bag = value(bags, SEQUENCE);
            if (identifier(bag).equals(CERTIFICATE_BAG)) {
                ByteBuffer certificate = value(value(bag, EXPLICIT), SEQUENCE);
                identifier(certificate);
                byte[] encoded = bytes(value(value(certificate, EXPLICIT), OCTET_STRING));
                found.add((X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
            }
        }
    }

    /**
     * Decrypts a content element. The element is first re-encoded as an {@code EncryptedPrivateKeyInfo}, because that
     * is the only structure in which the JDK parses cipher parameters.
     */
    private byte[] decrypt(ByteBuffer encrypted) throws IOException, GeneralSecurityException {
        identifier(encrypted);
        byte[] algorithm = bytes(value(encrypted, SEQUENCE));
        byte[] text = bytes(value(encrypted, IMPLICIT));
        var info = new EncryptedPrivateKeyInfo(
                encoded(SEQUENCE, encoded(SEQUENCE, algorithm), encoded(OCTET_STRING, text)));
        String name =
                PBES2.contains(info.getAlgName()) ? info.getAlgParameters().toString() : info.getAlgName();
        var key = new PBEKeySpec(password);
        try {
            Cipher cipher = Cipher.getInstance(name);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(name).generateSecret(key),
                    info.getAlgParameters());
            return cipher.doFinal(text);
        } finally {
            key.clearPassword();
        }
    }

    private static String identifier(ByteBuffer from) throws IOException {
        return HexFormat.of().formatHex(bytes(value(from, OBJECT_IDENTIFIER)));
    }

    /** Reads the next DER value, which must have this tag, and returns its content. */
    private static ByteBuffer value(ByteBuffer from, int tag) throws IOException {
        int present = from.get() & 0xFF;
        if (present != tag) {
            throw new IOException("its PKCS12 structure has " + present + " where " + tag + " is expected");
        }
        int length = from.get() & 0xFF;
        if (length >= 0x80) {
            int bytes = length - 0x80;
            if (bytes == 0 || bytes > 3) {
                throw new IOException("its PKCS12 structure has a length of " + bytes + " bytes");
            }
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = (length << 8) | (from.get() & 0xFF);
            }
        }
        ByteBuffer content = from.slice().limit(length);
        from.position(from.position() + length);
        return content;
    }

    private static byte[] encoded(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteBuffer value = ByteBuffer.allocate(5 + length)
                .put((byte) tag)
                .put((byte) 0x83)
                .put((byte) (length >> 16))
                .putShort((short) length);
        Arrays.stream(parts).forEach(value::put);
        return value.array();
    }

    private static byte[] bytes(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        return bytes;
    }
}
