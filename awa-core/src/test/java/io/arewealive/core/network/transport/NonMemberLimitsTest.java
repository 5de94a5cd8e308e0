package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("A20")
class NonMemberLimitsTest {

    private static final int SECONDS = 20;

    private final Queue<Runnable> later = new ArrayDeque<>();
    private final NonMemberLimits limits = new NonMemberLimits(later::add);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 10, 1_000})
    void limitsNonMembersToFifthOfCoreAndEachToQuarterOfThat(int peers) {
        long spent = 0;
        for (int period = 0; period < SECONDS * 10; period++) {
            for (int i = 0; i < 2_000; i++) {
                spent += limits.spend(i % peers, 250) ? 250 : 0;
            }
            later.remove().run();
        }

        long allowed = Math.min(200_000L, 50_000L * peers);
        assertTrue(spent <= allowed * (SECONDS + 1) + 250L * peers, spent + " of " + allowed);
        assertTrue(spent >= allowed * SECONDS, spent + " of " + allowed);
    }

    @Test
    void floodingPeerLeavesCapacityForOthers() {
        while (limits.spend("flood", 250)) {
            // until its share is used up
        }

        assertTrue(limits.spend("newcomer", 250));
    }

    @Test
    void schedulesNothingOnceThePeersAreGone() {
        limits.spend("a peer", 10_000);
        assertEquals(1, later.size());

        later.remove().run();
        later.remove().run();

        assertEquals(0, later.size());
    }
}
