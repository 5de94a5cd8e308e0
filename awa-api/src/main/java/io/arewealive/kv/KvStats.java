package io.arewealive.kv;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;

/**
 * Statistics of the key-value store as known to one node.
 *
 * @param revision the number of changes applied so far
 * @param floor the oldest revision from which changes are available on this node
 * @param keys the number of keys
 * @param bytes the size of the keys, except those below {@code awa/}: for each key its bytes, the bytes of its value,
 *     and 64
 * @param maxBytes the limit for {@code bytes}, {@code awa.kv.max-bytes}
 * @param leases the number of active leases
 * @param lastLease the number of the newest lease, which is the greatest token so far
 */
public record KvStats(long revision, long floor, int keys, long bytes, long maxBytes, int leases, long lastLease) {
    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<KvStats> COLUMNS = new Columns<>(
            "KeyValueStats",
            "Statistics of the key-value store as known to one node.",
            List.of(
                    Column.number(
                            "revision",
                            "changes",
                            "Number of key changes applied so far on this node.",
                            KvStats::revision),
                    Column.number(
                            "floor",
                            "changes",
                            "Oldest revision from which changes are available on this node.",
                            KvStats::floor),
                    Column.integer("keys", "keys", "Number of keys.", KvStats::keys),
                    Column.number(
                            "bytes",
                            "bytes",
                            "Size of all keys except the keys under awa/. Each key counts as the bytes"
                                    + " of its name and value, plus 64.",
                            KvStats::bytes),
                    Column.number(
                            "maxBytes",
                            "bytes",
                            "Limit for the size of the keys (awa.kv.max-bytes); writes that exceed it are refused.",
                            KvStats::maxBytes),
                    Column.integer("leases", "leases", "Number of active leases.", KvStats::leases),
                    Column.number(
                            "lastLease",
                            "lease number",
                            "Number of the newest lease, which is the greatest fencing token so far; 0 if none was"
                                    + " granted.",
                            KvStats::lastLease)),
            row -> new KvStats(
                    row.number("revision"),
                    row.number("floor"),
                    row.integer("keys"),
                    row.number("bytes"),
                    row.number("maxBytes"),
                    row.integer("leases"),
                    row.number("lastLease")));
}
