package io.arewealive.core.storage.database;

import java.util.Optional;

/**
 * Recognizes the failure of the {@code DataSource} that Micronaut Data injects. Micronaut's own message advises annotating the calling method, which
 * cannot help, because that method belongs to AWA.
 */
public final class WrappedDataSource {

    private static final String NO_CONNECTION = "io.micronaut.data.connection.exceptions.NoConnectionException";

    private WrappedDataSource() {}

    /** Returns the cause and the remedy; empty if the failure has another cause. */
    public static Optional<String> advice(RuntimeException failure) {
        return failure.getClass().getName().equals(NO_CONNECTION)
                ? Optional.of("Micronaut Data has wrapped the DataSource, and provides no connection to AWA's threads;"
                        + " pass DelegatingDataSource.unwrapDataSource(dataSource) to AWA's builder")
                : Optional.empty();
    }
}
