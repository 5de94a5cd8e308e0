package io.arewealive.core.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secret settings that are stored in the replicated log, so that they do not appear as plain text in events,
 * backups and the SQL database. The encryption key is derived from the password of the cluster's key file, which a key
 * renewal does not change.
 */
public final class SecretCipher {

    private static final String PREFIX = "encrypted:";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final String password;

    /** Creates a cipher for the nodes that know this password. */
    public SecretCipher(String password) {
        this.password = password;
    }

    /** Encrypts a value. The result can be decrypted only with the same setting name. */
    public String encrypt(String setting, String value) {
        byte[] nonce = new byte[NONCE_BYTES];
        new SecureRandom().nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, setting, nonce).doFinal(value.getBytes(UTF_8));
            byte[] all = ByteBuffer.allocate(nonce.length + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
            return PREFIX + Base64.getEncoder().encodeToString(all);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java runtime supports AES-GCM", e);
        }
    }

    /** Decrypts a stored value; empty if the value was not encrypted with this password for this setting. */
    public Optional<String> decrypt(String setting, String stored) {
        try {
            byte[] all = stored.startsWith(PREFIX)
                    ? Base64.getDecoder().decode(stored.substring(PREFIX.length()))
                    : new byte[0];
            if (all.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, setting, Arrays.copyOf(all, NONCE_BYTES));
            return Optional.of(new String(cipher.doFinal(all, NONCE_BYTES, all.length - NONCE_BYTES), UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, String setting, byte[] nonce) throws GeneralSecurityException {
        Mac derivation = Mac.getInstance("HmacSHA256");
        derivation.init(new SecretKeySpec(setting.getBytes(UTF_8), derivation.getAlgorithm()));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(derivation.doFinal(password.getBytes(UTF_8)), "AES"),
                new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
