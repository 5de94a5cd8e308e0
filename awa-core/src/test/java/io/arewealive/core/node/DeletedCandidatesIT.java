package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.OperatorAccess;
import io.arewealive.kv.KvValue;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The candidate records that crashed nodes leave behind. No running node is a candidate for anything. */
class DeletedCandidatesIT {

    @TempDir
    Path directory;

    @Test
    void recordLastsAsLongAsItsNodeIsInTheNodeTable() {
        try (var cluster = new TestCluster(directory, Transport.TCP)) {
            int port = Ports.free();
            Awa awa = cluster.start("a", port, true, port);
            cluster.awaitConverged("a");
            cluster.start("b", Ports.free(), false, port);
            NodeId offline = cluster.start("c", Ports.free(), false, port).id();
            cluster.awaitConverged("a", "b", "c");
            cluster.node("c").close();
            awaiting().until(() -> !cluster.sees("a", "c", NodeState.ONLINE));

            String ofOfflineNode = store(awa, offline, "c");
            String ofPreviousNamesake = store(awa, NodeId.random(), "b");

            awaiting().until(() -> awa.keyValue().getText(ofPreviousNamesake).isEmpty());
            awaiting().until(() -> candidates(awa), List.of(List.of("c"))::equals);

            awa.nodes().delete(offline, false).orElseThrow();

            awaiting().until(() -> awa.keyValue().getText(ofOfflineNode).isEmpty());
            awaiting().untilAsserted(() -> assertEquals(List.of(), candidates(awa)));
        }
    }

    private static List<List<String>> candidates(Awa awa) {
        return awa.status().leaderships().stream()
                .map(LeadershipStatus::candidates)
                .toList();
    }

    private static String store(Awa awa, NodeId node, String name) {
        String key = "awa/candidate/report/" + node;
        String record = "{'v':1,'node':'%s','name':'%s','priority':0}".formatted(node, name);
        ((OperatorAccess) awa)
                .unguardedKeyValue()
                .set(key, KvValue.of(record.replace('\'', '"')))
                .orElseThrow();
        return key;
    }
}
