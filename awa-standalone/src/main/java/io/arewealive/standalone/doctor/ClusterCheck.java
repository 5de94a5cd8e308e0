package io.arewealive.standalone.doctor;

import io.arewealive.standalone.system.Installation;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Reports the status of the running server, and the clock offsets of the other nodes. */
final class ClusterCheck {

    private static final String SUBJECT = "cluster";
    private static final double MAX_CLOCK_OFFSET_MILLIS = 500;

    private ClusterCheck() {}

    static List<Finding> findings(DoctorContext context) {
        return context.status()
                .map(ClusterCheck::findings)
                .orElseGet(() -> List.of(Finding.warn(
                        SUBJECT,
                        "no server of " + context.data()
                                + " responds to this user: cannot check the state and clocks of the other nodes",
                        "if it is not running, start it with: " + Installation.startCommand(context.data()))));
    }

    private static List<Finding> findings(ClusterStatus status) {
        List<Finding> found = new ArrayList<>();
        found.add(Finding.ok(
                SUBJECT,
                "the server " + status.viewer() + " is running: "
                        + status.summary().online() + " of "
                        + status.summary().total() + " online, connections: "
                        + status.security()));
        status.problems().stream()
                .filter(problem -> problem.severity() != Severity.INFO)
                .map(ClusterCheck::of)
                .forEach(found::add);
        status.nodes().stream()
                .filter(node ->
                        node.clockOffsetMillis().isPresent() && !node.id().equals(status.viewerId()))
                .map(ClusterCheck::clock)
                .forEach(found::add);
        return found;
    }

    private static Finding of(Problem problem) {
        String said = problem.displaySubject() + ": " + problem.message();
        return problem.severity() == Severity.CRITICAL
                ? Finding.fail(SUBJECT, said, problem.remedy())
                : Finding.warn(SUBJECT, said, problem.remedy());
    }

    private static Finding clock(NodeStatus node) {
        double offset = node.clockOffsetMillis().orElse(0);
        String said = String.format(Locale.ROOT, "the clock of %s differs by %+.0f ms", node.name(), offset);
        return Math.abs(offset) < MAX_CLOCK_OFFSET_MILLIS
                ? Finding.ok("clock", said)
                : Finding.warn("clock", said, "synchronize the clocks of both machines with a time server");
    }
}
