package io.arewealive.core.fleet.check;

import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.security.SecretCipher;
import io.arewealive.core.settings.keys.CheckKeys;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.util.Optional;

/**
 * Encrypts and decrypts the passwords of scheduled checks. The encrypted password has its own field name, so that a
 * release without decryption rejects the check, instead of failing to log in and running the check's repair action.
 *
 * @param cipher empty if the cluster has no keys
 * @param encrypts whether this node encrypts the passwords of the checks that it schedules
 */
public record CheckPasswords(Optional<SecretCipher> cipher, boolean encrypts) {

    private static final String ENCRYPTED = "encrypted-password";

    /**
     * Returns the form in which a valid check is stored.
     *
     * @throws IllegalArgumentException if its password must be encrypted, but the cluster has no keys
     */
    public ScheduledCheck encrypt(String name, ScheduledCheck check) {
        JsonObject fields = CheckDefinition.object(check.check()).getJsonObject(name);
        JsonValue password = fields.get(CheckDefinition.PASSWORD);
        if (!encrypts || password == null) {
            return check;
        }
        SecretCipher keys = cipher.orElseThrow(() -> new IllegalArgumentException("check " + name
                + ": its password cannot be encrypted, because the cluster has no keys; create keys, or remove "
                + CheckKeys.ENCRYPT_PASSWORDS.name()));
        String encrypted = keys.encrypt(
                purpose(name),
                JsonProvider.provider()
                        .createObjectBuilder()
                        .add(CheckDefinition.PASSWORD, password)
                        .build()
                        .toString());
        JsonValue value = JsonProvider.provider().createValue(encrypted);
        return check.withCheck(replace(name, fields, CheckDefinition.PASSWORD, ENCRYPTED, value));
    }

    /** Returns a stored check as it was scheduled and signed; empty if this node cannot decrypt its password. */
    public Optional<ScheduledCheck> decrypt(String name, ScheduledCheck stored) {
        if (!stored.check().contains(ENCRYPTED)
                || !(CheckDefinition.object(stored.check()).get(name) instanceof JsonObject fields)
                || !fields.containsKey(ENCRYPTED)) {
            return Optional.of(stored);
        }
        return cipher.flatMap(keys -> keys.decrypt(purpose(name), fields.getString(ENCRYPTED, "")))
                .map(text -> CheckDefinition.object(text).get(CheckDefinition.PASSWORD))
                .map(password ->
                        stored.withCheck(replace(name, fields, ENCRYPTED, CheckDefinition.PASSWORD, password)));
    }

    private static String purpose(String name) {
        return "password of check " + name;
    }

    /** Replaces a field at its position, because the signature of a check covers the order of its fields. */
    private static String replace(String name, JsonObject fields, String from, String to, JsonValue value) {
        JsonObjectBuilder builder = JsonProvider.provider().createObjectBuilder();
        fields.forEach(
                (field, kept) -> builder.add(field.equals(from) ? to : field, field.equals(from) ? value : kept));
        return CheckDefinition.toJson(name, builder.build());
    }
}
