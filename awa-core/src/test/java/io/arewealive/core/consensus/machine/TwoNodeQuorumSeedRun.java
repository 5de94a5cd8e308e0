package io.arewealive.core.consensus.machine;

import java.util.Optional;
import java.util.function.LongFunction;

/** Like {@link KvSeedRun}, for two nodes with a tie-breaker. */
public final class TwoNodeQuorumSeedRun implements LongFunction<Optional<String>> {

    @Override
    public Optional<String> apply(long seed) {
        return KvChaos.findViolation(() -> KvChaos.runTwoNodes(seed));
    }
}
