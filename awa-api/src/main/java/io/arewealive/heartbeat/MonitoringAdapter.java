package io.arewealive.heartbeat;

import io.arewealive.part.Registration;
import java.time.Duration;

/** Gives the current names to an implementation of the former ones. */
@SuppressWarnings("deprecation")
record MonitoringAdapter(Heartbeat former) implements Monitoring {
    @Override
    public Registration addProbeType(ProbeProvider provider) {
        return former.addKind(provider);
    }

    @Override
    public Registration addChangeHandler(String name, Worker worker) {
        return former.addWorker(name, worker);
    }

    @Override
    public Registration addMachines(String name, InstanceProvider provider, Duration interval) {
        return former.addInstances(name, provider, interval);
    }

    @Override
    public Registration addService(Service service, Probe probe) {
        return former.addService(service, probe);
    }
}
