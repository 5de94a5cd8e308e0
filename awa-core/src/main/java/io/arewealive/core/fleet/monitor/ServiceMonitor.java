package io.arewealive.core.fleet.monitor;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs the {@link MonitorLoop} on a thread, which sleeps while there is nothing to monitor. Thread-safe. */
public final class ServiceMonitor implements AutoCloseable {

    /** The maximum number of services. */
    private static final int MAX_SERVICES = 1_000;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROVIDER_TIMEOUT = Duration.ofSeconds(30);

    private final ControllerContext context;
    private final String node;
    private final Set<String> configured;
    private final Map<String, ServiceDefinition> added = new ConcurrentHashMap<>();
    private final ElasticExecutor probeThreads;
    private final MonitorLoop loop;
    private final Thread thread;
    private volatile boolean idle;
    private volatile boolean closing;

    /**
     * Starts the monitoring thread.
     *
     * @param definitions the definitions in this node's settings
     * @param stored the sources of definitions in the store
     * @param mayStop tests whether the named machine may stop without a request
     */
    public ServiceMonitor(
            Threads threads,
            List<ServiceDefinition> definitions,
            List<DefinitionSource> stored,
            Predicate<String> mayStop,
            ControllerContext context) {
        this.context = context;
        this.node = threads.node();
        this.configured = definitions.stream().map(ServiceDefinition::key).collect(Collectors.toUnmodifiableSet());
        this.probeThreads = new ElasticExecutor(threads.factory("awa-probe-" + threads.node()), MAX_SERVICES, 0);
        this.thread = threads.restarting("awa-service-monitor-" + threads.node(), this::run);
        this.loop = new MonitorLoop(
                context,
                probeThreads,
                mayStop,
                () -> LockSupport.unpark(thread),
                (what, part) -> threads.reportingFailures(what, part).run());
        for (int i = 0; i < stored.size(); i++) {
            loop.addSource("/" + i, stored.get(i)); // the slash avoids a clash with provider names
        }
        definitions.forEach(loop::add);
        thread.start();
    }

    /** See {@link io.arewealive.heartbeat.Monitoring#addService}. */
    public Registration add(Service service, Probe probe) {
        var definition = new ServiceDefinition(service, probe);
        return add(ServiceHosts.isLoopback(service.host()) ? definition.with(Handling.ofInstance(node)) : definition);
    }

    private Registration add(ServiceDefinition definition) {
        String key = definition.key();
        if (configured.contains(key)) {
            throw new IllegalArgumentException("the settings of this node already contain a service "
                    + definition.name() + "; choose another name");
        }
        if (configured.size() + added.size() >= MAX_SERVICES && !added.containsKey(key)) {
            throw new IllegalArgumentException(
                    "this node already monitors " + MAX_SERVICES + " services, the maximum; close one of them first");
        }
        added.put(key, definition);
        loop.add(definition);
        return () -> {
            if (added.remove(key, definition)) {
                loop.remove(key);
            }
        };
    }

    /** See {@link io.arewealive.heartbeat.Monitoring#addMachines}. */
    public Registration add(String name, InstanceProvider provider, Duration interval) {
        var provided = new ProviderInstances(name, provider, interval, context);
        Registration asked = add(new ServiceDefinition(
                Service.named(name).withKind("instances", "provider").withInterval(interval, PROVIDER_TIMEOUT, 0),
                provided));
        loop.addSource(name, provided);
        return () -> {
            loop.removeSource(name, provided);
            asked.close();
        };
    }

    /** Returns the definition of a service or an instance that this node knows, by its key. */
    public Optional<ServiceDefinition> find(String key) {
        return loop.find(key);
    }

    /** Probes a target soon, unless it is known to be healthy. */
    public void refresh(String key) {
        loop.refresh(key);
    }

    /**
     * Wakes the monitoring thread if it is idle and the store contains service or check definitions. Returns
     * immediately.
     */
    public void snapshotChanged() {
        if (idle) {
            RecordSnapshot records = context.records().snapshot();
            if (records.hasAny(ServiceRecords.DEFINITIONS) || records.hasAny(ServiceRecords.CHECKS)) {
                LockSupport.unpark(thread);
            }
        }
    }

    private void run() {
        while (!closing && !Thread.interrupted()) {
            OptionalLong dueNanos = loop.step();
            idle = dueNanos.isEmpty();
            if (idle) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(
                        this, dueNanos.getAsLong() - context.nanos().getAsLong());
            }
            idle = false;
        }
    }

    /** Stops monitoring. Waits up to 5 s for the monitoring thread, but not for running probes. */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        Threads.join(thread, CLOSE_TIMEOUT);
        probeThreads.shutdownNow();
    }
}
