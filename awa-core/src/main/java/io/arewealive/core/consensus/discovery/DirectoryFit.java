package io.arewealive.core.consensus.discovery;

import java.util.Optional;

/**
 * Whether a data directory may be used with a discovery table of the same cluster. A directory may always fill an empty
 * table. It may replace the log in the table only if the directory contains all writes of that log, and was not
 * continued with another table.
 */
public enum DirectoryFit {
    /** The directory and the table have the same history, as far as that can be determined. */
    FITS,
    /**
     * The table's log is more up to date than the directory's log, so the table keeps its log. The two logs may still
     * conflict.
     */
    STALE,
    /** The directory's log was continued elsewhere, so using the directory would overwrite data in the table. */
    FOREIGN;

    /** Compares the log and the lineage of a directory with the table. */
    public static DirectoryFit of(LogOutline own, Optional<Lineage> lineage, DiscoveryView table) {
        return of(own, lineage, table.log(), table.lineage());
    }

    static DirectoryFit of(
            LogOutline own, Optional<Lineage> lineage, Optional<LogOutline> stored, Optional<Lineage> tableLineage) {
        if (own.lastIndex() == 0 || stored.isEmpty() || stored.get().epoch().isAfter(own.epoch())) {
            return FITS;
        }
        if (stored.get().epoch().isRivalOf(own.epoch())) {
            return FOREIGN;
        }
        Optional<LogPosition> departure = lineage.flatMap(known -> tableLineage.flatMap(known::departureFrom));
        if (stored.get().end().isAfter(own.end())) {
            return ofOlderLog(own, stored.get(), departure);
        }
        if (lacksCommit(own, lineage, stored.get())) {
            return FOREIGN;
        }
        boolean isOtherTable = lineage.isPresent()
                && tableLineage.isPresent()
                && lineage.get().mark() != tableLineage.get().mark();
        // Continuing a log with another table takes an election, and therefore a term that this table has never held.
        boolean wasContinuedElsewhere = isOtherTable
                && isInLaterTerm(own.end(), stored.get().end())
                && departure.map(left -> isInLaterTerm(own.end(), left)).orElse(true);
        return wasContinuedElsewhere ? FOREIGN : FITS;
    }

    /** Returns the steps that replace a cluster's data in the database with the data of a refused directory. */
    public static String adoptionSteps(String cluster) {
        return "stop all instances, move away the other data directories that were last used with this database,"
                + " delete the rows of awa_discovery whose cluster_name is '" + cluster + "' or '" + cluster
                + "/log', and start this node first";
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
        boolean wasContinuedElsewhere = departure.isPresent() && isInLaterTerm(own.end(), departure.get());
        return wasContinuedElsewhere && !stored.contains(own) ? FOREIGN : FITS;
    }

    private static boolean isInLaterTerm(LogPosition one, LogPosition other) {
        return one.isAfter(other) && (one.term() != other.term() || !one.epoch().equals(other.epoch()));
    }

    /**
     * Returns true if the directory lacks a committed entry of the table's log. This detects a directory that was used
     * with a copy of the table. The {@linkplain Lineage#mark mark} cannot reveal that case, because a copy has the same
     * mark as its original.
     */
    private static boolean lacksCommit(LogOutline own, Optional<Lineage> lineage, LogOutline stored) {
        Optional<LogOutline> sameEpoch = own.epoch().equals(stored.epoch())
                ? Optional.of(own)
                : lineage.flatMap(known -> known.endOf(stored.epoch())).map(LogOutline::endingAt);
        if (sameEpoch.isPresent() && sameEpoch.get().lacksCommitOf(stored)) {
            return true;
        }
        // The term bounds decide only if the log itself cannot, because they may describe entries that were replaced.
        return !own.contains(stored)
                && lineage.isPresent()
                && lineage.get().termBounds().stream().anyMatch(stored::contradicts);
    }
}
