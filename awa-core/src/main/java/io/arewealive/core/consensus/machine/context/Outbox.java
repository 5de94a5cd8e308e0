package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects the effects of a step and the inputs for Raft, and remembers when messages were sent. */
public final class Outbox {
    private static final long LONG_AGO_NANOS = Duration.ofHours(1).toNanos();

    private final StepClock clock;
    private final Map<NodeId, Long> lastSentNanos = new HashMap<>();
    private List<Effect> effects = new ArrayList<>();
    private List<RaftInput> raftInputs = new ArrayList<>();

    Outbox(StepClock clock) {
        this.clock = clock;
    }

    void emit(Effect effect) {
        effects.add(effect);
    }

    void send(NodeId to, Message message) {
        if (!(message instanceof Message.Ping || message instanceof Message.PingReply)) {
            lastSentNanos.put(to, clock.now().nanos());
        }
        effects.add(new Effect.Send(to, message));
    }

    /**
     * Emits an effect ahead of all other effects of this step, so that its result is already visible when the other
     * effects are executed.
     */
    public void emitFirst(Effect effect) {
        effects.add(0, effect);
    }

    /**
     * Returns when this node last sent the given node a message that serves as a heartbeat, or a time long ago if it
     * never did. Pings and their replies do not count. If they did, the next heartbeat to that node would be due at a
     * different time than the other heartbeats, and would need a step of its own.
     */
    public long lastSentNanos(NodeId node) {
        return lastSentNanos.getOrDefault(node, clock.startedNanos() - LONG_AGO_NANOS);
    }

    /** Keeps the send times of the matching nodes, and discards the rest. */
    public void retainSendTimes(Predicate<NodeId> isKept) {
        lastSentNanos.keySet().removeIf(isKept.negate());
    }

    public void toRaft(RaftInput input) {
        raftInputs.add(input);
    }

    public List<RaftInput> takeRaftInputs() {
        List<RaftInput> taken = raftInputs;
        raftInputs = new ArrayList<>();
        return taken;
    }

    public List<Effect> takeEffects(Epoch epoch) {
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        taken.replaceAll(effect -> inEpoch(effect, epoch));
        return taken;
    }

    private static Effect inEpoch(Effect effect, Epoch epoch) {
        if (effect instanceof Effect.Send send) {
            return new Effect.Send(send.to(), send.message().inEpoch(epoch));
        }
        return effect instanceof Effect.Broadcast all
                ? new Effect.Broadcast(all.message().inEpoch(epoch))
                : effect;
    }
}
