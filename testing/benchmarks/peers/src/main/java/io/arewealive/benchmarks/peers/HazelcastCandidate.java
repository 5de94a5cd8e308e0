package io.arewealive.benchmarks.peers;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.io.IOException;

/**
 * A Hazelcast member that acts as the leader while it holds the lock of a map key. The open-source edition has no other lock. During a
 * network partition, two members can hold this one.
 */
public final class HazelcastCandidate {

    private static final int CLUSTER_SIZE = 3;
    private static final int POLL_INTERVAL_MILLIS = 20;

    private HazelcastCandidate() {}

    /** Arguments: the name, the port, the ports of all members, separated by commas, and {@code tuned} or {@code shipped}. */
    public static void main(String... args) throws IOException, InterruptedException {
        Config config = HazelcastPeer.config(args);
        if (args[3].equals("tuned")) {
            config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
            config.setProperty("hazelcast.max.no.heartbeat.seconds", "2");
            config.setProperty("hazelcast.connection.monitor.interval", "10");
            config.setProperty("hazelcast.connection.monitor.max.faults", "1");
        }
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(config);
        IMap<String, String> map = hazelcast.getMap("acting");
        PeerProtocol.reportWhileLeader(() -> map.lock("leader"), () -> true);
        while (hazelcast.getCluster().getMembers().size() < CLUSTER_SIZE) {
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        PeerProtocol.printReady();
        PeerProtocol.awaitEndOfInput();
    }
}
