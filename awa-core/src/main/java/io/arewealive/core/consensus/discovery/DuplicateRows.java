package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.LogHead;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Several rows with the same key, which can occur in a table that lacks its primary key.
 *
 * @param versions the distinct rows with this key
 */
public record DuplicateRows(String key, List<DiscoveryRow> versions) {
    private static final Comparator<LogHead> HEADS = Comparator.comparingLong(
                    (LogHead head) -> head.log().epoch().number())
            .thenComparingLong(head -> head.log().lastTerm())
            .thenComparingLong(head -> head.log().lastIndex())
            .thenComparingLong(head -> head.epoch().number())
            .thenComparingLong(LogHead::term);

    /**
     * Orders cluster entries from oldest to newest. If two entries differ only in their stop time, an entry without a
     * stop time counts as newer. That is the safe choice: a stop time lets jobs catch up on missed runs, which is
     * unsafe if the cluster has run since that time.
     */
    private static final Comparator<ClusterEntry> CLUSTERS = Comparator.comparingLong(
                    (ClusterEntry entry) -> entry.epoch().number())
            .thenComparingLong(ClusterEntry::tokenFloor)
            .thenComparingLong(entry -> entry.stoppedMillis().orElse(Long.MAX_VALUE));

    /** Returns the duplicates among the rows of a cluster, sorted by key. */
    public static List<DuplicateRows> in(List<DiscoveryRow> rows) {
        return rows.stream().collect(Collectors.groupingBy(DiscoveryRow::key)).entrySet().stream()
                .filter(group -> group.getValue().size() > 1)
                .map(group -> new DuplicateRows(
                        group.getKey(), group.getValue().stream().distinct().toList()))
                .sorted(Comparator.comparing(DuplicateRows::key))
                .toList();
    }

    /**
     * Returns the revisions of the rows that can be deleted without losing data. Returns empty if the rows are not
     * versions of the same data.
     */
    public Optional<List<Long>> outdatedRevisions() {
        try {
            if (count(this::origin) > 1) {
                return Optional.empty();
            }
            if (count(DiscoveryRow::revision) < versions.size()) {
                // Some duplicates have the same revision, and so can only be deleted together. Normally delete nothing
                // in this case. The exception is a tie-breaker row that holds no record yet: delete all its duplicates,
                // because the row contains only a random identifier and is inserted again.
                boolean isBlank = key.startsWith(DiscoveryRow.TIE_BREAKER_PREFIX)
                        && versions.stream().allMatch(row -> row.revision() == 1);
                return isBlank ? Optional.of(List.of(1L)) : Optional.empty();
            }
            return Optional.of(versions.stream()
                    .sorted(age().thenComparingLong(DiscoveryRow::revision))
                    .limit(versions.size() - 1L)
                    .map(DiscoveryRow::revision)
                    .toList());
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a row is damaged
        }
    }

    private long count(Function<DiscoveryRow, Object> property) {
        return versions.stream().map(property).distinct().count();
    }

    private Object origin(DiscoveryRow row) {
        return switch (key) {
            case LogCodec.HEAD -> LogCodec.headOf(row).clusterId();
            case ClusterEntry.KEY -> ClusterEntry.of(row).clusterId();
            default -> key;
        };
    }

    /**
     * Returns a comparator that orders the versions from oldest to newest. It compares their content where possible,
     * because only a tie-breaker's revisions increase; all other revisions are random.
     */
    private Comparator<DiscoveryRow> age() {
        if (InstanceEntry.isStoredIn(versions.get(0))) {
            return Comparator.comparing(row -> InstanceEntry.of(row).progress(), InstanceEntry.Progress.ORDER);
        }
        return switch (key) {
            case LogCodec.HEAD -> Comparator.comparing(LogCodec::headOf, HEADS);
            case ClusterEntry.KEY -> Comparator.comparing(ClusterEntry::of, CLUSTERS);
            default -> Comparator.comparingLong(DiscoveryRow::revision);
        };
    }
}
