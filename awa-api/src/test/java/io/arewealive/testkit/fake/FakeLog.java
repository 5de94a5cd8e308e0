package io.arewealive.testkit.fake;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.log.BackupOutcome;
import io.arewealive.log.Log;
import io.arewealive.log.LogDisk;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.log.SnapshotOutcome;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.NodeState;
import io.arewealive.status.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;

/** A log with fixed responses, and the status that the test gives it. */
public final class FakeLog implements Log {

    public static final LogStatus STATUS = new LogStatus(
            "web-1",
            Optional.of("web-1"),
            true,
            7,
            2,
            120,
            119,
            20,
            121,
            false,
            List.of(
                    new LogMember(
                            new NodeId(new UUID(0, 1)),
                            "web-1",
                            Role.LEADER,
                            NodeState.ONLINE,
                            Votes.ADDED,
                            false,
                            OptionalLong.of(121),
                            OptionalLong.of(0),
                            Optional.of(Instant.ofEpochSecond(1_700_000_000))),
                    new LogMember(
                            new NodeId(new UUID(0, 2)),
                            "web-2",
                            Role.NONE,
                            NodeState.UNKNOWN,
                            Votes.REMOVED,
                            true,
                            OptionalLong.empty(),
                            OptionalLong.empty(),
                            Optional.empty())),
            new LogDisk(100, Optional.of(Instant.ofEpochSecond(1_700_000_001)), 4_096, 3, 70_000, Optional.empty()));

    private static final byte[] COPY = {1, 2, 3, 4, 5};

    private volatile Supplier<LogStatus> status = () -> STATUS;

    @Override
    public CommandId newCommandId() {
        return CommandId.madeAt(1);
    }

    public void showStatus(Supplier<LogStatus> source) {
        status = source;
    }

    @Override
    public LogStatus status() {
        return status.get();
    }

    @Override
    public Outcome addVoter(CommandId commandId, NodeId node, Duration timeout) {
        return new Outcome.Pending(commandId, "it has not caught up");
    }

    @Override
    public Outcome removeVoter(CommandId commandId, NodeId node, Duration timeout) {
        return new Outcome.Refused(commandId, Refusal.INVALID, "nobody else may vote");
    }

    @Override
    public Outcome noop(CommandId commandId, Duration timeout) {
        return new Outcome.Done(commandId, 122, false, 2);
    }

    @Override
    public SnapshotOutcome snapshot(Duration timeout) {
        return new SnapshotOutcome(119, "");
    }

    @Override
    public BackupOutcome backup(Duration timeout) {
        return new BackupOutcome.Ready("b1", COPY.length, 119, 9, 30);
    }

    @Override
    public byte[] backupPart(String id, long offset, int most) {
        return Arrays.copyOfRange(COPY, (int) offset, (int) Math.min(COPY.length, offset + most));
    }
}
