package io.arewealive.core.node.api;

import io.arewealive.Cluster;
import io.arewealive.check.Checks;
import io.arewealive.config.Settings;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.failover.jobs.JobController;
import io.arewealive.core.fleet.check.CheckService;
import io.arewealive.core.fleet.command.CommandDispatcher;
import io.arewealive.core.fleet.operation.OperationContext;
import io.arewealive.core.records.RecordUpdates;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.event.Events;
import io.arewealive.exec.Exec;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.Packages;
import io.arewealive.internal.OperatorAccess;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeTable;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;

/**
 * Implements the cluster of the public API. Reads the published snapshot, and submits changes to the loop on behalf of
 * one author.
 */
public class CoreCluster implements Cluster, OperatorAccess {

    private static final Duration MAX_STATUS_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    /** The components from which the cluster API reads. */
    public record Sources(
            SnapshotHolder snapshots,
            StatusAssembler statusAssembler,
            CoreKeyValue.Sources keys,
            CoreLog.Sources log,
            Events events,
            EffectiveSettings settings,
            Exec exec,
            CheckService checks,
            JobController jobs,
            CommandDispatcher.CommandContext dispatch) {}

    private final Sources sources;
    private final CommandSubmitter commands;

    CoreCluster(Sources sources, CommandSubmitter commands) {
        this.sources = sources;
        this.commands = commands;
    }

    @Override
    public final ClusterStatus status() {
        return sources.statusAssembler().status();
    }

    @Override
    public final ClusterStatus refreshStatus(Duration timeout) {
        if (timeout.compareTo(CommandSubmitter.MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_STATUS_TIMEOUT) > 0) {
            throw new IllegalArgumentException("timeout " + timeout.toMillis() + "ms must lie between 1ms and 1m");
        }
        return commands.calls()
                .tryAsk(ClusterStatus.class, timeout, token -> new Input.QueryStatus(token, timeout.toNanos()))
                .map(sources.statusAssembler()::assemble)
                .orElseGet(this::status);
    }

    @Override
    public final NodeTable nodes() {
        return new CoreNodeTable(sources.snapshots(), commands);
    }

    @Override
    public final KeyValue keyValue() {
        return new CoreKeyValue(sources.keys(), commands, true);
    }

    @Override
    public final KeyValue unguardedKeyValue() {
        return new CoreKeyValue(sources.keys(), commands, false);
    }

    @Override
    public final Log log() {
        return new CoreLog(sources.log(), commands);
    }

    @Override
    public final Events events() {
        return sources.events();
    }

    @Override
    public final Maintenance maintenance() {
        return new CoreMaintenance(commands, recordChanges());
    }

    @Override
    public final Packages packages() {
        return new CorePackages(recordChanges());
    }

    @Override
    public final Jobs jobs() {
        return new CoreJobs(recordChanges(), sources.jobs(), sources.snapshots());
    }

    private RecordChanges recordChanges() {
        return new RecordChanges(
                sources.dispatch().records(),
                commands,
                sources.statusAssembler()::statusOfMembers,
                sources.dispatch().clock());
    }

    @Override
    public final Settings settings() {
        return new CoreSettings(sources.settings(), commands);
    }

    @Override
    public final Exec exec() {
        return sources.exec();
    }

    @Override
    public final Checks checks() {
        return new CoreChecks(sources.checks(), commands);
    }

    @Override
    public final String command(String json) {
        return new CommandDispatcher(sources.dispatch(), settings(), operations(), commands.wording()).answer(json);
    }

    /** Returns the context for operations on services, actions and checks. */
    final OperationContext operations() {
        CommandDispatcher.CommandContext node = sources.dispatch();
        var updates = new RecordUpdates(
                node.records(), command -> commands.submit(commands.newCommandId(), command, WRITE_TIMEOUT));
        return new OperationContext(node.status(), updates, node.checks(), node.clock(), commands.author());
    }

    @Override
    public final Cluster by(String author) {
        return new CoreCluster(sources, commands.by(author));
    }
}
