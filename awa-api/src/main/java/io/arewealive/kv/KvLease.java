package io.arewealive.kv;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Duration;
import java.util.List;

/**
 * An active lease.
 *
 * @param lease its number, which is also a fencing token
 * @param timeToLive the time after which it expires unless it is renewed
 * @param keys the number of keys that are bound to it
 * @param owner who requested it
 */
public record KvLease(long lease, Duration timeToLive, int keys, String owner) {
    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<KvLease> COLUMNS = new Columns<>(
            "Lease",
            "An active lease.",
            List.of(
                    Column.number(
                            "lease",
                            "lease number",
                            "Number of the lease, which is also a fencing token; later leases have greater numbers.",
                            KvLease::lease),
                    Column.number(
                            "timeToLiveMillis",
                            "milliseconds",
                            "Time after which the lease expires unless it is renewed.",
                            lease -> lease.timeToLive().toMillis()),
                    Column.integer("keys", "keys", "Number of keys that are bound to the lease.", KvLease::keys),
                    Column.text("owner", "Who requested the lease.", KvLease::owner)),
            row -> new KvLease(
                    row.number("lease"),
                    Duration.ofMillis(row.number("timeToLiveMillis")),
                    row.integer("keys"),
                    row.text("owner")));
}
