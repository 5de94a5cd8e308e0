package io.arewealive.core.storage.database;

import java.util.Optional;

/**
 * Recognizes the exception that is thrown by the {@code DataSource} wrapper of Micronaut Data. Micronaut's own message
 * advises annotating the calling method, which the user cannot do because that method belongs to AWA.
 */
public final class WrappedDataSource {

    private static final String NO_CONNECTION = "io.micronaut.data.connection.exceptions.NoConnectionException";

    private WrappedDataSource() {}

    /** Returns a message with the cause and the remedy; empty if the failure has another cause. */
    public static Optional<String> advice(RuntimeException failure) {
        return failure.getClass().getName().equals(NO_CONNECTION)
                ? Optional.of("Micronaut Data has wrapped the DataSource, and provides no connection to AWA's threads;"
                        + " pass DelegatingDataSource.unwrapDataSource(dataSource) to AWA's builder")
                : Optional.empty();
    }
}
