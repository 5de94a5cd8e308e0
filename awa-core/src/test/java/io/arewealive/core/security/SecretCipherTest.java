package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretCipherTest {

    private static final String SETTING = "awa.snmp.v2c.community";

    @ParameterizedTest
    @ValueSource(strings = {"x", "public", "pass word ${with} ümläuts"})
    void decryptsOnlyWithSamePasswordAndSetting(String value) {
        String stored = new SecretCipher("password").encrypt(SETTING, value);

        assertEquals(Optional.of(value), new SecretCipher("password").decrypt(SETTING, stored));
        assertEquals(Optional.empty(), new SecretCipher("another").decrypt(SETTING, stored));
        assertEquals(Optional.empty(), new SecretCipher("password").decrypt("awa.snmp.trap.a.community", stored));
        for (int length = 0; length < stored.length() - 3; length++) {
            assertEquals(Optional.empty(), new SecretCipher("password").decrypt(SETTING, stored.substring(0, length)));
        }
    }
}
