package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.kv.Reading;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A tie-breaker in a row of the discovery table. The row's revision is the record number plus one. */
record DiscoveryTieBreaker(DiscoveryTable table) implements TieBreaker {
    @Override
    public Reading read(UUID clusterId) throws SQLException {
        DiscoveryRow row = table.findOrInsert(keyOf(clusterId), () -> DiscoveryRow.contentOf(TieBreaker.newMark()));
        return row.decode(values -> {
            long mark = Long.parseLong(values.next());
            List<String> record = new ArrayList<>();
            values.forEachRemaining(record::add);
            return new Reading(
                    record.isEmpty()
                            ? Optional.empty()
                            : Optional.of(TieBreakerRecord.of(row.revision() - 1, String.join(" ", record))),
                    mark);
        });
    }

    @Override
    public boolean write(UUID clusterId, TieBreakerRecord next) throws SQLException {
        var row = new DiscoveryRow(
                keyOf(clusterId),
                next.number() + 1,
                DiscoveryRow.contentOf(read(clusterId).mark(), next.text()));
        return table.change(List.of(RowChange.put(next.number(), row))).applied();
    }

    private static String keyOf(UUID clusterId) {
        return DiscoveryRow.TIE_BREAKER_PREFIX + clusterId;
    }

    @Override
    public void close() {
        // no connection stays open
    }
}
