package io.arewealive.core.node.api;

import io.arewealive.core.fleet.check.MaskedPasswords;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.Reading;
import java.util.Optional;

/** Applies {@link MaskedPasswords} to each kind of result that the key-value API returns. */
final class MaskedReads {

    private MaskedReads() {}

    static Reading<Optional<KvEntry>> of(Reading<Optional<KvEntry>> reading) {
        if (reading instanceof Reading.Found<Optional<KvEntry>> found) {
            return new Reading.Found<>(
                    found.value().map(MaskedReads::entry), found.revision(), found.consistency(), found.age());
        }
        return reading;
    }

    static KvChanges of(KvChanges result) {
        if (result instanceof KvChanges.Changes found) {
            return new KvChanges.Changes(
                    found.revision(),
                    found.changes().stream().map(MaskedReads::change).toList());
        }
        return result;
    }

    static KvListener of(KvListener listener) {
        return new KvListener() {
            @Override
            public void changed(KvChange change) {
                listener.changed(change(change));
            }

            @Override
            public void lost(long after, long resumed) {
                listener.lost(after, resumed);
            }

            @Override
            public String toString() {
                return listener.toString();
            }
        };
    }

    private static KvEntry entry(KvEntry entry) {
        return new KvEntry(
                entry.key(), MaskedPasswords.in(entry.key(), entry.value()), entry.revision(), entry.lease());
    }

    private static KvChange change(KvChange change) {
        return new KvChange(
                change.revision(),
                change.key(),
                change.value().map(value -> MaskedPasswords.in(change.key(), value)),
                change.lease(),
                change.cause(),
                change.author(),
                change.time());
    }
}
