package io.arewealive.core.storage.discovery;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.core.storage.pool.UrlLogin;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a server needs to join the cluster of an application, according to the discovery table.
 *
 * @param addresses the addresses of the registered instances, as {@code host:port}. Instances with a quorum come first
 * @param keys the row with the cluster's keys; empty if the application does not store its keys in the database
 */
public record RegisteredCluster(List<String> addresses, Optional<DiscoveryRow> keys) {
    private static final int MAX_ADDRESSES = 10;

    /** Copies the list. */
    public RegisteredCluster {
        addresses = List.copyOf(addresses);
    }

    /** Reads the rows of one cluster. Writes nothing, and does not create the table. */
    public static RegisteredCluster read(UrlLogin login, String cluster, Optional<String> schema) throws SQLException {
        Connections database = new Connections() {
            @Override
            public <T> T use(Work<T> work) throws SQLException {
                try (var connection = new LimitedConnection(login.connect())) {
                    return work.with(connection);
                }
            }
        };
        List<DiscoveryRow> rows =
                new DiscoveryTable(database, cluster, false, schema, Optional.empty(), () -> 0).list();
        return new RegisteredCluster(
                rows.stream()
                        .filter(InstanceEntry::isStoredIn)
                        .map(InstanceEntry::of)
                        .filter(entry -> !entry.isOfServer())
                        .sorted(Comparator.comparing(entry -> !entry.quorum()))
                        .map(InstanceEntry::address)
                        .distinct()
                        .limit(MAX_ADDRESSES)
                        .toList(),
                DiscoveryRow.find(rows, DiscoveryRow.KEYS));
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return addresses.toString();
    }
}
