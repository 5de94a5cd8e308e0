package io.arewealive.standalone.elsewhere;

import io.arewealive.standalone.text.CommandPlace;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Adapts another node's status for display on this host, whose own server does not respond. Adds a problem that names
 * the node that supplied the status. If the remedy of a problem suggests commands, adds a note that says on which node
 * to run them.
 */
final class RemoteStatus {

    private RemoteStatus() {}

    /**
     * Returns the status with the added problem and the adapted remedies.
     *
     * @param self the node that should have responded
     * @param source the node that responded instead
     * @param startCommand the command that starts the local server
     */
    static ClusterStatus of(ClusterStatus seen, String self, String source, String startCommand) {
        boolean maintained = seen.nodes().stream()
                .anyMatch(node -> node.name().equals(self) && node.maintenance().isPresent());
        List<Problem> problems = new ArrayList<>();
        problems.add(new Problem(
                ProblemCode.LOCAL_SERVER_DOWN,
                maintained ? Severity.INFO : Severity.WARNING,
                self,
                "the local server does not respond; " + source + " reports this status",
                "check the end of the server's log, and whether its process is hung; if the server has exited, start"
                        + " it with: "
                        + startCommand));

        for (Problem problem : seen.problems()) {
            String remedy = CommandPlace.addTo(problem.remedy(), seen.viewer());
            problems.add(new Problem(problem.code(), problem.severity(), problem.subject(), problem.message(), remedy));
        }
        problems.sort(Comparator.comparing(Problem::severity)
                .reversed()); // the sort is stable, so the new problem is the first of its severity
        return seen.with(seen.nodes(), problems);
    }
}
