package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is started as the first one again, without its data, must not bootstrap a second cluster. */
class SecondClusterIT {

    private static final Duration SOON = Duration.ofMinutes(1);

    /** The periodic search alone would reach the node in time in about half of the starts. */
    private static final int STARTS = 6;

    /** @param isListed whether the remaining node has the address in its settings; otherwise it only remembers a deleted member */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("A4")
    void remainingNodeReachesEveryStartOfTheFormerFirstNode(boolean isListed) throws Exception {
        List<Integer> ports = Ports.free(3);
        String first = "127.0.0.1:" + ports.get(0);
        Awa remaining;
        try (Awa a = node("a", ports.get(0)).first().start();
                Awa b = node("b", ports.get(1)).join(first).start()) {
            assertTrue(a.awaitJoined(SOON) && b.awaitJoined(SOON));
            remaining = node("c", ports.get(2))
                    .join(isListed ? first : "127.0.0.1:" + ports.get(1))
                    .start();
            awaiting().until(() -> remaining.status().voters().size() == 3);
        }
        try (remaining) {
            for (int i = 0; i < STARTS; i++) {
                try (Awa again = node("a", ports.get(0)).first().start()) {
                    awaiting()
                            .until(() -> again.refusal().isPresent()
                                    || again.status().quorum());
                    assertTrue(again.refusal().isPresent(), "a second cluster at start " + i);
                }
            }
        }
    }

    private static AwaBuilder node(String name, int port) {
        return Awa.builder().cluster("second").name(name).port(port).inMemory().set("awa.store", "none");
    }
}
