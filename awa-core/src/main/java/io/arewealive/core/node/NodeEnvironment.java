package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.failover.lease.CpuLimit;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.Mailbox;
import io.arewealive.core.runtime.MessageReceiver;
import io.arewealive.core.runtime.PendingCalls;
import io.arewealive.core.settings.AwaConfig;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The configuration and facilities that all components of one node share.
 *
 * @param nanos the monotonic clock
 * @param closeSequence closes the components in the reverse order of their creation
 */
record NodeEnvironment(
        AwaProvider.Plan plan,
        AwaConfig config,
        Wording wording,
        Threads threads,
        LongSupplier nanos,
        InstantSource wallClock,
        RandomGenerator random,
        CpuLimit cpuLimit,
        CloseSequence closeSequence,
        Lifecycle lifecycle,
        Mailbox mailbox,
        PendingCalls calls,
        MessageReceiver receiver) {

    String name() {
        return config.identity().name();
    }

    Now now() {
        return new Now(nanos.getAsLong(), wallClock.millis());
    }

    boolean isOn(String key) {
        return config.setting(key).filter("true"::equals).isPresent();
    }
}
