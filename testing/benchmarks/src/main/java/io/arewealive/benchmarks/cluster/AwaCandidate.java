package io.arewealive.benchmarks.cluster;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.failover.Leadership;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A service that embeds a node and competes for a leadership; see {@link LeaderCandidates}.
 *
 * <p>Arguments: name, host, port, profile, data directory, directory of the TLS keys or {@code -}, and the addresses of all nodes,
 * separated by commas. A lease may follow. Exits when stdin is closed.
 *
 * <p>The line {@code true} on stdin moves the task to the Raft leader, and {@code false} to a follower. All three services
 * must get that line, and each prints {@code ARRANGED} afterward.
 */
public final class AwaCandidate {

    private static final int CLUSTER_SIZE = 3;
    private static final String LEADERSHIP = "acting";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private AwaCandidate() {}

    /** Runs the service until stdin is closed. */
    public static void main(String... args) throws IOException {
        AwaBuilder builder = Awa.builder()
                .cluster("bench")
                .name(args[0])
                .host(args[1])
                .port(Integer.parseInt(args[2]))
                .data(Path.of(args[4]))
                .bootstrap(args[6].split(",", -1));
        ServiceNode.selectProfile(builder, args[3]);
        if (!args[5].equals("-")) {
            builder.keys(Path.of(args[5]));
        }
        if (args.length > 7) {
            builder.set("awa.lease", args[7]);
        }
        try (Awa awa = builder.start()) {
            Leadership leadership = enter(awa);
            System.out.println("READY");
            var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                leadership = arrange(awa, leadership, Boolean.parseBoolean(line));
                System.out.println("ARRANGED");
            }
        }
    }

    private static Leadership enter(Awa awa) {
        Leadership leadership = awa.failover().leadership(LEADERSHIP);
        leadership.whileLeader(token -> {
            while (true) {
                LeaderActivity.report();
            }
        });
        Wait.until("three candidates", POLL_INTERVAL, () -> isComplete(awa.status()));
        return leadership;
    }

    /** Stays out of the election until another service has the task, unless this service may have it. */
    private static Leadership arrange(Awa awa, Leadership leadership, boolean onRaftLeader) {
        if (awa.status().leader().equals(Optional.of(awa.status().viewer())) == onRaftLeader) {
            return leadership;
        }
        leadership.close();
        Wait.until(
                "the handover",
                POLL_INTERVAL,
                () -> awa.failover()
                        .leaderOf(LEADERSHIP)
                        .filter(holder -> awa.status().leader().equals(Optional.of(holder)) == onRaftLeader)
                        .isPresent());
        return enter(awa);
    }

    private static boolean isComplete(ClusterStatus status) {
        return status.quorum()
                && status.voters().size() == CLUSTER_SIZE
                && status.nodes().stream()
                                .filter(node -> node.state() == NodeState.ONLINE)
                                .count()
                        == CLUSTER_SIZE
                && status.leaderships().stream()
                        .anyMatch(leadership -> leadership.candidates().size() == CLUSTER_SIZE);
    }
}
