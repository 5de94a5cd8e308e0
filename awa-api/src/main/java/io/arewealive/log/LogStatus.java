package io.arewealive.log;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;
import java.util.Optional;

/**
 * The status of the replicated log as observed by one node.
 *
 * @param viewer the name of the reporting node
 * @param leader the name of the leader, if known
 * @param quorum whether a majority of the voters was recently connected
 * @param term the term as known to the reporting node
 * @param epoch the epoch; starts at 1 and increases by one with each forced recovery
 * @param commit the highest index known to be on the disks of a majority
 * @param applied the highest index that the reporting node has applied
 * @param firstIndex the first entry that the reporting node holds in memory for lagging nodes; nodes that need older
 *     entries receive a snapshot
 * @param lastIndex the last index of its log
 * @param joint whether the set of voters is changing (joint consensus)
 * @param members all nodes in the node table, by name
 * @param disk the files of the log
 */
public record LogStatus(
        String viewer,
        Optional<String> leader,
        boolean quorum,
        long term,
        long epoch,
        long commit,
        long applied,
        long firstIndex,
        long lastIndex,
        boolean joint,
        List<LogMember> members,
        LogDisk disk) {

    /**
     * The columns of this record except the members, which are empty in a status that is read from columns.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<LogStatus> COLUMNS = new Columns<>(
            "LogStatus",
            "The status of the replicated log as observed by one node.",
            List.of(
                    Column.text("viewer", "Name of the reporting node.", LogStatus::viewer),
                    Column.maybeText("leader", "Name of the leader.", LogStatus::leader),
                    Column.flag(
                            "quorum", "Whether a majority of the voters was recently connected.", LogStatus::quorum),
                    Column.number("term", "terms", "Term of the log, as known to this node.", LogStatus::term),
                    Column.number(
                            "epoch", "epochs", "Epoch; increases by one with each forced recovery.", LogStatus::epoch),
                    Column.number(
                            "commit",
                            "index",
                            "Highest index known to be on the disks of a majority.",
                            LogStatus::commit),
                    Column.number("applied", "index", "Highest index this node has applied.", LogStatus::applied),
                    Column.number(
                            "firstIndex",
                            "index",
                            "First entry held in memory; nodes that need older entries receive a snapshot.",
                            LogStatus::firstIndex),
                    Column.number("lastIndex", "index", "Last index of this node's log.", LogStatus::lastIndex),
                    Column.flag("joint", "Whether a change to the set of voters is in progress.", LogStatus::joint),
                    Column.number(
                            "snapshotIndex",
                            "index",
                            "Last log entry in the newest durable snapshot; 0 if there is none.",
                            status -> status.disk().snapshotIndex()),
                    Column.maybeTime(
                            "snapshotTime",
                            "When the newest durable snapshot was written.",
                            status -> status.disk().snapshotTime()),
                    Column.number(
                            "snapshotBytes",
                            "bytes",
                            "Size of the newest durable snapshot.",
                            status -> status.disk().snapshotBytes()),
                    Column.integer(
                            "segments",
                            "files",
                            "Number of segment files of the log.",
                            status -> status.disk().segments()),
                    Column.number(
                            "diskBytes",
                            "bytes",
                            "Disk space used by segments and snapshot.",
                            status -> status.disk().bytes()),
                    Column.maybeText(
                            "diskFailure",
                            "Why the log can no longer be written, if writing has failed.",
                            status -> status.disk().failure())),
            row -> new LogStatus(
                    row.text("viewer"),
                    row.maybeText("leader"),
                    row.flag("quorum"),
                    row.number("term"),
                    row.number("epoch"),
                    row.number("commit"),
                    row.number("applied"),
                    row.number("firstIndex"),
                    row.number("lastIndex"),
                    row.flag("joint"),
                    List.of(),
                    new LogDisk(
                            row.number("snapshotIndex"),
                            row.maybeTime("snapshotTime"),
                            row.number("snapshotBytes"),
                            row.integer("segments"),
                            row.number("diskBytes"),
                            row.maybeText("diskFailure"))));

    /** Copies the list. */
    public LogStatus {
        members = List.copyOf(members);
    }

    /** Returns the status of a node that has no information about the log yet. */
    public static LogStatus nothing(String viewer) {
        return new LogStatus(viewer, Optional.empty(), false, 0, 1, 0, 0, 1, 0, false, List.of(), LogDisk.UNKNOWN);
    }

    /** Returns a copy with this information about the files. */
    public LogStatus with(LogDisk files) {
        return new LogStatus(
                viewer, leader, quorum, term, epoch, commit, applied, firstIndex, lastIndex, joint, members, files);
    }

    /** Returns a copy with these members. */
    public LogStatus with(List<LogMember> all) {
        return new LogStatus(
                viewer, leader, quorum, term, epoch, commit, applied, firstIndex, lastIndex, joint, all, disk);
    }

    /**
     * Returns whether the reporting node is the leader, so that it knows exactly what the other nodes have on their
     * disks.
     */
    public boolean isLeader() {
        return leader.equals(Optional.of(viewer));
    }

    /** Returns the names of the voters. */
    public List<String> voters() {
        return members.stream().filter(LogMember::isVoter).map(LogMember::name).toList();
    }

    /** Returns the member with this name or id. */
    public Optional<LogMember> find(String nameOrId) {
        return members.stream()
                .filter(member ->
                        member.name().equals(nameOrId) || member.id().toString().equals(nameOrId))
                .findFirst();
    }
}
