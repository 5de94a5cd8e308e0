package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.ArrayTypes;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.LogOutcomeShapes;
import io.arewealive.jmx.shape.LogPicture;
import io.arewealive.jmx.shape.LogStatusShape;
import io.arewealive.log.Log;
import io.arewealive.node.NodeId;
import java.util.List;

/** The MBean for the replicated log. Shows the log status, changes the voters, and creates snapshots and backups. */
final class LogBean {

    private static final String NODE = "node";

    private LogBean() {}

    static OpenBean<LogPicture> of(Cluster cluster) {
        Log log = cluster.log();
        return OpenBean.<LogPicture>describe(
                        "The replicated log: leader, positions, voters, snapshot, files.", new LogStatusViews(log))
                .attributes(LogStatusShape.SHAPE)
                .attribute(Field.texts("memberLines", "The members as a text table.", LogPicture::lines))
                .operations(WriteOperations.operations(
                        cluster,
                        "addMember",
                        "Makes a node a preferred voter, and waits until it is a voter.",
                        which(),
                        List.of(),
                        (signed, arguments) -> signed.log()
                                .addVoter(
                                        CommandIds.readOptional(arguments, log),
                                        node(signed, arguments),
                                        Timeouts.LOG.read(arguments))))
                .operations(WriteOperations.operations(
                        cluster,
                        "removeMember",
                        "Removes a node from the voters, and waits until it is no longer a voter.",
                        which(),
                        List.of(),
                        (signed, arguments) -> signed.log()
                                .removeVoter(
                                        CommandIds.readOptional(arguments, log),
                                        node(signed, arguments),
                                        Timeouts.LOG.read(arguments))))
                .operations(WriteOperations.operations(
                        cluster,
                        "noop",
                        "Writes a no-op command to the log. The number in the outcome is the log index"
                                + " of the command.",
                        List.of(),
                        List.of(),
                        (signed, arguments) -> signed.log()
                                .noop(CommandIds.readOptional(arguments, log), Timeouts.LOG.read(arguments))))
                .operation(new Operation(
                        "takeSnapshot",
                        "Writes a snapshot of this node's state now.",
                        Impact.CHANGES,
                        LogOutcomeShapes.SNAPSHOT.type(),
                        List.of(Timeouts.LOG.parameter()),
                        arguments -> LogOutcomeShapes.SNAPSHOT.row(log.snapshot(Timeouts.LOG.read(arguments)))))
                .operation(new Operation(
                        "prepareBackup",
                        "Creates a consistent backup of the replicated state. Use readBackup to read"
                                + " the backup in parts.",
                        Impact.CHANGES,
                        LogOutcomeShapes.BACKUP.type(),
                        List.of(Timeouts.LOG.parameter()),
                        arguments -> LogOutcomeShapes.BACKUP.row(log.backup(Timeouts.LOG.read(arguments)))))
                .operation(new Operation(
                        "readBackup",
                        "Returns a part of the backup that prepareBackup created.",
                        Impact.CHANGES,
                        ArrayTypes.ofBytes(),
                        List.of(
                                Parameter.text("id", "Id of the backup, as returned by prepareBackup."),
                                Parameter.number("offset", "bytes", "Offset at which the part starts."),
                                Parameter.integer("length", "bytes", "Maximum size of the part, 1 to 1048576.")),
                        arguments -> log.backupPart(
                                arguments.text("id"), arguments.number("offset"), arguments.integer("length"))))
                .build();
    }

    private static List<Parameter> which() {
        return List.of(Parameter.text(NODE, "Name or id of a node."));
    }

    private static NodeId node(Cluster cluster, Arguments arguments) {
        String node = arguments.text(NODE);
        return cluster.nodes()
                .find(node)
                .orElseThrow(() -> new IllegalArgumentException("no node has the name or id \"" + node + "\""))
                .id();
    }
}
