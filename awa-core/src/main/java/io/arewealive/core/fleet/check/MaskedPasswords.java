package io.arewealive.core.fleet.check;

import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvValue;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Hides the passwords of stored checks from clients that read the key-value store. */
public final class MaskedPasswords {

    private static final String MASK = "***";

    private MaskedPasswords() {}

    /** Returns the value of a key, with masked passwords if the value is a scheduled check or a stored check run. */
    public static KvValue in(String key, KvValue value) {
        return rewrite(ServiceRecords.CHECKS, key, value, check -> check.withCheck(mask(check.check())))
                .or(() -> rewrite(CheckBatch.RECORDS, key, value, batch -> batch.withChecks(mask(batch.checks()))))
                .orElse(value);
    }

    private static <T> Optional<KvValue> rewrite(
            RecordType<T> type, String key, KvValue value, UnaryOperator<T> masking) {
        return type.nameIn(key)
                .flatMap(name -> type.find(name, value))
                .flatMap(record -> Optional.of(masking.apply(record)).filter(masked -> !masked.equals(record)))
                .map(type::write);
    }

    private static String mask(String checks) {
        JsonObject all;
        try {
            all = CheckDefinition.object(checks);
        } catch (IllegalArgumentException e) {
            return checks; // AWA has not written this text, and no node runs it
        }
        JsonProvider json = JsonProvider.provider();
        JsonObjectBuilder builder = json.createObjectBuilder(all);
        all.forEach((name, check) -> {
            if (check instanceof JsonObject fields && fields.containsKey(CheckDefinition.PASSWORD)) {
                builder.add(name, json.createObjectBuilder(fields).add(CheckDefinition.PASSWORD, MASK));
            }
        });
        JsonObject masked = builder.build();
        return masked.equals(all) ? checks : masked.toString();
    }
}
