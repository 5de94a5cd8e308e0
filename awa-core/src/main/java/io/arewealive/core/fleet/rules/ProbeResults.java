package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.StateCode;
import java.util.Optional;

/**
 * Derives the confirmed state of a service from its probe results. The running state is confirmed immediately. Any
 * other state is confirmed only after the first failed probe and all retries have failed ("State Types", Nagios Core 4
 * documentation). For example, a service with two retries needs three failed probes in a row.
 */
final class ProbeResults {

    private final int retries;
    private Optional<Observation> confirmed = Optional.empty();
    private int unconfirmedResults;

    ProbeResults(int retries) {
        this.retries = retries;
    }

    void add(Observation finding) {
        if (matchesConfirmed(finding)) {
            confirmed = Optional.of(finding); // keep the latest result, because its detail may have changed
            unconfirmedResults = 0;
        } else if (finding.code() == StateCode.RUNNING || ++unconfirmedResults > retries) {
            confirmed = Optional.of(finding);
            unconfirmedResults = 0;
        }
    }

    /**
     * Called when an action changes the service. Discards the confirmed state, so that the next probe result is
     * accepted immediately, without retries.
     */
    void expectChange() {
        confirmed = Optional.empty();
        unconfirmedResults = retries;
    }

    private boolean matchesConfirmed(Observation finding) {
        return confirmed.filter(now -> now.code() == finding.code()).isPresent();
    }

    /** Returns whether the last result differs from the confirmed state and is not confirmed yet. */
    boolean isInDoubt() {
        return unconfirmedResults > 0;
    }

    /** Returns the last confirmed result; empty until there is one. */
    Optional<Observation> confirmed() {
        return confirmed;
    }
}
