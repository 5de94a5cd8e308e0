package io.arewealive.core.node.api;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches a value that depends only on the replicated records and on a status. Each SNMP request reads the status, so
 * work that scans the node table is done once for each change instead of once for each read.
 *
 * <p>Thread-safe. Concurrent callers may compute the same value twice.
 */
final class StatusCache<T> {

    private record Entry<T>(RecordSnapshot records, ClusterStatus status, T value) {}

    private final BiFunction<RecordSnapshot, ClusterStatus, T> compute;
    private volatile @Nullable Entry<T> last;

    StatusCache(BiFunction<RecordSnapshot, ClusterStatus, T> compute) {
        this.compute = compute;
    }

    /** Returns the previous value if both arguments are the same objects as before, and otherwise computes a new one. */
    @SuppressWarnings("ReferenceEquality") // comparing two statuses would scan their node tables
    T get(RecordSnapshot records, ClusterStatus status) {
        Entry<T> known = last;
        if (known == null || known.records() != records || known.status() != status) {
            known = new Entry<>(records, status, compute.apply(records, status));
            last = known;
        }
        return known.value();
    }
}
