package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.core.storage.pool.UrlLogin;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Creates tie-breakers. No connection is made before the first use. */
public final class TieBreakers {

    private TieBreakers() {}

    /** Returns a tie-breaker in a directory that both nodes mount. */
    public static TieBreaker in(Path directory) {
        return new DirectoryTieBreaker(directory);
    }

    /** Returns a tie-breaker in the discovery table. */
    public static TieBreaker in(DiscoveryTable table) {
        return new DiscoveryTieBreaker(table);
    }

    /**
     * Returns a tie-breaker in a database of the host application.
     *
     * @param nanos a monotonic clock
     */
    public static TieBreaker in(Connections database, LongSupplier nanos) {
        return new DatabaseTieBreaker(database, nanos);
    }

    /**
     * Returns a tie-breaker in any database whose JDBC driver is on the class path. The tie-breaker keeps one
     * connection open.
     *
     * @param url the JDBC URL
     * @param nanos a monotonic clock
     */
    public static TieBreaker in(String url, Optional<String> user, Optional<String> password, LongSupplier nanos) {
        return new DatabaseTieBreaker(new KeptConnection(new UrlLogin(url, user, password)::connect), nanos);
    }
}
