package io.arewealive.core.consensus.liveness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.node.NodeId;
import java.util.zip.CRC32;

/**
 * Rendezvous hashing: assigns a key to the node with the highest score for that key. All nodes compute the same result.
 */
public final class RendezvousHash {

    private static final int HALF = 33;

    private RendezvousHash() {}

    /** Returns the score of a node for a string key. */
    public static long of(String thing, NodeId node) {
        var sum = new CRC32();
        sum.update((thing + "/" + node).getBytes(UTF_8));
        return mix(sum.getValue());
    }

    /** Returns the score of a node for a key that is itself a node id. */
    public static long of(NodeId key, NodeId node) {
        return of(key.value().hashCode(), node);
    }

    /** Returns the score of a node for a numeric key. */
    public static long of(long key, NodeId node) {
        return mix(mix(key) + node.value().hashCode());
    }

    /**
     * Mixes the bits of a checksum with the finalizer of MurmurHash3 (Austin Appleby), after which every bit depends on
     * all others. Without this step, the checksums of strings that differ in the same position would differ in the same
     * bits, so one of three nodes might never get the highest score.
     */
    private static long mix(long sum) {
        long mixed = (sum ^ (sum >>> HALF)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> HALF)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> HALF);
    }
}
