package io.arewealive.core.consensus.discovery;

import java.util.Optional;

/**
 * Whether a data directory may be used with a discovery table of the same cluster. A directory may always fill an empty
 * table. It may replace the log in the table only if the directory contains all writes of that log.
 */
public enum DirectoryFit {
    /** The directory and the table have the same history, as far as that can be determined. */
    FITS,
    /**
     * The table's log is more up to date than the directory's log, so the table keeps its log. The two logs may still
     * conflict.
     */
    STALE,
    /** The directory's log was continued elsewhere, so using the directory would destroy writes in the table. */
    FOREIGN;

    /** Compares the log and the lineage of a directory with the table. */
    public static DirectoryFit of(LogOutline own, Optional<Lineage> lineage, DiscoveryView table) {
        Optional<LogOutline> stored = table.log();
        if (own.lastIndex() == 0 || stored.isEmpty() || stored.get().epoch().isAfter(own.epoch())) {
            return FITS;
        }
        if (stored.get().epoch().isRivalOf(own.epoch())) {
            return FOREIGN;
        }
        Optional<LogPosition> departure =
                lineage.flatMap(known -> table.lineage().flatMap(known::departureFrom));
        if (stored.get().end().isAfter(own.end())) {
            return ofOlderLog(own, stored.get(), departure);
        }
        if (lacksCommit(own, lineage, stored.get())) {
            return FOREIGN;
        }
        boolean isOtherTable = lineage.isPresent()
                && table.lineage().isPresent()
                && lineage.get().mark() != table.lineage().get().mark();
        boolean isUnchangedSinceDeparture =
                departure.isPresent() && !stored.get().end().isAfter(departure.get());
        return !isOtherTable || isUnchangedSinceDeparture || own.contains(stored.get()) ? FITS : FOREIGN;
    }

    /**
     * Classifies a directory whose log is less up to date than the table's log.
     *
     * @param departure the log position at which the directory left this table, if it is returning from another table
     */
    private static DirectoryFit ofOlderLog(LogOutline own, LogOutline stored, Optional<LogPosition> departure) {
        if (stored.lacksCommitOf(own)) {
            return departure.isPresent() ? FOREIGN : STALE;
        }
        boolean wasContinuedElsewhere = departure.isPresent() && own.end().isAfter(departure.get());
        return wasContinuedElsewhere && !stored.contains(own) ? STALE : FITS;
    }

    /**
     * Returns true if the directory lacks a committed entry of the table's log. This detects a directory that was used
     * with a copy of the table. The {@link Lineage} cannot reveal that case, because a copy has the same
     * {@linkplain Lineage#mark mark} as its original.
     */
    private static boolean lacksCommit(LogOutline own, Optional<Lineage> lineage, LogOutline stored) {
        Optional<LogOutline> sameEpoch = own.epoch().equals(stored.epoch())
                ? Optional.of(own)
                : lineage.flatMap(known -> known.endOf(stored.epoch())).map(LogOutline::endingAt);
        return sameEpoch.isPresent() && sameEpoch.get().lacksCommitOf(stored);
    }
}
