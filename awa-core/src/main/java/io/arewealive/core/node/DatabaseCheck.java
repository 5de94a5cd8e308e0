package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.internal.show.FailureText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Tests the discovery table once during startup, to report permanent errors. A slow or unreachable database does not
 * count as such an error.
 */
record DatabaseCheck(Threads threads, AwaConfig config, DiscoveryTable table, boolean failFast) {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The SQL state prefixes of permanent errors: a read-only transaction, and missing privileges or unsupported SQL.
     */
    private static final List<String> LASTING_ERRORS = List.of("25006", "42");

    /**
     * Returns the content of the table; empty if it cannot be read in time.
     *
     * @throws StartException if fail-fast is enabled, and the pool is read-only or the schema would start a second
     *     cluster
     */
    Optional<DiscoveryView> content() {
        var check = new FutureTask<>(this::read);
        threads.single("awa-discovery-check-" + threads.node(), check).start();
        try {
            return check.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StartException failure) {
                throw failure;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            // The node reports a slow database later, while it keeps trying. Do not interrupt the check, because that
            // could close the files of an embedded database.
        }
        return Optional.empty();
    }

    private Optional<DiscoveryView> read() throws SQLException {
        boolean isReadOnly = table.isReadOnly();
        try {
            var view = new DiscoveryView();
            view.read(table.listIfWritable(), Duration.ZERO, 0);
            return Optional.of(view);
        } catch (SQLException e) {
            String message = "the table awa_discovery cannot be used: " + config.masked(FailureText.of(e))
                    + (isReadOnly
                            ? "; the DataSource is read-only, and AWA needs a DataSource with write access to the primary"
                            : "");
            boolean isMisconfigured = isReadOnly || DiscoveryTable.SECOND_CLUSTER.equals(e.getSQLState());
            if (isMisconfigured || LASTING_ERRORS.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith)) {
                LOG.error("node={} {}", threads.node(), message);
            }
            if (isMisconfigured && failFast) {
                throw new StartException(StartException.Reason.INCOMPLETE, message, e);
            }
            return Optional.empty();
        }
    }
}
