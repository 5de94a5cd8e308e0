package io.arewealive.core.settings.types;

/** Where the database for SQL queries is stored. */
public enum StoreMode {
    /** In files in the data directory. */
    FILE,
    /** In memory. */
    MEMORY,
    /** There is no database: the node uses only its log files and memory. */
    NONE,
    /** In the {@code DataSource} of the host application. */
    DATASOURCE
}
