package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.packages.PackageOperations;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.records.RecordCache;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes packages through a server. Older servers have no MBean for package changes. For those servers, this class
 * computes the records itself, and writes them to the key-value store.
 */
record ServerPackages(Server server) {

    Outcome define(CommandId id, String name, Map<String, String> variables, Duration timeout) {
        try {
            return server.packages().define(id, name, variables, timeout);
        } catch (RemoteAwaException e) {
            if (e.reason() != RemoteAwaException.Reason.NO_NODE) {
                throw e;
            }
            return write(id, name, timeout, operations -> operations.define(name, variables));
        }
    }

    /**
     * Applies a change. If the server is too old to apply the change, this class writes the package's records itself.
     *
     * <p>This fallback does not apply to a forced change, which fails on such a server. The user must repeat the forced
     * change with an {@code awa} command of the same version as the server, because only that version knows what the
     * server's records mean.
     */
    Outcome change(CommandId id, PackageChange change, Duration timeout) {
        try {
            return server.packages().change(id, change, timeout);
        } catch (RemoteAwaException e) {
            if (e.reason() != RemoteAwaException.Reason.NO_NODE || change.force()) {
                throw e;
            }
            return write(id, change.name(), timeout, operations -> operations.change(change));
        }
    }

    private Outcome write(CommandId id, String name, Duration timeout, Function<PackageOperations, Change> operation) {
        List<KvEntry> entries = Stream.concat(
                        Stream.of(name), KnownPackages.packages(server).stream().map(PackageStatus::name))
                .distinct()
                .flatMap(ServerPackages::keysOf)
                .flatMap(key -> read(key, timeout).stream())
                .toList();
        var records = new RecordCache();
        records.begin(entries, 0, 0);
        try {
            Change change = operation.apply(new PackageOperations(records.snapshot(), server.status(), Instant.now()));
            return server.keyValue().write(id, new KvWrite.All(change.writes()), timeout);
        } catch (RejectedException e) {
            throw new CommandFailed(Exit.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private static Stream<String> keysOf(String name) {
        return Stream.of(
                PackageRecords.DEFINITIONS.key(name),
                PackageRecords.DESIRED_STATES.key(name),
                PackageRecords.REPORTS.key(name),
                LeadershipController.holderKey(PackageStatus.LEADERSHIP_PREFIX + name));
    }

    /**
     * Reads a key from the server's local copy. A stale read is harmless, because the write is conditional on the
     * revision that was read.
     */
    private Optional<KvEntry> read(String key, Duration timeout) {
        Reading<Optional<KvEntry>> reading = server.keyValue().get(key, Consistency.LOCAL, timeout);
        if (reading instanceof Reading.Found<Optional<KvEntry>> found) {
            return found.value();
        }
        throw new CommandFailed(
                Exit.FAILED, "nothing was written, because " + key + " cannot be read; see why with: awa status");
    }
}
