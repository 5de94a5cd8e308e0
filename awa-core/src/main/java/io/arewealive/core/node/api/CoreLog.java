package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.runtime.NoReply;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.log.BackupOutcome;
import io.arewealive.log.Log;
import io.arewealive.log.LogDisk;
import io.arewealive.log.LogStatus;
import io.arewealive.log.SnapshotOutcome;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Implements the replicated log of the public API. Combines the published snapshot with the statistics of the log
 * files.
 */
public final class CoreLog implements Log {

    /** The components from which the log API reads. */
    public record Sources(SnapshotHolder snapshots, Backups backups, Supplier<LogDisk> disk, LongSupplier nanos) {}

    private final Sources sources;
    private final CommandSubmitter commands;

    CoreLog(Sources sources, CommandSubmitter commands) {
        this.sources = sources;
        this.commands = commands;
    }

    @Override
    public CommandId newCommandId() {
        return commands.newCommandId();
    }

    @Override
    public LogStatus status() {
        return sources.snapshots().latest().log().status().with(sources.disk().get());
    }

    @Override
    public Outcome addVoter(CommandId commandId, NodeId node, Duration timeout) {
        return changeVoter(commandId, node, true, timeout);
    }

    @Override
    public Outcome removeVoter(CommandId commandId, NodeId node, Duration timeout) {
        return changeVoter(commandId, node, false, timeout);
    }

    private Outcome changeVoter(CommandId commandId, NodeId node, boolean wanted, Duration timeout) {
        long deadline = sources.nanos().getAsLong() + timeout.toNanos();
        Outcome outcome = commands.submit(commandId, new Command.Edit(new TableEdit.SetVoter(node, wanted)), timeout);
        if (!outcome.isDone()) {
            return outcome;
        }
        var preference = new VoterPreference(node, wanted);
        Duration left = Duration.ofNanos(Math.max(0, deadline - sources.nanos().getAsLong()));
        try {
            return sources.snapshots().await(preference::isFulfilled, left)
                    ? outcome
                    : new Outcome.Pending(
                            commandId,
                            preference.pendingReason(sources.snapshots().latest(), commands.wording()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Pending(commandId, "the caller was interrupted before the leader changed the voters");
        }
    }

    @Override
    public Outcome noop(CommandId commandId, Duration timeout) {
        return commands.submit(commandId, new Command.Noop(), timeout);
    }

    @Override
    public BackupOutcome backup(Duration timeout) {
        return sources.backups().create(timeout);
    }

    @Override
    public byte[] backupPart(String id, long offset, int most) {
        return sources.backups().part(id, offset, most);
    }

    @Override
    public SnapshotOutcome snapshot(Duration timeout) {
        CommandSubmitter.requireTimeout(timeout);
        return commands.calls()
                .ask(
                        SnapshotOutcome.class,
                        timeout,
                        Input.TakeSnapshot::new,
                        noReply -> new SnapshotOutcome(
                                sources.disk().get().snapshotIndex(),
                                noReply == NoReply.TIMEOUT
                                        ? "it was not written within " + timeout.toMillis()
                                                + " ms; it may still be written later"
                                        : noReply.message()));
    }
}
