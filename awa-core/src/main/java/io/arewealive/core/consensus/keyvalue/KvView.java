package io.arewealive.core.consensus.keyvalue;

import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListing;
import java.util.List;
import java.util.Optional;

/**
 * A view of the key-value store that any thread can read while the loop changes the store. Each result reflects one
 * point in time between two changes of a key.
 */
public interface KvView {

    /** Returns the entry of a key. */
    Optional<KvEntry> find(String key);

    /**
     * Returns the direct children of a directory, sorted by name.
     *
     * @param after the last child of the previous page; empty for the first page
     */
    KvListing list(String directory, String after, int limit);

    /** Returns the entries of all keys with this prefix. */
    List<KvEntry> withPrefix(String prefix);

    /** Returns the active leases, up to the limit. */
    List<KvLease> leases(int limit);

    /** Returns the size of the store. */
    Totals totals();

    /**
     * The size of the store.
     *
     * @param revision the number of changes applied so far
     * @param keys the number of keys
     * @param bytes the total size of the keys outside {@code awa/}
     * @param ownBytes the total size of the keys below {@code awa/}
     * @param leases the number of active leases
     * @param lastLease the number of the latest lease
     */
    record Totals(long revision, int keys, long bytes, long ownBytes, int leases, long lastLease) {
        /** An empty store. */
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0);

        /**
         * Returns the totals after one change of this key.
         *
         * @param more change in the number of keys
         * @param growth change of the size in bytes
         */
        Totals withChange(String key, int more, long growth) {
            boolean own = KvKeys.isOwn(key);
            return new Totals(
                    revision + 1,
                    keys + more,
                    bytes + (own ? 0 : growth),
                    ownBytes + (own ? growth : 0),
                    leases,
                    lastLease);
        }

        /** Returns a copy with the given number of leases and the given ID of the newest lease. */
        Totals withLeases(int standing, long newest) {
            return new Totals(revision, keys, bytes, ownBytes, standing, newest);
        }
    }
}
