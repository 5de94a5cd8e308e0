package io.arewealive.standalone.text;

import static io.arewealive.standalone.text.JsonText.object;
import static io.arewealive.standalone.text.JsonText.objects;
import static io.arewealive.standalone.text.JsonText.text;

import io.arewealive.internal.show.Words;
import io.arewealive.internal.text.TextTable;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Formats the replicated log and its members. */
public final class LogText {

    private LogText() {}

    /** Returns a table of the members. */
    public static TextTable table(LogStatus status) {
        var columns =
                new TextTable("Name", "Role", "State", "Seat", status.isLeader() ? "Match" : "Applied", "Lag", "Heard");
        for (LogMember member : status.members()) {
            columns.row(
                    member.name(),
                    Words.of(member.role()),
                    Words.of(member.state()),
                    voteText(member),
                    number(member.match()),
                    number(member.lag()),
                    member.name().equals(status.viewer()) ? "" : timeText(member.lastContact()));
        }
        return columns;
    }

    /** Returns a note about the accuracy of the member table; empty if the status comes from the leader. */
    public static Optional<String> note(LogStatus status) {
        if (status.isLeader()) {
            return Optional.empty();
        }
        return Optional.of("as known to " + status.viewer() + ", which is not the leader"
                + status.leader()
                        .map(leader -> "; only " + leader + " knows which entries each node has on disk")
                        .orElse("; no leader is known"));
    }

    /** Returns leader, positions, snapshot, files and voters as lines of text. */
    public static List<String> lines(LogStatus status) {
        var disk = status.disk();
        return List.of(
                "seen by   " + status.viewer(),
                "leader    " + status.leader().orElse("none is known") + (status.quorum() ? "" : ", NO QUORUM"),
                "term      " + status.term() + (status.epoch() > 1 ? ", epoch " + status.epoch() : ""),
                "commit    " + status.commit(),
                "applied   " + status.applied(),
                "entries   " + status.firstIndex() + " to " + status.lastIndex(),
                "snapshot  "
                        + (disk.snapshotIndex() == 0
                                ? "none"
                                : "index " + disk.snapshotIndex() + ", " + size(disk.snapshotBytes())
                                        + disk.snapshotTime()
                                                .map(time -> ", " + time.truncatedTo(ChronoUnit.SECONDS))
                                                .orElse("")),
                "on disk   " + disk.segments() + " segments, " + size(disk.bytes())
                        + disk.failure().map(why -> "; WRITES FAIL: " + why).orElse(""),
                "voters    " + String.join(", ", status.voters()) + (status.joint() ? " (changing)" : ""),
                "");
    }

    private static String size(long bytes) {
        if (bytes < 1 << 20) {
            return (bytes + 1023) / 1024 + " KiB";
        }
        return String.format(Locale.ROOT, "%.1f MiB", bytes / 1048576.0);
    }

    private static String voteText(LogMember member) {
        return member.witness() && member.votes().mayVote() ? "witness" : Words.of(member.votes());
    }

    private static String number(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : "";
    }

    private static String timeText(Optional<Instant> time) {
        return time.map(at -> {
                    Duration ago = Duration.between(at, Instant.now());
                    return ago.compareTo(Duration.ofSeconds(2)) < 0 ? "now" : ago.toSeconds() + " s ago";
                })
                .orElse("never");
    }

    /** Returns the log as JSON. */
    public static JsonObject json(LogStatus status) {
        return Json.createObjectBuilder(members(status))
                .addAll(Json.createObjectBuilder(object(LogStatus.COLUMNS, status)))
                .build();
    }

    /** Returns the members as JSON. */
    public static JsonObject members(LogStatus status) {
        return Json.createObjectBuilder()
                .add("viewer", status.viewer())
                .add("leader", text(status.leader()))
                .add("joint", status.joint())
                .add("voters", names(status.voters()))
                .add("members", objects(LogMember.COLUMNS, status.members()))
                .build();
    }

    /** Returns names as a JSON array. */
    public static JsonArrayBuilder names(List<String> names) {
        JsonArrayBuilder all = Json.createArrayBuilder();
        names.forEach(all::add);
        return all;
    }
}
