package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the effects of a step. Messages are held back until term and vote are on disk, and are sent only if they
 * still belong to the current term: a reply from an earlier term could contain a promise that no longer holds.
 */
final class RaftOutbox {

    private static final int MAX_HELD = 4096;

    private record Held(long term, RaftEffect effect) {}

    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private List<RaftEffect> effects = new ArrayList<>();

    void add(RaftEffect effect) {
        effects.add(effect);
    }

    void send(NodeId to, RaftMessage message) {
        hold(message.term(), new RaftEffect.Send(to, message));
    }

    void sendChunk(RaftEffect.SendSnapshotChunk chunk) {
        hold(chunk.term(), chunk);
    }

    /** Releases the messages that belong to this term and discards the others. */
    void release(long term) {
        for (Held each = held.poll(); each != null; each = held.poll()) {
            if (each.term() == term) {
                effects.add(each.effect());
            }
        }
    }

    /** Returns the effects to execute now. The caller owns the list. */
    List<RaftEffect> drain() {
        List<RaftEffect> drained = effects;
        effects = new ArrayList<>();
        return drained;
    }

    private void hold(long term, RaftEffect effect) {
        if (held.size() < MAX_HELD) {
            held.add(new Held(term, effect));
        }
    }
}
