package io.arewealive;

import io.arewealive.check.Checks;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.config.Settings;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import io.arewealive.exec.Exec;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.Packages;
import io.arewealive.internal.LossDismissal;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeTable;
import io.arewealive.status.ClusterStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * The status and the operations of a cluster, accessed through one of its nodes. The node can run in this JVM ({@link Awa}), or in another
 * process or on another host ({@code RemoteAwa} in awa-jmx). Code written against this interface works with both.
 *
 * <pre>{@code
 * cluster.status().problems().forEach(problem -> System.out.println(problem.message()));
 * cluster.by("alice").jobs().pause("report").orElseThrow();
 * }</pre>
 *
 * <p>Implementations are thread-safe.
 */
public interface Cluster {

    /**
     * Returns the latest status that the node has published. The status is available with or without a quorum. On an
     * {@link Awa}, this method never blocks.
     */
    ClusterStatus status();

    /**
     * Queries all other nodes, waits for their responses, and returns the updated status.
     *
     * @param timeout how long to wait for the slowest node; 1 ms to 1 min
     */
    ClusterStatus refreshStatus(Duration timeout);

    /** Returns the versioned node table, which lists the members of the cluster. */
    NodeTable nodes();

    /** Returns the replicated key-value store. */
    KeyValue keyValue();

    /** Returns the API for the replicated log: its status, voters, snapshots and backups. */
    Log log();

    /** Returns the event history. */
    Events events();

    /** Returns the API for maintenance mode. */
    Maintenance maintenance();

    /**
     * Dismisses the current {@code instance-lost} and {@code instances-crashing} warnings, which report instances that
     * disappeared without a clean shutdown.
     */
    default Outcome dismissLostInstances() {
        return dismissLostInstances(keyValue().newCommandId(), KeyValue.DEFAULT_TIMEOUT);
    }

    /** Like {@link #dismissLostInstances()}, with a command id that makes the call safe to retry. */
    default Outcome dismissLostInstances(CommandId commandId, Duration timeout) {
        return keyValue().write(commandId, LossDismissal.upTo(events().last(EventStream.CLUSTER)), timeout);
    }

    /** Returns the API for failover packages. */
    Packages packages();

    /** Returns the API for running, pausing and resuming scheduled jobs. */
    Jobs jobs();

    /** Returns the node's settings and the cluster-wide settings. */
    Settings settings();

    /** Returns the API for the external programs that the node runs. */
    Exec exec();

    /** Returns the API for running checks on many nodes at once. */
    Checks checks();

    /**
     * Executes a JSON monitoring command in ScrambleDB's format. A command queries the state of services and machines, or requests an
     * action on them:
     *
     * <pre>{@code
     * cluster.command("{level:'services', command:{action:'restart', group:'shop', type:'all'}}");
     * }</pre>
     *
     * <p>Long-running actions execute in the background. {@code status().sections().of(Section.ACTIONS)} lists them until they complete.
     *
     * @param json {@code {"level":…,"command":{"action":…,"group":…,"type":…}}}, or {@code {"actions":[…]}} for actions that wait for a
     *     condition; names may be unquoted, and strings may have single quotes
     * @return a JSON object. Its {@code return} field holds the command and a {@link io.arewealive.heartbeat.StateCode}; invalid commands
     *     are reported there, too, and not as an exception
     */
    String command(String json);

    /**
     * Returns a view of this cluster that attributes its writes to the given author. The author appears in
     * {@link io.arewealive.node.NodeChange#author}, in key changes and in events. The default author is
     * {@code operator}. The author does not affect which writes are allowed.
     *
     * @param author 1 to 128 printable characters, at most 256 bytes in UTF-8, for example {@code alice}
     * @throws IllegalArgumentException if the author is invalid
     */
    Cluster by(String author);

    /**
     * Checks an author and returns it.
     *
     * @throws IllegalArgumentException if the author is invalid
     */
    static String requireAuthor(String author) {
        if (author.isBlank()
                || author.length() > 128
                || author.getBytes(StandardCharsets.UTF_8).length > 256
                || author.codePoints().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "an author must have 1 to 128 printable characters, and at most 256 bytes in UTF-8");
        }
        return author;
    }
}
