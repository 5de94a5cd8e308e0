package io.arewealive.core.fleet.probe;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;

/**
 * Probes an instance. The instance counts as running if its provider reports it as running and the instance is
 * reachable. If the provider reports it as running but the instance is not reachable, the state is pending.
 */
public final class InstanceProbe implements Probe {

    private final Probe provider;
    private final Probe reach;

    /**
     * Creates a probe.
     *
     * @param provider reports whether the instance should be running
     * @param reach determines whether the instance is reachable
     */
    public InstanceProbe(Probe provider, Probe reach) {
        this.provider = provider;
        this.reach = reach;
    }

    @Override
    public StateCode silent() {
        return StateCode.PENDING;
    }

    @Override
    public Finding look(Instant now, Duration timeout) throws Exception {
        Finding said = provider.look(now, timeout);
        if (said.code() != StateCode.RUNNING) {
            return said;
        }
        Finding reached = reach.look(now, timeout); // an exception also results in the pending state
        return reached.code() == StateCode.RUNNING
                ? reached
                : Finding.of(
                        StateCode.PENDING,
                        reached.detail().orElse(reached.code().text()));
    }
}
