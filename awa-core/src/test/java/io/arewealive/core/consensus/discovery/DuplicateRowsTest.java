package io.arewealive.core.consensus.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DuplicateRowsTest {
    private static final UUID ID = new UUID(1, 1);

    @Test
    void keepsTheLaterEpochWhateverItsRevision() {
        assertOutdated(Optional.of(List.of(9L)), cluster(9, ID, Epoch.FIRST), cluster(2, ID, Epoch.FIRST.next(ID)));
    }

    @Test
    void doesNotChooseBetweenClustersKeysOrDamagedRows() {
        assertOutdated(Optional.empty(), cluster(1, ID, Epoch.FIRST), cluster(2, new UUID(2, 2), Epoch.FIRST));
        assertOutdated(Optional.empty(), new DiscoveryRow("keys", 1, "a"), new DiscoveryRow("keys", 1, "b"));
        assertOutdated(Optional.empty(), cluster(1, ID, Epoch.FIRST), new DiscoveryRow("cluster", 2, "damaged"));
    }

    @Test
    void neverDeletesEqualRowsByTheirRevision() {
        assertOutdated(Optional.of(List.of()), new DiscoveryRow("keys", 1, "a"), new DiscoveryRow("keys", 1, "a"));
    }

    @Test
    void deletesTieBreakersWithoutRecord() {
        var blank = new DiscoveryRow("tie-breaker/x", 1, "a");
        assertOutdated(Optional.of(List.of(1L)), blank, new DiscoveryRow(blank.key(), 1, "b"));
        assertOutdated(Optional.of(List.of(1L)), blank, new DiscoveryRow(blank.key(), 5, "b"));
    }

    private static DiscoveryRow cluster(long revision, UUID id, Epoch epoch) {
        return new DiscoveryRow(ClusterEntry.KEY, revision, new ClusterEntry(id, epoch, 0).content());
    }

    private static void assertOutdated(Optional<List<Long>> expected, DiscoveryRow one, DiscoveryRow other) {
        assertEquals(expected, DuplicateRows.in(List.of(one, other)).get(0).outdatedRevisions());
        assertEquals(expected, DuplicateRows.in(List.of(other, one)).get(0).outdatedRevisions());
    }
}
