package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.jobs.JobRecords;
import io.arewealive.core.failover.lock.LockRecords;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys of the records that decide which node runs exclusive work. Only AWA itself and operators may write these
 * keys, because an accidental write by a program would stop that work.
 */
public final class ReservedKeys {

    /** The directory below {@code awa/} that records on which nodes packages may run. */
    public static final String PACKAGE_PRESENCES = "presence/";

    private static final List<String> PREFIXES = Stream.concat(
                    Stream.concat(JobRecords.prefixes().stream(), LockRecords.prefixes().stream()),
                    Stream.of(
                            KvKeys.OWN + PACKAGE_PRESENCES,
                            LeadershipRecords.HOLDERS.prefix(),
                            LeadershipRecords.CANDIDATES.prefix()))
            .toList();

    private ReservedKeys() {}

    /** Returns the first reserved key that this write would change. */
    public static Optional<String> changedBy(KvWrite write) {
        Stream<KvWrite> all = write instanceof KvWrite.All several ? several.writes().stream() : Stream.of(write);
        return all.filter(each -> each instanceof KvWrite.OfKey && !(each instanceof KvWrite.RequireRevision))
                .map(each -> ((KvWrite.OfKey) each).key())
                .filter(key -> PREFIXES.stream().anyMatch(key::startsWith))
                .findFirst();
    }
}
