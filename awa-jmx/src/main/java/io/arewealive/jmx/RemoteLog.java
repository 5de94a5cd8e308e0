package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.LogOutcomeShapes;
import io.arewealive.jmx.shape.LogStatusShape;
import io.arewealive.log.BackupOutcome;
import io.arewealive.log.Log;
import io.arewealive.log.LogStatus;
import io.arewealive.log.SnapshotOutcome;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import javax.management.openmbean.CompositeData;

/** Accesses the replicated log through the Log MBean of a server. */
record RemoteLog(Link link, String author) implements Log {

    private static final String TYPE = "Log";
    private static final List<String> STATUS =
            LogStatusShape.SHAPE.fields().stream().map(Field::attributeName).toList();

    @Override
    public CommandId newCommandId() {
        return link.newCommandId();
    }

    @Override
    public LogStatus status() {
        return LogStatusShape.read(Row.ofAttributes(link.attributes(TYPE, STATUS)));
    }

    @Override
    public Outcome addVoter(CommandId commandId, NodeId node, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "addMember", commandId, timeout, node.toString());
    }

    @Override
    public Outcome removeVoter(CommandId commandId, NodeId node, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "removeMember", commandId, timeout, node.toString());
    }

    @Override
    public Outcome noop(CommandId commandId, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "noop", commandId, timeout);
    }

    @Override
    public SnapshotOutcome snapshot(Duration timeout) {
        Object answer = link.invoke(TYPE, "takeSnapshot", timeout, timeout.toMillis());
        return LogOutcomeShapes.readSnapshot(Row.of((CompositeData) answer));
    }

    @Override
    public BackupOutcome backup(Duration timeout) {
        Object answer = link.invoke(TYPE, "prepareBackup", timeout, timeout.toMillis());
        return LogOutcomeShapes.readBackup(Row.of((CompositeData) answer));
    }

    @Override
    public byte[] backupPart(String id, long offset, int most) {
        return (byte[]) link.invoke(TYPE, "readBackup", Duration.ZERO, id, offset, most);
    }
}
