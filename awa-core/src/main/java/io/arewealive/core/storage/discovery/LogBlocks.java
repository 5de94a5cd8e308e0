package io.arewealive.core.storage.discovery;

import io.arewealive.core.base.values.Batches;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableName;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the blocks of one cluster's log in the table {@code awa_discovery}. Their rows use the cluster name
 * {@code CLUSTER/log}, which is not a valid name for a real cluster. Each block is split into rows whose keys contain
 * only digits, so that all collations sort the keys in the same order.
 */
record LogBlocks(LimitedConnection connection, TableName table, String cluster) {
    /** The maximum length of a row's content. PostgreSQL would compress longer rows and move them to a TOAST table. */
    private static final int ROW_CHARACTERS = 1_800;

    private static final int NUMBER_DIGITS = 19;
    private static final int PART_DIGITS = 5;
    private static final int ROWS_PER_INSERT = 64;
    private static final int ROWS_PER_QUERY = 1_000;

    /** Inserts the blocks of a write. Rows that an earlier attempt has already inserted are not an error. */
    void insert(LogWrite write) throws SQLException {
        List<DiscoveryRow> rows = new ArrayList<>();
        write.blocks().forEach((key, block) -> {
            String text = LogCodec.textOf(block, write.head().log().isCompressed());
            for (int from = 0; from < text.length(); from += ROW_CHARACTERS) {
                String part = text.substring(from, Math.min(text.length(), from + ROW_CHARACTERS));
                rows.add(new DiscoveryRow(keyOf(key, from / ROW_CHARACTERS), key.revision(), part));
            }
        });
        for (List<DiscoveryRow> batch : Batches.of(rows, ROWS_PER_INSERT)) {
            insert(batch);
        }
    }

    private void insert(List<DiscoveryRow> rows) throws SQLException {
        try (PreparedStatement insert =
                connection.prepare(new DiscoverySql(connection.product(), table).insert(rows.size()))) {
            int index = 0;
            for (DiscoveryRow row : rows) {
                insert.setString(++index, name());
                insert.setString(++index, row.key());
                insert.setLong(++index, row.revision());
                insert.setString(++index, row.content());
            }
            insert.executeUpdate();
        } catch (SQLException e) {
            // Ignore a duplicate key error if the rows exist, because an earlier attempt has inserted them. If the rows
            // do not exist, rethrow the error. It may come from a trigger that writes to another table.
            if (!SqlConflicts.isDuplicate(e)
                    || !exists(rows.get(rows.size() - 1).key())) {
                throw e;
            }
        }
    }

    private boolean exists(String key) throws SQLException {
        try (PreparedStatement select = prepare(
                        "SELECT revision FROM " + table.sql() + " WHERE cluster_name = ? AND entry_key = ?", key);
                ResultSet result = select.executeQuery()) {
            return result.next();
        }
    }

    /** Returns the given block and some of the preceding blocks. Incomplete and damaged blocks are omitted. */
    Map<LogBlock.Key, LogBlock> read(LogBlock.Key last) throws SQLException {
        var rows = new TreeMap<String, String>();
        boolean hasMore = readBefore(keyOf(new LogBlock.Key(last.number(), last.revision() + 1), 0), rows);
        while (hasMore && rows.firstKey().compareTo(keyOf(last, 0)) > 0) {
            hasMore = readBefore(rows.firstKey(), rows);
        }
        Map<LogBlock.Key, StringBuilder> texts = new HashMap<>();
        rows.forEach((key, part) -> texts.computeIfAbsent(blockOf(key), first -> new StringBuilder())
                .append(part));
        Map<LogBlock.Key, LogBlock> blocks = new HashMap<>();
        texts.forEach((key, text) -> {
            try {
                blocks.put(key, LogCodec.blockOf(text.toString()));
            } catch (IllegalArgumentException e) {
                // Skip the damaged block. The caller reports it as missing if the block is needed.
            }
        });
        return blocks;
    }

    private boolean readBefore(String key, Map<String, String> rows) throws SQLException {
        int before = rows.size();
        try (PreparedStatement select = prepare(
                "SELECT entry_key, content" + rowsBefore() + " ORDER BY cluster_name DESC, entry_key DESC", key)) {
            select.setMaxRows(ROWS_PER_QUERY);
            try (ResultSet result = select.executeQuery()) {
                while (result.next()) {
                    rows.put(result.getString(1), result.getString(2));
                }
            }
        }
        return rows.size() - before == ROWS_PER_QUERY;
    }

    /**
     * Deletes some of the blocks whose number is below {@code firstNeeded}, and returns true if no such block is left.
     * One call deletes only a limited number of rows, so that writes are barely delayed.
     */
    boolean discard(long firstNeeded) throws SQLException {
        String limit = keyOf(new LogBlock.Key(firstNeeded, 0), 0);
        List<String> oldest = new ArrayList<>();
        try (PreparedStatement select =
                prepare("SELECT entry_key" + rowsBefore() + " ORDER BY cluster_name, entry_key", limit)) {
            select.setMaxRows(ROWS_PER_QUERY);
            try (ResultSet result = select.executeQuery()) {
                while (result.next()) {
                    oldest.add(result.getString(1));
                }
            }
        }
        boolean isLast = oldest.size() < ROWS_PER_QUERY;
        try (PreparedStatement delete =
                prepare("DELETE" + rowsBefore(), isLast ? limit : oldest.get(ROWS_PER_QUERY - 1))) {
            return delete.executeUpdate() == 0 || isLast;
        }
    }

    private String rowsBefore() {
        return " FROM " + table.sql() + " WHERE cluster_name = ? AND entry_key < ?";
    }

    private PreparedStatement prepare(String sql, String key) throws SQLException {
        PreparedStatement statement = connection.prepare(sql);
        statement.setString(1, name());
        statement.setString(2, key);
        return statement;
    }

    private String name() {
        return cluster + "/log";
    }

    private static String keyOf(LogBlock.Key block, int part) {
        return padded(block.number(), NUMBER_DIGITS)
                + padded(block.revision(), NUMBER_DIGITS)
                + padded(part, PART_DIGITS);
    }

    private static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    private static LogBlock.Key blockOf(String key) {
        return new LogBlock.Key(
                Long.parseLong(key.substring(0, NUMBER_DIGITS)),
                Long.parseLong(key.substring(NUMBER_DIGITS, 2 * NUMBER_DIGITS)));
    }
}
