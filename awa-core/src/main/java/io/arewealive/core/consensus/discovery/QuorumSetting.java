package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.QuorumRule;

/** The values of {@code awa.discovery.quorum}. */
public enum QuorumSetting {
    DATABASE,
    MIXED,
    INSTANCES;

    /** Returns the quorum rule for this number of voters. */
    public QuorumRule ruleFor(int voters) {
        if (this == INSTANCES) {
            return QuorumRule.MAJORITY;
        }
        return this == MIXED && voters > 1 ? QuorumRule.WHEEL : QuorumRule.DATABASE;
    }
}
