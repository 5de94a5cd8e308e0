package io.arewealive.core.storage.discovery;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableName;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Detects clusters with the same name in other schemas of a PostgreSQL database. Stale rows remain after a crash and in
 * a copied schema, so a cluster counts only after its nodes have been seen renewing their rows. Thread-safe.
 */
public final class SameNameClusters {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int MAX_NAMED = 3;

    /**
     * Selects the other schemas that have a readable discovery table. The row limit bounds the cost in a database with
     * one schema per tenant.
     */
    private static final String READABLE_SCHEMAS = """
            SELECT relnamespace::regnamespace::text FROM pg_class
            WHERE relname = 'awa_discovery' AND relkind = 'r' AND oid IS DISTINCT FROM to_regclass(?)::oid
            AND has_schema_privilege(relnamespace, 'USAGE') AND has_table_privilege(oid, 'SELECT') ORDER BY oid DESC LIMIT 10""";

    /**
     * Sets short timeouts, so that the queries do not wait for a table that a restore has locked. Such a wait would
     * delay this thread's next request, and the quorum may depend on that request.
     */
    private static final String NO_WAITING =
            "SELECT set_config('lock_timeout', '10ms', true), set_config('statement_timeout', '100ms', true)";

    private static final long FIRST_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * How long a cluster counts as running after its rows were last seen to change. Nodes renew their rows four times
     * per {@code awa.discovery.timeout}, which is usually far shorter.
     */
    private static final long MAX_SILENCE_NANOS = Duration.ofMinutes(3).toNanos();

    /** The sum of the node row revisions in one schema, and the time when that sum was last seen to change. */
    private record Sample(String revisions, OptionalLong changedNanos) {}

    private final String cluster;
    private final LongSupplier nanos;
    private volatile Map<String, Sample> bySchema = Map.of();
    private boolean isLogged;
    private long nextNanos;
    private long pauseNanos = FIRST_PAUSE_NANOS;

    public SameNameClusters(String cluster, LongSupplier nanos) {
        this.cluster = cluster;
        this.nanos = nanos;
        this.nextNanos = nanos.getAsLong();
    }

    /**
     * Samples the other schemas if the next sample is due. A failed query is ignored, so that it does not affect the
     * caller.
     */
    synchronized void update(LimitedConnection connection, TableName own) throws SQLException {
        long now = nanos.getAsLong();
        if (now - nextNanos < 0 || connection.product() != DatabaseProduct.POSTGRESQL) {
            return;
        }
        nextNanos = now + pauseNanos;
        pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
        try {
            bySchema = read(connection, own, now);
        } catch (SQLException e) {
            // Keep the previous samples, which expire by themselves.
        }
        Optional<Problem> found = problem();
        if (!isLogged && found.isPresent()) {
            LOG.warn(
                    "cluster={} {}; {}",
                    cluster,
                    found.get().message(),
                    found.get().remedy());
        }
        isLogged = found.isPresent();
    }

    private Map<String, Sample> read(LimitedConnection connection, TableName own, long now) throws SQLException {
        List<String> schemas = query(connection, READABLE_SCHEMAS, own.sql());
        if (schemas.isEmpty()) {
            return Map.of();
        }
        Map<String, Sample> samples = new TreeMap<>();
        connection.setAutoCommit(false);
        try {
            connection.limitTransaction();
            query(connection, NO_WAITING);
            for (String schema : schemas) { // already quoted by PostgreSQL
                String sql = "SELECT sum(revision) FROM " + schema
                        + ".awa_discovery WHERE cluster_name = ? AND entry_key LIKE 'node/%' HAVING count(*) > 0";
                query(connection, sql, cluster).forEach(sum -> samples.put(schema, next(schema, sum, now)));
            }
        } finally {
            connection.endTransaction(false);
            connection.setAutoCommit(true);
        }
        return samples;
    }

    private Sample next(String schema, String revisions, long now) {
        Sample previous = bySchema.getOrDefault(schema, new Sample(revisions, OptionalLong.empty()));
        return previous.revisions().equals(revisions) ? previous : new Sample(revisions, OptionalLong.of(now));
    }

    private static List<String> query(LimitedConnection connection, String sql, String... parameters)
            throws SQLException {
        List<String> values = new ArrayList<>();
        try (PreparedStatement select = connection.prepare(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    values.add(String.valueOf(rows.getString(1)));
                }
            }
        }
        return values;
    }

    /** Returns an informational problem while another cluster with the same name is running. Never blocks. */
    public Optional<Problem> problem() {
        if (bySchema.isEmpty()) {
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        List<String> live = bySchema.entrySet().stream()
                .filter(each -> each.getValue().changedNanos().stream().anyMatch(at -> now - at < MAX_SILENCE_NANOS))
                .map(Map.Entry::getKey)
                .toList();
        if (live.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Problem(
                        ProblemCode.SAME_NAME_CLUSTER,
                        Severity.INFO,
                        "discovery",
                        "another cluster named " + cluster + " runs its own jobs and locks in the "
                                + (live.size() == 1 ? "schema " : "schemas ")
                                + live.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                                + (live.size() > MAX_NAMED ? " and others" : ""),
                        "no action needed if that is intended, as for tenants; otherwise stop the instances in the wrong schema, and correct their search path or awa.discovery.schema"));
    }
}
