package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Assigns a separate set of tables to each node that shares a host application's database.
 *
 * <p>The table {@code awa_stores} records which node uses each set. The first set has plain names ({@code awa_nodes}),
 * and the other sets are numbered ({@code awa_2_nodes}). A set that has been unused for a week is reassigned.
 * Otherwise, instances that get a new identity with each release would fill the database.
 */
final class TableSlots {

    static final Duration UNUSED = Duration.ofDays(7);
    private static final Duration RENEWAL = Duration.ofHours(1);
    private static final int ATTEMPTS = 20;

    private final StorePlace.Host place;
    private final String table;
    private Instant renewed = Instant.MIN;

    TableSlots(StorePlace.Host place) {
        this.place = place;
        this.table = place.prefix() + "stores";
    }

    private record Slot(int number, String node, long seenSecond) {}

    /** Claims a set of tables for this node and returns the prefix of their names. */
    String claim(Connection connection) throws SQLException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Integer> mine = tryClaim(connection);
            if (mine.isPresent()) {
                renewed = place.clock().get();
                return mine.get() == 1 ? place.prefix() : place.prefix() + mine.get() + "_";
            }
        }
        throw new SQLException("other nodes keep changing " + table + ", so no tables could be claimed");
    }

    /** Tries once to claim a set, and returns its number; empty if another node claimed the set first. */
    private Optional<Integer> tryClaim(Connection connection) throws SQLException {
        TableQuery<List<Slot>> query = () -> select(connection);
        List<Slot> slots = query.runOrCreate(
                connection,
                "CREATE TABLE " + table
                        + " (slot INTEGER PRIMARY KEY, node VARCHAR(36) NOT NULL, seen_second BIGINT NOT NULL)");
        long now = place.clock().get().getEpochSecond();
        Optional<Slot> mine =
                slots.stream().filter(slot -> slot.node().equals(place.node())).findFirst();
        Optional<Slot> found = mine.or(() -> slots.stream()
                .filter(slot -> now - slot.seenSecond() > UNUSED.toSeconds())
                .findFirst());
        if (found.isPresent()) {
            Slot slot = found.get();
            int changed = update(
                    connection,
                    "UPDATE " + table
                            + " SET node = ?, seen_second = ? WHERE slot = ? AND node = ? AND seen_second = ?",
                    place.node(),
                    now,
                    slot.number(),
                    slot.node(),
                    slot.seenSecond());
            return changed == 1 ? Optional.of(slot.number()) : Optional.empty();
        }
        int number = 1;
        for (Slot slot : slots) {
            number += slot.number() == number ? 1 : 0;
        }
        try {
            update(connection, "INSERT INTO " + table + " VALUES (?, ?, ?)", number, place.node(), now);
            return Optional.of(number);
        } catch (SQLException e) {
            if (!Schema.isOfClass(e, Schema.CONSTRAINT)) {
                throw e;
            }
            rollBack(connection);
            return Optional.empty();
        }
    }

    private List<Slot> select(Connection connection) throws SQLException {
        List<Slot> slots = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT slot, node, seen_second FROM " + table + " ORDER BY slot")) {
            while (rows.next()) {
                slots.add(new Slot(rows.getInt(1), rows.getString(2), rows.getLong(3)));
            }
            return slots;
        }
    }

    /**
     * Records that this node still uses its set of tables. Writes to the database at most once an hour.
     *
     * @throws SQLException if another node has taken over the set
     */
    void renew() throws SQLException {
        Instant now = place.clock().get();
        if (Duration.between(renewed, now).abs().compareTo(RENEWAL) < 0) {
            return;
        }
        try (Connection connection = place.source().getConnection()) {
            int changed = update(
                    connection,
                    "UPDATE " + table + " SET seen_second = ? WHERE node = ?",
                    now.getEpochSecond(),
                    place.node());
            if (changed != 1) {
                throw new SQLException("another node has taken over the tables of this node, which were unused for "
                        + UNUSED.toDays() + " days");
            }
        }
        renewed = now;
    }

    private static int update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            int changed = statement.executeUpdate();
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return changed;
        }
    }

    private static void rollBack(Connection connection) throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.rollback();
        }
    }
}
