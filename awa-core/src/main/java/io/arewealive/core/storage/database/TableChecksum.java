package io.arewealive.core.storage.database;

/**
 * The number of rows in a table and the sum of their checksums.
 *
 * <p>Both values are updated in the same transaction as the rows. They reveal missing, duplicated and stale rows, which
 * the checksum of a single row cannot detect.
 *
 * @param count the number of rows
 * @param sum the sum of the row checksums, taken as unsigned numbers
 */
record TableChecksum(long count, long sum) {

    static final TableChecksum NONE = new TableChecksum(0, 0);

    TableChecksum plus(int crc) {
        return new TableChecksum(count + 1, sum + Integer.toUnsignedLong(crc));
    }

    TableChecksum minus(int crc) {
        return new TableChecksum(count - 1, sum - Integer.toUnsignedLong(crc));
    }

    @Override
    public String toString() {
        return count + " rows with sum " + sum;
    }
}
