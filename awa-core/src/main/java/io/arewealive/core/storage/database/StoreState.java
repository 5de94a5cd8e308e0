package io.arewealive.core.storage.database;

import io.arewealive.node.ChangeHash;

/** The state of a database when it was opened. */
public sealed interface StoreState {

    /**
     * The database is intact and reflects the log up to {@code lastApplied}. All values are zero if the database is
     * empty.
     */
    record Sound(long lastApplied, long version, ChangeHash hash) implements StoreState {}

    /** The database cannot be trusted and must be rebuilt. */
    record Damaged(String what) implements StoreState {}
}
