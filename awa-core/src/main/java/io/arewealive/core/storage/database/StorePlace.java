package io.arewealive.core.storage.database;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Where the database of a node is stored. */
public sealed interface StorePlace {

    /**
     * A database in files under {@code data/db}. The process that opens the files must hold the data directory lock,
     * because the database has no lock file.
     *
     * @param data the data directory of the node
     */
    record Files(Path data) implements StorePlace {
        /** Makes the path absolute, and rejects one that cannot be part of a JDBC URL. */
        public Files {
            data = data.toAbsolutePath().normalize();
            if (data.toString().indexOf(';') >= 0) {
                throw new IllegalArgumentException(
                        "the data directory " + data + " must not contain ';'; choose another awa.data");
            }
        }
    }

    /** An in-memory database, which is deleted when the store is closed. */
    record Memory() implements StorePlace {}

    /**
     * A set of tables in the host application's database; see {@link TableSlots}. AWA never shuts that database down.
     *
     * @param source provides the connections, which are returned after each transaction
     * @param prefix the prefix of all table names: a lower-case letter and up to 23 lower-case letters, digits or
     *     {@code _}
     * @param node the id of the node, which identifies its tables
     * @param clock the wall clock
     */
    record Host(DataSource source, String prefix, String node, Supplier<Instant> clock) implements StorePlace {

        /** The default prefix. */
        public static final String DEFAULT_PREFIX = "awa_";

        private static final Pattern VALID_PREFIX = Pattern.compile("[a-z][a-z0-9_]{0,23}");

        /** Checks the prefix. */
        public Host {
            Objects.requireNonNull(source, "source");
            if (!VALID_PREFIX.matcher(prefix).matches()) {
                throw new IllegalArgumentException(
                        "table prefix \"" + prefix + "\" must be a lower-case letter and up to 23 of a-z, 0-9 and '_'");
            }
        }
    }

    /** No database: the node uses only its log files and memory. */
    record None() implements StorePlace {}
}
