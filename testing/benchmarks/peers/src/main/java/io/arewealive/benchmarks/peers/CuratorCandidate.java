package io.arewealive.benchmarks.peers;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** A ZooKeeper client that acts as the leader while it holds the leader latch of Curator. */
public final class CuratorCandidate {

    private static final int CLUSTER_SIZE = 3;
    private static final int POLL_INTERVAL_MILLIS = 20;
    private static final int RETRY_MILLIS = 50;
    private static final int CONNECT_MILLIS = 5_000;

    private CuratorCandidate() {}

    /** Arguments: the addresses of the servers, separated by commas, and the session timeout in milliseconds. */
    public static void main(String... args) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(
                args[0], Integer.parseInt(args[1]), CONNECT_MILLIS, new RetryForever(RETRY_MILLIS));
        client.start();
        var latch = new LeaderLatch(client, "/acting");
        latch.start();
        PeerProtocol.reportWhileLeader(latch::await, latch::hasLeadership);
        while (latch.getParticipants().size() < CLUSTER_SIZE) {
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
        PeerProtocol.printReady();
        PeerProtocol.awaitEndOfInput();
    }
}
