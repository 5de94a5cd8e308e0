package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.LogHead;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Several rows with the same key, as in a table without its primary key.
 *
 * @param versions those of them that differ
 */
public record DuplicateRows(String key, List<DiscoveryRow> versions) {
    private static final Comparator<LogHead> HEADS = Comparator.comparingLong(
                    (LogHead head) -> head.log().epoch().number())
            .thenComparingLong(head -> head.log().lastTerm())
            .thenComparingLong(head -> head.log().lastIndex())
            .thenComparingLong(head -> head.epoch().number())
            .thenComparingLong(LogHead::term);

    /** A recorded stop lets jobs catch up, which is unsafe if the cluster has worked since. */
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

    /** Returns the revisions that can be deleted without a loss; empty if the rows are not versions of the same data. */
    public Optional<List<Long>> outdatedRevisions() {
        try {
            if (count(this::origin) > 1) {
                return Optional.empty();
            }
            if (count(DiscoveryRow::revision) < versions.size()) {
                // A tie-breaker without a record has only a random mark, and is inserted again.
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

    /** Only the revisions of a tie-breaker increase; the others are random. */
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
