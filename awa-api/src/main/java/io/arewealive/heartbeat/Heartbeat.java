package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;

/** @deprecated Use {@link Monitoring}. */
@Deprecated
public interface Heartbeat {
    /** See {@link Monitoring#addService}. */
    Registration addService(Service service, Probe probe);

    /** @deprecated Use {@link Monitoring#addProbeType}. */
    @Deprecated
    Registration addKind(ProbeProvider provider);

    /** @deprecated Use {@link Monitoring#addChangeHandler}. */
    @Deprecated
    Registration addWorker(String name, Worker worker);

    /** @deprecated Use {@link Monitoring#addMachines}. */
    @Deprecated
    Registration addInstances(String name, InstanceProvider provider, Duration interval);

    /** Returns a view with the current names. */
    default Monitoring asMonitoring() {
        return new MonitoringAdapter(this);
    }
}
