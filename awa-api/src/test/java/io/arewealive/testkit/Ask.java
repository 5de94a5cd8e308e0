package io.arewealive.testkit;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.Optional;

/** The request of an {@link Operation} on one key. */
public sealed interface Ask {

    /** A linearizable read. */
    record Get() implements Ask {}

    /** A write, with or without a condition. */
    record Write(KvWrite write) implements Ask {}

    /** Returns the value of the key after the request, if it is a write that takes effect; empty if the key is missing then. */
    default Optional<KvValue> resultingValue() {
        return this instanceof Write request ? resultingValue(request.write()) : Optional.empty();
    }

    private static Optional<KvValue> resultingValue(KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return Optional.of(set.value());
        } else if (write instanceof KvWrite.SetIf set) {
            return Optional.of(set.value());
        } else if (write instanceof KvWrite.CompareAndSet set) {
            return Optional.of(set.value());
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return Optional.of(set.value());
        }
        return Optional.empty();
    }

    /** Returns the key of a write. */
    static String keyOf(KvWrite write) {
        if (write instanceof KvWrite.Set set) {
            return set.key();
        } else if (write instanceof KvWrite.SetIf set) {
            return set.key();
        } else if (write instanceof KvWrite.CompareAndSet set) {
            return set.key();
        } else if (write instanceof KvWrite.SetAtRevision set) {
            return set.key();
        } else if (write instanceof KvWrite.Unset unset) {
            return unset.key();
        } else if (write instanceof KvWrite.UnsetAtRevision unset) {
            return unset.key();
        }
        throw new IllegalArgumentException("not a write of a key: " + write);
    }
}
