package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DirectoryFit;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.LogOutline;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.DefaultDirectory;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.DataPermissions;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.node.Lifetime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Opens a node's data directory. */
record DataOpener(AwaConfig config, UnaryOperator<Disk> disks, LongSupplier nanos) {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /**
     * The opened data directory.
     *
     * @param log the log, if it had to be opened for the comparison with the database
     */
    record Opened(DataDirectory data, Optional<FileLog> log) {}

    /**
     * Opens the data directory.
     *
     * <p>An ephemeral node that uses its default directory moves the directory aside and starts with an empty directory
     * in two cases:
     *
     * <ul>
     *   <li>The directory and the database belong to different clusters.
     *   <li>The directory's log was continued with a different database, or conflicts with the database's log.
     * </ul>
     *
     * <p>Any other node keeps its directory in these cases. The state machine then detects the mismatch and keeps the
     * node out of the cluster.
     */
    Opened open(Optional<DatabaseCheck> database) {
        Optional<DefaultDirectory> replaceable = DefaultDirectory.of(config)
                .filter(directory ->
                        config.identity().lifetime() == Lifetime.EPHEMERAL && !DataDirectory.isNew(directory.path()));
        Optional<DiscoveryView> table = database.filter(check -> check.failFast() || replaceable.isPresent())
                .flatMap(DatabaseCheck::content);
        DataDirectory data = open();
        DefaultDirectory.of(config).ifPresent(DefaultDirectory::hideFromGit);
        DefaultDirectory.of(config).map(DefaultDirectory::former).ifPresent(DataPermissions::restrict);
        Optional<UUID> registered = table.flatMap(DiscoveryView::cluster).map(ClusterEntry::clusterId);
        Optional<UUID> own = data.identity().clusterId();
        if (replaceable.isEmpty() || registered.isEmpty() || own.isEmpty()) {
            return new Opened(data, Optional.empty());
        }
        if (!own.equals(registered)) {
            return replace(data, replaceable.get(), "the data directory and the database belong to different clusters");
        }
        try {
            FileLog log = data.openLog(LogOptions.standard(), nanos);
            var outline = LogOutline.of(data.identity().epoch(), log.recovered());
            if (DirectoryFit.of(outline, data.stateFiles().lineage(), table.orElseThrow()) == DirectoryFit.FITS) {
                return new Opened(data, Optional.of(log));
            }
        } catch (RuntimeException e) {
            closeAfter(e, data);
            throw e;
        }
        return replace(
                data,
                replaceable.get(),
                "the data directory was continued with another database or a copy, and would overwrite writes in this database");
    }

    private Opened replace(DataDirectory data, DefaultDirectory directory, String reason) {
        try {
            data.close();
            LOG.warn(
                    "node={} {}; this node joins the database's cluster, and its old data is in {}; to adopt the old"
                            + " data and discard the database's data instead, stop this node, replace {} with the old"
                            + " directory, {}",
                    config.identity().name(),
                    reason,
                    directory.setAside(data.identity().node()),
                    directory.path(),
                    DirectoryFit.adoptionSteps(config.identity().cluster()));
        } catch (IOException e) {
            throw new StartException(
                    StartException.Reason.DATA_NOT_WRITABLE,
                    reason + ", but " + directory.path() + " cannot be moved: " + e + "; move its content elsewhere",
                    e);
        }
        return new Opened(open(), Optional.empty());
    }

    private static void closeAfter(RuntimeException failure, DataDirectory data) {
        try {
            data.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private DataDirectory open() {
        String cluster = config.identity().cluster();
        Optional<Path> directory = config.place().directory();
        if (directory.isPresent()) {
            return DataDirectory.open(directory.get(), cluster, disks);
        }
        LOG.info(
                "node={} keeps its data in memory; to keep it across restarts, set awa.data to a writable directory",
                config.identity().name());
        return DataDirectory.inMemory(cluster);
    }
}
