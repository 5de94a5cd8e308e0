package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.packages.PackageOperations;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.Packages;
import io.arewealive.node.Node;
import java.time.Duration;
import java.util.Map;

/** Implements the package operations of the public API. */
record CorePackages(RecordChanges changes) implements Packages {

    @Override
    public CommandId newCommandId() {
        return changes.commands().newCommandId();
    }

    @Override
    public Outcome change(CommandId commandId, PackageChange change, Duration timeout) {
        return changes.apply(
                commandId,
                timeout,
                (records, status, now) -> new PackageOperations(records, status, now).change(change));
    }

    @Override
    public Outcome define(CommandId commandId, String name, Map<String, String> variables, Duration timeout) {
        Node.requireName(name);
        return changes.apply(
                commandId,
                timeout,
                (records, status, now) -> new PackageOperations(records, status, now).define(name, variables));
    }
}
