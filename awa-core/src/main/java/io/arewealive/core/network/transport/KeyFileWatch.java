package io.arewealive.core.network.transport;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.security.ClusterKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks the key file periodically, and replaces or closes the connections whose certificates are no longer in that
 * file. Not thread-safe.
 */
final class KeyFileWatch {

    static final int INTERVAL_SECONDS = 1;

    /**
     * Uses the project's root logger name instead of this package's name. The launcher shows only warnings for this
     * package, to hide the messages of JGroups. With the package's name, the informational messages of this class would
     * be hidden too.
     */
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private final String nodeName;
    private final ClusterKeys keys;
    private final NodeServer server;
    private final Consumer<String> problemListener;
    private final Set<NodeConnection> deferred = new HashSet<>();

    KeyFileWatch(String nodeName, ClusterKeys keys, NodeServer server, Consumer<String> trouble) {
        this.nodeName = nodeName;
        this.keys = keys;
        this.server = server;
        this.problemListener = trouble;
        warnOfAuthority();
    }

    private void warnOfAuthority() {
        keys.authorityWarning().ifPresent(text -> LOG.warn("node={} keys: {}", nodeName, text));
    }

    void check() {
        keys.refresh().ifPresent(changed -> {
            LOG.info("node={} keys: {}", nodeName, changed);
            warnOfAuthority();
        });
        keys.problem().ifPresent(problemListener);
        List<NodeConnection> stale = server.allConnections().stream()
                .filter(each -> each.session().filter(keys::stillTrusts).isEmpty())
                .toList();
        stale.stream().filter(this::isDue).forEach(this::renew);
        deferred.retainAll(stale);
    }

    /**
     * Returns true if this node should replace the connection now. If both nodes of a connection reconnected at the
     * same time, both new connections would be closed. One node therefore goes first, and the other node waits until
     * its next check of the key file.
     */
    private boolean isDue(NodeConnection connection) {
        return !server.isRenewedByPeer(connection) || !deferred.add(connection);
    }

    private void renew(NodeConnection connection) {
        if (server.isActive(connection)) {
            LOG.info(
                    "node={} keys: closing the connection to {}, because its certificates are no longer trusted",
                    nodeName,
                    connection.peer());
        }
        server.renew(connection);
    }
}
