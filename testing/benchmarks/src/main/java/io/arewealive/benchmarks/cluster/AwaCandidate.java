package io.arewealive.benchmarks.cluster;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A service that embeds a node and competes for a leadership; see {@link LeaderCandidates}.
 *
 * <p>Arguments: name, host, port, profile, data directory, directory of the TLS keys or {@code -}, and the addresses of all nodes,
 * separated by commas. A lease may follow. Exits when stdin is closed.
 */
public final class AwaCandidate {

    private static final int CLUSTER_SIZE = 3;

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
            awa.failover().leadership("acting").whileLeader(token -> {
                while (true) {
                    LeaderActivity.report();
                }
            });
            Wait.until("three candidates", Duration.ofMillis(20), () -> isComplete(awa.status()));
            System.out.println("READY");
            while (System.in.read() >= 0) {
                // input is ignored
            }
        }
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
