package io.arewealive.http.page;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Health;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The most important statement about the cluster, in a few words. The {@link Tone} (color and symbol) normally
 * corresponds to the exit code of {@code awa status}.
 */
record Headline(Tone tone, String text, Optional<Instant> since) {

    private static final Pattern END_OF_CLAUSE = Pattern.compile("[:;,] | \\(");
    private static final int MAX_LENGTH = 90;

    /** The problems whose first clause would omit the cause, or some of the affected nodes. */
    private static final Set<ProblemCode> SHOWN_WHOLE = Set.of(ProblemCode.HEALTH_CHECK_FAILED, ProblemCode.JOB_FAILED);

    static Headline of(ClusterStatus status, LocalState.Phase phase, Past past, ProblemTimes times) {
        Tone tone = switch (Health.of(status)) {
            case OK -> Tone.GOOD;
            case WARNING -> Tone.WARN;
            case CRITICAL -> Tone.BAD;
        };
        return switch (phase) {
            case FAILED -> new Headline(Tone.BAD, status.viewer() + " has failed", Optional.empty());
            case STOPPING -> new Headline(Tone.IDLE, status.viewer() + " is stopping", Optional.empty());
            case JOINING ->
                new Headline(
                        tone == Tone.GOOD ? Tone.WARN : tone,
                        status.viewer() + " has not joined the cluster",
                        Optional.empty());
            case RUNNING ->
                status.quorum()
                        ? withQuorum(status, tone, times)
                        : new Headline(
                                tone == Tone.GOOD ? Tone.WARN : tone,
                                "No quorum: writes and jobs have stopped",
                                past.quorumLost());
        };
    }

    private static Headline withQuorum(ClusterStatus status, Tone tone, ProblemTimes times) {
        if (tone == Tone.GOOD) {
            boolean hasMaintenance =
                    status.nodes().stream().anyMatch(node -> node.maintenance().isPresent());
            boolean hasNotices = !status.problems().isEmpty();
            String text = hasMaintenance
                    ? "Maintenance in progress"
                    : hasNotices ? "Nothing needs action" : "Everything is all right";
            return new Headline(tone, text, Optional.empty());
        }
        Optional<Problem> worst =
                status.problems().stream().findFirst().filter(problem -> problem.severity() != Severity.INFO);
        List<NodeStatus> absent = status.nodes().stream()
                .filter(node ->
                        node.state() != NodeState.ONLINE && node.maintenance().isEmpty())
                .toList();
        boolean isAboutNodes = worst.map(
                        problem -> absent.stream().anyMatch(node -> node.name().equals(problem.subject())))
                .orElse(!absent.isEmpty());
        if (isAboutNodes) {
            return new Headline(
                    tone,
                    describe(absent),
                    absent.stream().map(NodeStatus::since).min(Comparator.naturalOrder()));
        }
        return worst.map(problem -> new Headline(tone, describe(problem), times.since(problem)))
                .orElseGet(() -> new Headline(tone, "A node is catching up", Optional.empty()));
    }

    private static String describe(List<NodeStatus> absent) {
        NodeStatus first = absent.get(0);
        if (absent.size() > 1) {
            boolean allOffline = absent.stream().allMatch(node -> node.state() == NodeState.OFFLINE);
            String who =
                    absent.size() == 2 ? first.name() + " and " + absent.get(1).name() : absent.size() + " nodes";
            return who + (allOffline ? " are offline" : " are not online");
        }
        return first.name()
                + switch (first.state()) {
                    case LEFT -> " has left";
                    case SUSPECT -> " does not respond";
                    case UNKNOWN -> " has not been seen";
                    case OFFLINE, ONLINE -> " is " + first.state().word();
                };
    }

    private static String describe(Problem problem) {
        String message = SHOWN_WHOLE.contains(problem.code())
                ? problem.message()
                : END_OF_CLAUSE.split(problem.message(), 2)[0];
        String text = problem.displaySubject() + ": " + message;
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text;
    }
}
