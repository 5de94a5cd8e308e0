package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Separates the leader of a service from the other instances, which run on separate hosts: in both directions, in one direction, or by a
 * firewall that resets connections. One instance continues as the leader, and there are never two.
 */
@Tag("netns")
@Tag("C2")
@Tag("C3")
@Tag("C4")
@Tag("C18")
class CutOffLeaderIT {

    private static final int CUTS = Integer.getInteger("test.faults", 10);

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path home;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    private enum Cut {
        BOTH_WAYS {
            @Override
            void between(Namespaces network, int leader, int other) {
                network.cut(leader, other);
            }
        },
        OUTGOING {
            @Override
            void between(Namespaces network, int leader, int other) {
                network.cutOneWay(leader, other);
            }
        },
        INCOMING {
            @Override
            void between(Namespaces network, int leader, int other) {
                network.cutOneWay(other, leader);
            }
        },
        RESET {
            @Override
            void between(Namespaces network, int leader, int other) {
                network.reset(leader, other);
            }
        };

        abstract void between(Namespaces network, int leader, int other);
    }

    /** Two instances have a tie-breaker that both of them reach, so the same instance may remain the leader. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void neverHasTwoLeadersWhenLeaderIsCutOff(int size) throws IOException {
        try (var network = new Namespaces(size);
                Service service = start(size, network)) {
            for (int i = 1; i <= CUTS; i++) {
                int leader = service.awaitLeader();
                Cut cut = Cut.values()[random.nextInt(Cut.values().length)];
                service.numbers().stream()
                        .filter(number -> number != leader)
                        .forEach(number -> cut.between(network, leader, number));
                OneLeaderIT.pause(OneLeaderIT.LONGER_THAN_A_LEASE);
                int next = service.awaitLeader();
                assertTrue(next != leader || size == 2, () -> "web-" + leader + " is leader without a quorum");
                if (random.nextBoolean()) {
                    service.awaitRuns(1);
                }
                network.heal();
                System.out.printf("%d: %s %d; %s%n", i, cut, leader, service.acts());
                if (random.nextInt(3) > 0) {
                    service.awaitRedundancy();
                }
                assertEquals(List.of(), service.acts().violations(), () -> "seed " + seed);
            }
        }
    }

    private Service start(int size, Namespaces network) throws IOException {
        return size == 2
                ? Service.start(
                        home, size, network, "awa.tie-breaker=file:" + Files.createDirectory(home.resolve("mounted")))
                : Service.start(home, size, network);
    }
}
