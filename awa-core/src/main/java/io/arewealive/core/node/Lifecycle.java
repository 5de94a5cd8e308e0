package io.arewealive.core.node;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.status.LocalState.Phase;
import java.util.Optional;

/** Tracks the phase of a node. Thread-safe. */
final class Lifecycle {

    private volatile boolean hasJoined;
    private volatile boolean isStopping;
    private volatile boolean hasFailed;
    private volatile Optional<FirstJoin> firstJoin = Optional.empty();

    /** Called before the loop starts. */
    void starting(FirstJoin join) {
        firstJoin = Optional.of(join);
    }

    /** Called by the loop with every snapshot that it publishes. */
    void published(NodeSnapshot snapshot) {
        if (snapshot.joined()) {
            hasJoined = true;
        }
        firstJoin.ifPresent(join -> join.published(snapshot));
    }

    boolean awaitsFirstJoin() {
        return firstJoin.map(FirstJoin::isPending).orElse(true);
    }

    boolean hasJoined() {
        return hasJoined;
    }

    void stopping() {
        isStopping = true;
    }

    void failed() {
        hasFailed = true;
    }

    Phase phase(NodeSnapshot latest) {
        if (hasFailed) {
            return Phase.FAILED;
        }
        if (isStopping) {
            return Phase.STOPPING;
        }
        return (hasJoined || latest.joined()) && latest.refusal().isEmpty() ? Phase.RUNNING : Phase.JOINING;
    }
}
