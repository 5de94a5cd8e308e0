package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.registry.AlertSuppression;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.MonitoredService;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.fleet.service.ServiceEvents.CurrentState;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Monitors those services and instances that are assigned to this node, and writes changes of their state to the cluster. The thread sleeps
 * while there are none.
 */
public final class ServiceMonitor implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROVIDER_TIMEOUT = Duration.ofSeconds(30);
    /** Stands for a cause that has ended recently and still suppresses alerts for a moment. */
    private static final Optional<String> RECENT_CAUSE = Optional.of("");

    /** For this time after the first node began to monitor, new services cause no event. */
    private static final Duration STARTUP_PERIOD = Duration.ofMinutes(1);

    private final Threads threads;
    private final ControllerContext context;
    private final Predicate<String> mayStop;
    private final Set<String> configured;
    private final Map<String, ServiceDefinition> added = new ConcurrentHashMap<>();
    private final Map<String, DefinitionSource> sources = new ConcurrentHashMap<>();
    private final Queue<Runnable> pendingChanges = new ConcurrentLinkedQueue<>();
    /** The monitored resources by key. Other threads read them to find the actions of this node. */
    private final Map<String, MonitoredService> monitored = new ConcurrentHashMap<>();

    private final Map<String, List<ServiceDefinition>> definitionsBySource = new HashMap<>();
    /** The revision of the desired state of each resource, by key. */
    private final Map<String, Long> desiredStateRevisions = new HashMap<>();

    private final FailureCrossCheck crossCheck = new FailureCrossCheck();
    private final ProbeScheduler scheduler;
    private final Thread thread;
    private final Set<String> writing = new HashSet<>();
    private volatile boolean idle;
    private volatile boolean closing;

    /**
     * Starts the monitoring thread.
     *
     * @param definitions the definitions in this node's settings
     * @param stored the sources of definitions in the store
     * @param mayStop whether the machine with a name may stop without a request
     */
    public ServiceMonitor(
            Threads threads,
            List<ServiceDefinition> definitions,
            List<DefinitionSource> stored,
            Predicate<String> mayStop,
            ControllerContext context) {
        this.threads = threads;
        this.mayStop = mayStop;
        this.context = context;
        this.configured = definitions.stream().map(ServiceDefinition::key).collect(Collectors.toUnmodifiableSet());
        for (int i = 0; i < stored.size(); i++) {
            sources.put("/" + i, stored.get(i)); // which cannot be the name of a provider
        }
        definitions.forEach(this::startMonitoring);
        this.thread = threads.restarting("awa-service-monitor-" + threads.node(), this::run);
        this.scheduler = new ProbeScheduler(threads, context.nanos(), context.wall(), () -> LockSupport.unpark(thread));
        thread.start();
    }

    /** See {@link io.arewealive.heartbeat.Monitoring#addService}. */
    public Registration add(Service service, Probe probe) {
        var definition = new ServiceDefinition(service, probe);
        String key = definition.key();
        if (configured.contains(key)) {
            throw new IllegalArgumentException(
                    "the settings of this node already contain a service " + service.name() + "; choose another name");
        }
        if (configured.size() + added.size() >= ProbeScheduler.MAX_SERVICES && !added.containsKey(key)) {
            throw new IllegalArgumentException("this node already monitors " + ProbeScheduler.MAX_SERVICES
                    + " services, the maximum; close one of them first");
        }
        added.put(key, definition);
        writeStates(() -> startMonitoring(definition));
        return () -> {
            if (added.remove(key, definition)) {
                writeStates(() -> stopMonitoring(key));
            }
        };
    }

    /** See {@link io.arewealive.heartbeat.Monitoring#addMachines}. */
    public Registration add(String name, InstanceProvider provider, Duration interval) {
        var provided = new ProviderInstances(name, provider, interval, context);
        Registration asked = add(
                Service.named(name).withKind("instances", "provider").withInterval(interval, PROVIDER_TIMEOUT, 0),
                provided);
        sources.put(name, provided);
        return () -> {
            sources.remove(name, provided);
            asked.close();
        };
    }

    /** Returns the definition of a service or an instance that this node knows, by its key. Thread-safe. */
    public Optional<ServiceDefinition> find(String key) {
        return Optional.ofNullable(monitored.get(key)).map(MonitoredService::definition);
    }

    /** Wakes the monitoring thread if it has nothing to do and the store contains definitions. Returns immediately. Thread-safe. */
    public void snapshotChanged() {
        if (idle) {
            RecordSnapshot records = context.records().snapshot();
            if (records.hasAny(ServiceRecords.DEFINITIONS) || records.hasAny(ServiceRecords.CHECKS)) {
                LockSupport.unpark(thread);
            }
        }
    }

    private void writeStates(Runnable change) {
        pendingChanges.add(change);
        LockSupport.unpark(thread);
    }

    private void startMonitoring(ServiceDefinition definition) {
        stopMonitoring(definition.key());
        monitored.put(definition.key(), new MonitoredService(definition));
    }

    private void stopMonitoring(String key) {
        desiredStateRevisions.remove(key);
        MonitoredService former = monitored.remove(key);
        if (former != null) {
            scheduler.setResponsible(former, false);
        }
    }

    private void run() {
        long looked = context.nanos().getAsLong() - INTERVAL.toNanos();
        while (!closing) {
            for (Runnable change = pendingChanges.poll(); change != null; change = pendingChanges.poll()) {
                change.run();
                looked = context.nanos().getAsLong() - INTERVAL.toNanos();
            }
            long now = context.nanos().getAsLong();
            if (scheduler.takeNewResults() || now - looked >= INTERVAL.toNanos()) {
                looked = now;
                NodeSnapshot snapshot = context.snapshot().get();
                if (snapshot.joined() && snapshot.status().quorum() && update(snapshot) && pendingChanges.isEmpty()) {
                    sleep(); // until there is a service
                    if (Thread.interrupted()) {
                        return;
                    }
                    continue;
                }
            }
            long next = Math.min(scheduler.processDue(), looked + INTERVAL.toNanos());
            LockSupport.parkNanos(this, Math.max(0, next - context.nanos().getAsLong()));
            if (Thread.interrupted()) {
                return;
            }
        }
    }

    private void sleep() {
        idle = true;
        LockSupport.park(this);
        idle = false;
    }

    /**
     * Compares the stored records with the results of the probes and writes the differences. Returns whether there is nothing to monitor.
     */
    private boolean update(NodeSnapshot snapshot) {
        // Read before the definitions, so that results of an older definition never overwrite a newer record.
        RecordSnapshot all = context.records().snapshot();
        RegistrySnapshot records = RegistrySnapshot.of(all);
        sources.forEach((name, source) ->
                isolated("the reading of definitions to monitor", () -> follow(name, source.definitions(all))));
        definitionsBySource.keySet().stream()
                .filter(name -> !sources.containsKey(name))
                .toList()
                .forEach(name -> {
                    follow(name, List.of());
                    definitionsBySource.remove(name);
                });
        ClusterStatus status = snapshot.status();
        Optional<StoredRecord<Prober>> own =
                Optional.ofNullable(records.probers().get(status.viewerId().toString()));
        Set<String> known = own.flatMap(StoredRecord::record)
                .<Set<String>>map(Prober::services)
                .orElse(Set.of());
        if (!known.equals(monitored.keySet())
                || own.flatMap(StoredRecord::record)
                        .filter(said -> !said.actions().equals(actions())
                                || !said.fingerprints().equals(fingerprints())
                                || !said.unreachable().equals(Optional.of(unreachable())))
                        .isPresent()) {
            writeProber(status, own.flatMap(StoredRecord::record));
            return false;
        }
        List<Prober> available = records.availableProbers(status);
        Optional<Prober> first = available.stream().min(Comparator.comparing(Prober::node));
        if (records.probers().isEmpty()
                || first.filter(prober -> prober.node().equals(status.viewerId()))
                        .isPresent()) {
            isolated("the deletion of obsolete states", () -> deleteObsolete(records, status));
        }
        monitored.forEach((each, service) -> {
            boolean isTurn = Prober.of(each, available)
                    .filter(prober -> prober.node().equals(status.viewerId()))
                    .isPresent();
            scheduler.setResponsible(service, isTurn);
            if (isTurn
                    && service.results().confirmed().isEmpty()
                    && available.stream().anyMatch(other -> other.cannotReach(each))) {
                service.results().expectChange(); // the retries were made by another node
                scheduler.probeSoon(service);
            }
            long desiredRevision = Optional.ofNullable(records.desiredStates().get(each))
                    .map(StoredRecord::revision)
                    .orElse(0L);
            Long former = desiredStateRevisions.put(each, desiredRevision);
            if (former != null
                    && former != desiredRevision
                    && service.definition().level() != Level.CHECKS) { // a probe of a check may run its action
                scheduler.probeNow(service);
            }
            if (isTurn) {
                isolated("the monitoring of " + each, () -> writeStates(service, records, status, available));
                endStopIfStarted(each, records, desiredRevision);
            }
        });
        return monitored.isEmpty()
                && (records.states().isEmpty() || !records.probers().isEmpty());
    }

    /** A requested stop must not excuse the crash of a service that was then started by hand, or by a reboot. */
    private void endStopIfStarted(String key, RegistrySnapshot records, long desiredRevision) {
        DesiredServiceState desired = records.desiredState(key);
        boolean isStarted = desired.stopped()
                && Optional.ofNullable(records.states().get(key))
                        .filter(stored -> stored.revision() > desiredRevision)
                        .flatMap(StoredRecord::record)
                        .filter(ServiceRecord::responds)
                        .isPresent();
        if (isStarted) {
            write(
                    ServiceRecords.DESIRED_STATES.key(key),
                    records.desiredStateWrite(key, desired.stopped(false)),
                    Optional.empty());
        }
    }

    /** Runs a part of an update. Its failure is shown in the status, and the other parts continue. */
    private void isolated(String what, Runnable part) {
        threads.reportingFailures(what, part).run();
    }

    /** Applies the changes of a source. Definitions in the settings and those of the application take precedence. */
    @SuppressWarnings("ReferenceEquality") // a source returns the same list while nothing has changed
    private void follow(String source, List<ServiceDefinition> definitions) {
        List<ServiceDefinition> before = definitionsBySource.getOrDefault(source, List.of());
        if (before == definitions) {
            return;
        }
        Set<String> keys = definitions.stream().map(ServiceDefinition::key).collect(Collectors.toSet());
        before.stream()
                .map(ServiceDefinition::key)
                .filter(key -> !keys.contains(key) && isFree(key))
                .forEach(this::stopMonitoring);
        definitions.stream()
                .filter(definition -> isFree(definition.key()))
                .filter(definition -> find(definition.key())
                        .filter(known -> known.isEquivalent(definition))
                        .isEmpty())
                .forEach(this::startMonitoring);
        definitionsBySource.put(source, definitions);
    }

    private boolean isFree(String key) {
        return !configured.contains(key) && !added.containsKey(key);
    }

    private void writeProber(ClusterStatus status, Optional<Prober> before) {
        String key = ServiceRecords.PROBERS.key(status.viewerId().toString());
        Instant since = before.map(Prober::since).orElseGet(context.wall());
        write(
                key,
                monitored.isEmpty()
                        ? new KvWrite.Unset(key)
                        : new KvWrite.Set(
                                key,
                                ServiceRecords.PROBERS.write(new Prober(
                                        status.viewerId(),
                                        status.viewer(),
                                        since,
                                        new TreeSet<>(monitored.keySet()),
                                        actions(),
                                        fingerprints(),
                                        Optional.of(unreachable()))),
                                0),
                Optional.empty());
    }

    private SortedSet<String> unreachable() {
        return crossCheck.unreachable(context.nanos().getAsLong());
    }

    private SortedMap<String, List<String>> actions() {
        SortedMap<String, List<String>> available = new TreeMap<>();
        monitored.forEach((key, service) -> {
            if (!service.definition().actions().isEmpty()) {
                available.put(key, service.definition().actionNames());
            }
        });
        return available;
    }

    private SortedMap<String, String> fingerprints() {
        SortedMap<String, String> all = new TreeMap<>();
        monitored.forEach((key, service) -> {
            if (service.definition().level() != Level.CHECKS // they are the same on all nodes
                    && !service.definition().fingerprint().isEmpty()) {
                all.put(key, service.definition().fingerprint());
            }
        });
        return all;
    }

    private void writeStates(
            MonitoredService service, RegistrySnapshot records, ClusterStatus status, List<Prober> available) {
        ServiceDefinition definition = service.definition();
        String key = definition.key();
        Optional<StoredRecord<ServiceRecord>> stored =
                Optional.ofNullable(records.states().get(key));
        Optional<Finding> finding = service.results().confirmed();
        if (finding.isEmpty()) {
            return;
        }
        Instant at = context.wall().get();
        Optional<ServiceRecord> before = stored.flatMap(StoredRecord::record);
        StateCode code = finding.get().code();
        boolean isSame = before.filter(known -> known.code() == code).isPresent();
        if (crossCheck.isHandedOver(
                definition,
                code,
                before,
                status.viewerId(),
                available,
                context.nanos().getAsLong())) {
            return;
        }
        Optional<MonitoredService> dependency = dependency(service);
        if (code != StateCode.RUNNING
                && !isSame
                && dependency.filter(other -> !other.isKnownSince(service)).isPresent()) {
            scheduler.probeSoon(dependency.get()); // it may be the reason
            return;
        }
        Optional<String> cause = code == StateCode.RUNNING
                ? Optional.empty()
                : dependency
                        .filter(MonitoredService::isFailed)
                        .map(other -> AlertSuppression.failedDependency(
                                definition.info().cluster()))
                        .or(() -> AlertSuppression.findCause(
                                key, definition.info().host(), records, status, at));
        boolean isOver = service.isCauseSettled(
                isSame ? cause : RECENT_CAUSE, context.nanos().getAsLong());
        if (isSame && !isOver && before.filter(ServiceRecord::suppressed).isPresent()) {
            cause = RECENT_CAUSE; // the problem may be about to end
        }
        service.confirmed(code, before, cause.isPresent(), at);
        boolean isUnexpected = definition.level() == Level.INSTANCES
                && !mayStop.test(definition.name())
                && before.isPresent()
                && before.get().stopsUnexpectedly(code, cause);
        var moment = new CurrentState(
                definition.level(),
                definition.name(),
                definition.info(),
                finding.get(),
                service.flapping(),
                at,
                isUnexpected);
        boolean isTold = definition.level() == Level.CHECKS ? code != StateCode.RUNNING : !isStartingUp(records, at);
        ServiceEvents.of(before, moment, isTold, cause)
                .filter(events -> before.isEmpty()
                        || events.notice().isPresent()
                        || service.mayRewrite(
                                before.get(), events.record(), context.nanos().getAsLong()))
                .ifPresent(events -> write(
                        key,
                        ServiceRecords.STATES.writeAt(
                                stored.map(StoredRecord::revision).orElse(0L), key, events.record()),
                        events.notice()));
    }

    /** Returns the check that this one depends on. */
    private Optional<MonitoredService> dependency(MonitoredService service) {
        String dependency = service.definition().info().cluster();
        return service.definition().level() == Level.CHECKS && !dependency.isEmpty()
                ? Optional.ofNullable(monitored.get(new LocalCheck(
                                dependency,
                                LocalCheck.of(service.definition().key()).node())
                        .key()))
                : Optional.empty();
    }

    private static boolean isStartingUp(RegistrySnapshot records, Instant now) {
        return records.probers().values().stream()
                .flatMap(read -> read.record().stream())
                .map(Prober::since)
                .min(Comparator.naturalOrder())
                .filter(first -> first.isBefore(now.minus(STARTUP_PERIOD)))
                .isEmpty();
    }

    /** Deletes the records of nodes that are not in the node table, and of services that no node knows. */
    private void deleteObsolete(RegistrySnapshot records, ClusterStatus status) {
        Set<NodeId> nodes = status.nodes().stream().map(NodeStatus::id).collect(Collectors.toSet());
        Set<String> known = records.scheduledCheckKeys(status);
        records.probers().forEach((id, read) -> {
            if (read.record().filter(prober -> nodes.contains(prober.node())).isPresent()) {
                read.record().get().services().stream()
                        .filter(each -> Level.of(each) != Level.CHECKS)
                        .forEach(known::add);
            } else {
                write(
                        ServiceRecords.PROBERS.key(id),
                        ServiceRecords.PROBERS.deleteAt(read.revision(), id),
                        Optional.empty());
            }
        });
        records.states().forEach((key, read) -> {
            if (!known.contains(key)) {
                write(
                        key,
                        ServiceRecords.STATES.deleteAt(read.revision(), key),
                        read.record().flatMap(record -> ServiceEvents.removed(key, record)));
            }
        });
        records.desiredStates().forEach((key, read) -> {
            if (!known.contains(key)) {
                write(
                        ServiceRecords.DESIRED_STATES.key(key),
                        ServiceRecords.DESIRED_STATES.deleteAt(read.revision(), key),
                        Optional.empty());
            }
        });
    }

    /** Submits a write unless one for the same key is in progress. The next update sees its outcome. */
    private void write(String what, KvWrite write, Optional<ClusterEventDraft> notice) {
        synchronized (writing) {
            if (!writing.add(what)) {
                return;
            }
        }
        Command command = notice.<Command>map(
                        draft -> new Command.WriteAndPublish(new KvWrite.All(List.of(write)), List.of(draft)))
                .orElseGet(() -> new Command.Write(write));
        context.store().submit(command, WRITE_TIMEOUT, outcome -> {
            synchronized (writing) {
                writing.remove(what);
            }
        });
    }

    /** Stops monitoring. Waits up to 5 s for the monitoring thread, but not for running probes. */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        Threads.join(thread, WRITE_TIMEOUT);
        scheduler.close();
    }
}
