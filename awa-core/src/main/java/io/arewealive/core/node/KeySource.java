package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.InitException;
import io.arewealive.core.security.PortableKeys;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.KeystoreSettings;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens the keys of the cluster: from the configured file, or from the discovery table. */
record KeySource(AwaConfig config, InstantSource wallClock) {

    /** Returns the keys in {@code awa.security.keystore}, if that is set. */
    Optional<ClusterKeys> openFile() {
        try {
            return config.security()
                    .keystore()
                    .map(file -> ClusterKeys.open(
                            file,
                            config.security().password().orElse(""),
                            () -> new KeystoreSettings(file).password(),
                            wallClock));
        } catch (InitException e) {
            throw failure("awa.security.keystore", e);
        }
    }

    /**
     * Reads the keys in the discovery table, and creates them if the table has none. While the node runs, a copy of
     * the keystore is kept in a file; its password is not written to disk.
     *
     * @return decrypts the keys
     */
    Supplier<ClusterKeys> fetch(DiscoveryTable table, Optional<Path> dataDirectory, CloseSequence closeSequence) {
        try {
            Path file = dataDirectory.isPresent()
                    ? dataDirectory.get().resolve("cluster-keys.p12")
                    : Files.createTempFile("awa-keys-", ".p12");
            closeSequence.add(() -> BusyFiles.deleteIfExists(file));
            PortableKeys keys = table.findOrInsert(DiscoveryRow.KEYS, () -> newKeys(file.resolveSibling(".")))
                    .decode(values -> new PortableKeys(values.next(), values.next()));
            keys.writeTo(file);
            return () -> openCopy(file, keys.password());
        } catch (SQLException e) {
            throw new StartException(
                    StartException.Reason.NOT_YET,
                    "the keys of the cluster cannot be read from the table awa_discovery; fix the cause, and start the node again: "
                            + config.masked(FailureText.of(e)),
                    e);
        } catch (IOException e) {
            throw new StartException(
                    StartException.Reason.DATA_NOT_WRITABLE,
                    "a copy of the cluster's keys cannot be written: " + e + "; set awa.data to a writable directory",
                    e);
        } catch (InitException | IllegalArgumentException e) {
            throw failure("awa.discovery.keys", e);
        }
    }

    private ClusterKeys openCopy(Path file, String password) {
        try {
            return ClusterKeys.open(file, password, wallClock);
        } catch (InitException e) {
            throw failure("awa.discovery.keys", e);
        }
    }

    private String newKeys(Path directory) {
        PortableKeys keys = PortableKeys.create(directory, config.identity().cluster());
        return DiscoveryRow.contentOf(keys.password(), keys.keystore());
    }

    private static StartException failure(String setting, RuntimeException cause) {
        return cause instanceof InitException init && init.isTemporary()
                ? new StartException(StartException.Reason.NOT_YET, FailureText.of(cause), cause)
                : new StartException(StartException.Reason.INCOMPLETE, setting + ": " + FailureText.of(cause), cause);
    }
}
