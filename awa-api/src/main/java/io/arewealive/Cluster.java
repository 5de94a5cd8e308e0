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
 * A cluster, accessed through one of its nodes: a node in this JVM ({@link Awa}), or one in another process or on another host
 * ({@code RemoteAwa} of awa-jmx). Code written against this interface works with both. Thread-safe.
 */
public interface Cluster {

    /** Returns the latest status that the node published, with or without a quorum. On an {@link Awa}, this never blocks. */
    ClusterStatus status();

    /**
     * Queries all other nodes now and waits for their responses.
     *
     * @param timeout how long to wait for the slowest node; 1 ms to 1 min
     */
    default ClusterStatus refreshStatus(Duration timeout) {
        return askStatus(timeout);
    }

    /** @deprecated Use {@link #refreshStatus(Duration)}. */
    @Deprecated
    ClusterStatus askStatus(Duration timeout);

    /** The versioned table of nodes. */
    NodeTable nodes();

    /** The key-value store. */
    KeyValue keyValue();

    /** The replicated log: its status and its voters. */
    Log log();

    /** The event history. */
    Events events();

    /** Maintenance mode of nodes. */
    Maintenance maintenance();

    /** Ends the current warnings about instances that have ended without leaving: {@code instance-lost} and {@code instances-crashing}. */
    default Outcome dismissLostInstances() {
        return dismissLostInstances(keyValue().newCommandId(), KeyValue.DEFAULT_TIMEOUT);
    }

    /** The same as {@link #dismissLostInstances()}, with an id under which the call can be repeated safely. */
    default Outcome dismissLostInstances(CommandId commandId, Duration timeout) {
        return keyValue().write(commandId, LossDismissal.upTo(events().last(EventStream.CLUSTER)), timeout);
    }

    /** Failover packages. */
    default Packages packages() {
        throw new UnsupportedOperationException("this cluster does not support operations on packages");
    }

    /** Operations on scheduled jobs. */
    default Jobs jobs() {
        throw new UnsupportedOperationException("this cluster does not support operations on jobs");
    }

    /** The settings of the node and of the cluster. */
    Settings settings();

    /** The external programs that the node runs. */
    Exec exec();

    /** Checks that run on many nodes. */
    Checks checks();

    /**
     * Executes a monitoring command in the format of ScrambleDB: queries the state of services and instances, or requests an action on
     * them. Actions that take time run later; until they are done, {@code status().sections().of(Section.ACTIONS)} lists them.
     *
     * <pre>{@code
     * cluster.command("{level:'services', command:{action:'restart', group:'shop', type:'all'}}");
     * }</pre>
     *
     * @param json {@code {"level":…,"command":{"action":…,"group":…,"type":…}}}, or {@code {"actions":[…]}} for actions that wait for a
     *     condition; names may be unquoted, and strings may have single quotes
     * @return a JSON object. Its {@code return} field holds the command and a {@link io.arewealive.heartbeat.StateCode}; invalid commands
     *     are reported there, too, and not as an exception
     */
    String command(String json);

    /**
     * Returns a view of the same cluster whose writes are attributed to this author: in {@link io.arewealive.node.NodeChange#author}, in
     * changes of keys and in events. The default author is {@code operator}.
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
