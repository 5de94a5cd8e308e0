package io.arewealive.core.node;

import io.arewealive.core.monitoring.handler.Workers;
import io.arewealive.core.monitoring.probe.ProbeTypes;
import io.arewealive.core.monitoring.probe.ServiceMonitor;
import io.arewealive.heartbeat.Heartbeat;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.Worker;
import io.arewealive.part.Registration;
import java.time.Duration;

/** Implements the registration of services, probes and workers of the public API. Contains no logic. */
@SuppressWarnings("deprecation") // it also serves callers of the former names
record CoreMonitoring(ServiceMonitor services, Workers workers, ProbeTypes probeTypes) implements Heartbeat {

    @Override
    public Registration addService(Service service, Probe probe) {
        return services.add(service, probe);
    }

    @Override
    @Deprecated
    public Registration addKind(ProbeProvider provider) {
        return probeTypes.add(provider);
    }

    @Override
    @Deprecated
    public Registration addInstances(String name, InstanceProvider provider, Duration interval) {
        return services.add(name, provider, interval);
    }

    @Override
    @Deprecated
    public Registration addWorker(String name, Worker worker) {
        return workers.add(name, worker);
    }
}
