package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;

/** @deprecated Use {@link Monitoring}. */
@Deprecated
public interface Heartbeat extends Monitoring {
    @Override
    Registration addService(Service service, Probe probe);

    @Override
    default Registration addProbeType(ProbeProvider provider) {
        return addKind(provider);
    }

    /** @deprecated Use {@link Monitoring#addProbeType}. */
    @Deprecated
    Registration addKind(ProbeProvider provider);

    @Override
    default Registration addChangeHandler(String name, Worker worker) {
        return addWorker(name, worker);
    }

    /** @deprecated Use {@link Monitoring#addChangeHandler}. */
    @Deprecated
    Registration addWorker(String name, Worker worker);

    @Override
    default Registration addMachines(String name, InstanceProvider provider, Duration interval) {
        return addInstances(name, provider, interval);
    }

    /** @deprecated Use {@link Monitoring#addMachines}. */
    @Deprecated
    Registration addInstances(String name, InstanceProvider provider, Duration interval);
}
