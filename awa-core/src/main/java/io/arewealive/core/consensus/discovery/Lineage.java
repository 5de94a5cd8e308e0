package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Identifies a discovery table, and records where the table's log came from. The table stores its lineage in one row.
 * Each data directory keeps a copy of that row from the table that the directory last used. {@link DirectoryFit}
 * compares the row with the copy. Earlier versions of AWA ignore both.
 *
 * @param mark a random number that identifies the table, chosen when the table is first filled. A database dump or
 *     replica has the same mark as the original table
 * @param departures the other tables that held this log before
 * @param epochEnds for each earlier epoch, the last log entry that the next epoch took over
 * @param termBounds the committed entries with which the terms of a directory's log began and ended, latest first. They
 *     keep the log comparable after it has been compacted. Empty in the table's row
 */
public record Lineage(
        long mark, List<Departure> departures, List<LogPosition> epochEnds, List<LogPosition> termBounds) {

    /** The key of the lineage row in the discovery table. */
    public static final String KEY = "lineage";

    /** The length limit of the row's lists, which keeps it below 2,000 characters. The oldest items are dropped. */
    private static final int MAX_ITEMS = 8;

    /** Two bounds for each term. The limit keeps the directory's file below 32 KiB. */
    private static final int MAX_TERM_BOUNDS = 256;

    /**
     * Records that the log ended at {@code position} when it was moved out of the table that {@code mark} identifies.
     */
    public record Departure(long mark, LogPosition position) {}

    /** Sorts and limits the lists, and keeps only the latest position for each table and each epoch. */
    public Lineage {
        departures =
                latest(departures.stream().filter(each -> each.mark() != mark), Departure::mark, Departure::position);
        epochEnds = latest(epochEnds.stream(), LogPosition::epoch, Function.identity());
        termBounds = termBounds.stream()
                .distinct()
                .sorted(LogPosition.ORDER.reversed())
                .limit(MAX_TERM_BOUNDS)
                .toList();
    }

    /** Creates the lineage of a table without a history. */
    public Lineage(long mark) {
        this(mark, List.of(), List.of(), List.of());
    }

    private static <T> List<T> latest(Stream<T> items, Function<T, ?> key, Function<T, LogPosition> position) {
        Set<Object> seen = new HashSet<>();
        List<T> kept = new ArrayList<>();
        Comparator<T> order = Comparator.comparing(position, LogPosition.ORDER.reversed());
        // Break ties by the string form, so that all nodes compute the same row.
        for (T item : items.sorted(order.thenComparing(Object::toString)).toList()) {
            if (kept.size() < MAX_ITEMS && seen.add(key.apply(item))) {
                kept.add(item);
            }
        }
        return List.copyOf(kept);
    }

    /**
     * Returns the lineage of this table after it has received a log from another table.
     *
     * @param origin the lineage of the received log
     * @param end the last position of the received log
     */
    public Lineage receiving(Lineage origin, LogPosition end) {
        List<Departure> all = new ArrayList<>(departures);
        all.addAll(origin.departures);
        all.add(new Departure(origin.mark, end));
        return new Lineage(
                mark,
                all,
                Stream.concat(epochEnds.stream(), origin.epochEnds.stream()).toList(),
                termBounds);
    }

    /** Returns a copy that records the position at which the previous epoch's log ended when a new epoch began. */
    public Lineage withEpochEnd(LogPosition end) {
        return new Lineage(
                mark,
                departures,
                Stream.concat(epochEnds.stream(), Stream.of(end)).toList(),
                termBounds);
    }

    /** Returns a copy with the given term bounds. */
    public Lineage withTermBounds(List<LogPosition> bounds) {
        return new Lineage(mark, departures, epochEnds, bounds);
    }

    /** Returns a copy that also has the bounds of the terms that a directory's log has committed since. */
    public Lineage withTermsOf(LogOutline log) {
        List<LogPosition> bounds = new ArrayList<>(termBounds);
        bounds.addAll(log.termBoundsAfter(termBounds.stream().findFirst()));
        return withTermBounds(bounds);
    }

    /**
     * Returns the position at which this log left the given table; empty if it is not known to have been there. If the
     * table has taken the log back since, as after a restore with running instances, that later position counts.
     */
    Optional<LogPosition> departureFrom(Lineage table) {
        Optional<LogPosition> back = table.departureOf(mark);
        return departureOf(table.mark)
                .map(left -> back.filter(position -> position.isAfter(left)).orElse(left));
    }

    private Optional<LogPosition> departureOf(long tableMark) {
        return departures.stream()
                .filter(each -> each.mark() == tableMark)
                .map(Departure::position)
                .findFirst();
    }

    Optional<LogPosition> endOf(Epoch epoch) {
        return epochEnds.stream().filter(end -> end.epoch().equals(epoch)).findFirst();
    }

    /** Encodes the lineage as one line. */
    public String content() {
        List<Object> values = new ArrayList<>(List.of(mark, departures.size()));
        for (Departure departure : departures) {
            values.add(departure.mark());
            values.addAll(valuesOf(departure.position()));
        }
        values.add(epochEnds.size());
        epochEnds.forEach(end -> values.addAll(valuesOf(end)));
        if (!termBounds.isEmpty()) {
            values.add(termBounds.size());
            termBounds.forEach(bound -> values.addAll(valuesOf(bound)));
        }
        return DiscoveryRow.contentOf(values.toArray());
    }

    private static List<Object> valuesOf(LogPosition position) {
        return List.of(position.epoch().number(), position.epoch().origin(), position.index(), position.term());
    }

    /**
     * Parses a line that {@link #content} produced.
     *
     * @throws IllegalArgumentException if the content is damaged
     */
    public static Lineage parse(String content) {
        return new DiscoveryRow(KEY, 1, content).decode(values -> {
            long mark = Long.parseLong(values.next());
            List<Departure> departures = new ArrayList<>();
            for (int left = Integer.parseInt(values.next()); left > 0; left--) {
                departures.add(new Departure(Long.parseLong(values.next()), readPosition(values)));
            }
            List<LogPosition> epochEnds = readPositions(values);
            List<LogPosition> termBounds = values.hasNext() ? readPositions(values) : List.of();
            return new Lineage(mark, departures, epochEnds, termBounds);
        });
    }

    private static List<LogPosition> readPositions(Iterator<String> values) {
        List<LogPosition> positions = new ArrayList<>();
        for (int left = Integer.parseInt(values.next()); left > 0; left--) {
            positions.add(readPosition(values));
        }
        return positions;
    }

    private static LogPosition readPosition(Iterator<String> values) {
        var epoch = new Epoch(Long.parseLong(values.next()), UUID.fromString(values.next()));
        return new LogPosition(epoch, Long.parseLong(values.next()), Long.parseLong(values.next()));
    }
}
