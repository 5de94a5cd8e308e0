package io.arewealive.internal.show;

/** The types of column values. */
public enum Kind {
    /** A {@code String}; enum constants are shown as words, see {@link Words}. */
    TEXT,
    /** A {@code Boolean}. */
    FLAG,
    /** An {@code Integer}. */
    INTEGER,
    /** A {@code Long}. */
    NUMBER,
    /** A {@code Double}. */
    REAL,
    /** An {@code Instant}. */
    TIME,
    /** A {@code List} of strings. */
    TEXTS,
    /** A {@code Map} from strings to strings. */
    PAIRS
}
