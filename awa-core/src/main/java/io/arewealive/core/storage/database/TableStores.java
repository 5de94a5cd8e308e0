package io.arewealive.core.storage.database;

import io.arewealive.core.base.thread.AsyncLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Creates a store according to the configured {@link StorePlace} and the libraries on the class path. No JPA class is
 * loaded before both have been checked.
 */
public final class TableStores {

    /** How long an inspection may make no progress before the database is considered damaged. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    private static final AsyncLogger log = AsyncLogger.of(TableStores.class);
    private static final String ENTITY_MANAGER = "jakarta.persistence.EntityManager";
    private static final String ECLIPSELINK = "org.eclipse.persistence.jpa.PersistenceProvider";
    private static final String HSQLDB = "org.hsqldb.jdbc.JDBCDataSource";

    private TableStores() {}

    /**
     * Returns the store for a place, not yet opened.
     *
     * <p>It is a {@link NoStore} if the place is {@link StorePlace.None}, or if a required library is not on the class
     * path, which is logged.
     */
    public static TableStore at(StorePlace place) {
        if (place instanceof StorePlace.None) {
            return new NoStore();
        }
        Optional<String> missing =
                requiredClasses(place).stream().filter(name -> !isPresent(name)).findFirst();
        if (missing.isPresent()) {
            log.info(
                    "store=none {} is not on the class path; nodes and events are stored only in the log files and in memory",
                    missing.get());
            return new NoStore();
        }
        return JpaStore.at(place, STALL_TIMEOUT);
    }

    private static List<String> requiredClasses(StorePlace place) {
        return place instanceof StorePlace.Host
                ? List.of(ENTITY_MANAGER, ECLIPSELINK)
                : List.of(ENTITY_MANAGER, ECLIPSELINK, HSQLDB);
    }

    private static boolean isPresent(String name) {
        try {
            Class.forName(name, false, TableStores.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
