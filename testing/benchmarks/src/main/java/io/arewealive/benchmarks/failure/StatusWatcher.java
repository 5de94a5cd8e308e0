package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.EventRecorder;
import io.arewealive.event.EventType;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Prints the status of a server whenever it changes. Runs in the network namespace of the server, because its JMX port is not reachable
 * from outside. Reads the status after each relevant event, and every 50 ms.
 */
public final class StatusWatcher {

    private static final int POLL_INTERVAL_MILLIS = 50;
    private static final Object CHANGED = new Object();

    private StatusWatcher() {}

    /** Argument: the data directory of the server. */
    public static void main(String... args) throws IOException, InterruptedException {
        Properties credentials = AwaServerProcess.credentials(Path.of(args[0]));
        try (RemoteAwa remote = AwaServerProcess.connect(credentials);
                EventRecorder recorder = EventRecorder.connect(args[0], credentials)) {
            recorder.setListener(event -> {
                if (event.type() == EventType.NODE_STATUS || event.type() == EventType.LEADER) {
                    synchronized (CHANGED) {
                        CHANGED.notifyAll();
                    }
                }
            });
            String previous = "";
            while (true) {
                String current = format(remote.status());
                if (!current.equals(previous)) {
                    System.out.println(current);
                    System.out.flush();
                    previous = current;
                }
                synchronized (CHANGED) {
                    CHANGED.wait(POLL_INTERVAL_MILLIS);
                }
            }
        }
    }

    /** Formats a status, for example as {@code SHOWS synced quorum online db-1 db-2 offline db-3 end}. */
    private static String format(ClusterStatus status) {
        return "SHOWS " + (status.synced() ? "synced " : "behind ") + (status.quorum() ? "quorum" : "minority")
                + " online " + names(status, NodeState.ONLINE) + " offline " + names(status, NodeState.OFFLINE)
                + " end";
    }

    private static String names(ClusterStatus status, NodeState state) {
        return status.nodes().stream()
                .filter(node -> node.state() == state)
                .map(node -> node.name())
                .collect(Collectors.joining(" "));
    }
}
