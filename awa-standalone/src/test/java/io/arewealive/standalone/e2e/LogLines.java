package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the log of a server: each line is one event with its subject, no line is repeated, and no line comes from a library. */
final class LogLines {

    /**
     * After an outage, a node logs at once all alerts that other nodes reported about it. There may be two for one outage, as after
     * maintenance.
     */
    private static final String REPORTED_BY_OTHERS = " other nodes reported about this node: ";

    private static final int MAX_LINES = 60;
    private static final Pattern LINE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z (INFO |WARN |ERROR) node=db-\\d \\S.*"
                    + "|awa: node db-\\d (of cluster \\S+ serves at .*|stops)");

    private static final String RAFT_LEADER = ".* Raft leader (is known )?in term \\d+";

    private LogLines() {}

    private static String toSeconds(String line) {
        return line.replaceFirst("^(\\S+:\\d\\d)\\.\\d{3}Z", "$1");
    }

    static void assertOneLinePerEvent(LaunchedServer server) {
        List<String> lines = server.log().lines().toList();
        for (String line : lines) {
            assertTrue(LINE.matcher(line).matches(), () -> server.name() + ": " + line);
        }
        // On a busy machine, a node can lose and find its leader twice in a second. Each of these lines must report a
        // change.
        List<String> leaders = lines.stream()
                .filter(line -> line.matches(RAFT_LEADER))
                .map(LogLines::toSeconds)
                .toList();
        for (int i = 1; i < leaders.size(); i++) {
            assertNotEquals(leaders.get(i - 1), leaders.get(i));
        }
        Map<String, Long> counts = lines.stream()
                .filter(line -> !line.matches(RAFT_LEADER))
                .filter(line -> !line.contains(REPORTED_BY_OTHERS))
                .map(LogLines::toSeconds)
                .collect(Collectors.groupingBy(line -> line, TreeMap::new, Collectors.counting()));
        counts.values().removeIf(count -> count == 1);
        assertEquals(Map.of(), counts, () -> server.name() + " logged a line twice within a second");
        assertTrue(lines.size() < MAX_LINES, () -> server.name() + " wrote " + lines.size() + " lines");
    }

    /** The warnings and errors, except that a server has not joined yet: on a busy machine, that is normal. */
    static List<String> alerts(LaunchedServer server) {
        return server.log()
                .lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains(" has not joined a cluster yet: "))
                .toList();
    }
}
