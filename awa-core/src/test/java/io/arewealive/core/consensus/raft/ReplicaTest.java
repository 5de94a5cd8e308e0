package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.simulation.LocalCluster;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplicaTest {
    @Test
    void noticesConflictAtTheLastEntryOfItsSnapshot() {
        var replica = new Replica(
                LocalCluster.id(1),
                LocalCluster.RAFT,
                RecoveredState.forBootstrap(LocalCluster.id(1)),
                new Random(1),
                0);

        assertEquals(
                Replica.Merge.DAMAGED, replica.merge(0, 0, List.of(new Entry(1, 2, Entry.Kind.NOOP, Bytes.EMPTY))));
    }
}
