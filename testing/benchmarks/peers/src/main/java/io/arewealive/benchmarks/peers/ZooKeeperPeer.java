package io.arewealive.benchmarks.peers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** A ZooKeeper server in the working directory. Its limits are those of the shipped sample configuration, but at least five seconds. */
public final class ZooKeeperPeer {

    private static final int MIN_LIMIT_MILLIS = 5_000;

    private ZooKeeperPeer() {}

    /**
     * Arguments: the number of the server, the tick time in milliseconds, the client port, and HOST:PORT:PORT of all servers, separated by
     * commas.
     */
    public static void main(String... args) throws Exception {
        System.setProperty("zookeeper.admin.enableServer", "false");
        Path data = Files.createDirectories(Path.of("data")).toAbsolutePath();
        Files.writeString(data.resolve("myid"), args[0]);
        int tick = Integer.parseInt(args[1]);
        var settings = new Properties();
        settings.setProperty("tickTime", args[1]);
        settings.setProperty("initLimit", Integer.toString(Math.max(10, MIN_LIMIT_MILLIS / tick)));
        settings.setProperty("syncLimit", Integer.toString(Math.max(5, MIN_LIMIT_MILLIS / tick)));
        settings.setProperty("dataDir", data.toString());
        settings.setProperty("clientPort", args[2]);
        settings.setProperty("clientPortAddress", "127.0.0.1");
        String[] servers = args[3].split(",", -1);
        for (int i = 0; i < servers.length; i++) {
            settings.setProperty("server." + (i + 1), servers[i]);
        }
        var config = new QuorumPeerConfig();
        config.parseProperties(settings);
        var server = new Thread(() -> run(config), "server");
        server.start();
        PeerProtocol.awaitEndOfInput();
    }

    private static void run(QuorumPeerConfig config) {
        try {
            new QuorumPeerMain().runFromConfig(config);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }
}
