package io.arewealive.internal;

import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;

/**
 * Reads and writes the key-value record that tracks which lost instances an operator has dismissed. The record holds a
 * cluster event number. All losses up to that event are dismissed.
 */
public final class LossDismissal {
    /** The key of the record. */
    public static final String KEY = KvKeys.OWN + "dismissed-losses";

    private LossDismissal() {}

    /** Returns the write that dismisses the losses up to this event. */
    public static KvWrite upTo(long event) {
        return new KvWrite.Set(KEY, KvValue.of(Long.toString(event)), 0);
    }

    /** Returns the event number in the record, or 0 if the record cannot be parsed. */
    public static long eventOf(KvEntry entry) {
        try {
            return Long.parseLong(entry.value().text());
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
