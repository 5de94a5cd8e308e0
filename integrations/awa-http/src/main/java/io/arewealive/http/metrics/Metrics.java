package io.arewealive.http.metrics;

import io.arewealive.Awa;
import io.arewealive.log.LogStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.LocalState;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * The cluster metrics as seen by one node. They are read from the node's published status, so they are available
 * without a quorum.
 */
public final class Metrics {

    /** The media type of the metrics. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private Metrics() {}

    /** Returns all metrics. */
    public static String of(Awa awa) {
        LocalState state = awa.localState();
        ClusterStatus status = awa.status();
        LogStatus log = awa.log().status();
        var out = new Exposition(status.cluster(), status.viewer());
        addCluster(out, status);
        addLocal(out, state, log);
        out.counter("awa_leases_lost_total", "Number of leases that this node could not renew in time.")
                .sample(awa.failover().lostLeases());
        NodeMetrics.add(out, status, log);
        HealthMetrics.add(out, status);
        WorkMetrics.add(out, status);
        return out.toString();
    }

    private static void addCluster(Exposition out, ClusterStatus status) {
        out.gauge("awa_health", "Exit code of awa status: 0 healthy, 1 warning, 2 critical.")
                .sample(Health.of(status).exitCode());
        out.gauge("awa_problems", "Number of problems of this severity.");
        for (Severity severity : Severity.values()) {
            out.sample(
                    status.problems().stream()
                            .filter(problem -> problem.severity() == severity)
                            .count(),
                    "severity",
                    severity.word());
        }
        out.gauge("awa_problem", "Number of problems with this code and severity; absent if there is none.");
        status.problems().stream()
                .collect(Collectors.groupingBy(
                        problem -> List.of(
                                problem.code().word(), problem.severity().word()),
                        LinkedHashMap::new,
                        Collectors.counting()))
                .forEach((kind, count) -> out.sample(count, "code", kind.get(0), "severity", kind.get(1)));
        out.gauge("awa_quorum", "1 if this node knows a Raft leader that has a majority of the voters.")
                .sample(status.quorum());
        out.gauge("awa_synced", "1 if this node has caught up and follows a Raft leader.")
                .sample(status.synced());
        out.gauge("awa_voters", "Number of voters.").sample(status.voters().size());
        out.gauge("awa_term", "Term of the replicated log; it increases with every election.")
                .sample(status.term());
        out.gauge("awa_epoch", "Epoch of the replicated log; it increases with every forced recovery.")
                .sample(status.epoch());
        out.gauge("awa_table_version", "Version of the node table.").sample(status.version());
    }

    private static void addLocal(Exposition out, LocalState state, LogStatus log) {
        out.gauge("awa_status_age_seconds", "Age of the status that these metrics are based on.")
                .seconds(OptionalDouble.of((double) state.statusAge().toMillis()));
        out.gauge("awa_keys_expiry_timestamp_seconds", "When the last TLS key of this node expires.")
                .timestamp(state.keyExpiry());
        out.counter("awa_log_applied_entries_total", "Number of Raft log entries that this node has applied.")
                .sample(log.applied());
        out.gauge("awa_log_disk_bytes", "Disk space that the log and its snapshot use.")
                .sample(log.disk().bytes());
        out.gauge("awa_log_disk_failed", "1 if the log can no longer be written.")
                .sample(log.disk().failure().isPresent());
        state.dataDirectory().ifPresent(directory -> addFileSystem(out, directory));
    }

    private static void addFileSystem(Exposition out, Path directory) {
        try {
            FileStore store = Files.getFileStore(directory);
            long available = store.getUsableSpace();
            long size = store.getTotalSpace();
            out.gauge("awa_disk_available_bytes", "Free space on the file system of the data directory.")
                    .sample(available);
            out.gauge("awa_disk_size_bytes", "Size of the file system of the data directory.")
                    .sample(size);
        } catch (IOException e) {
            // Omit the disk metrics. The status already reports a failing disk.
        }
    }
}
