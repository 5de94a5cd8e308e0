package io.arewealive.core.node;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.execution.ShellAction;
import io.arewealive.core.fleet.monitor.DefinitionSource;
import io.arewealive.core.fleet.probe.CommandProbe;
import io.arewealive.core.fleet.probe.InstanceProbe;
import io.arewealive.core.fleet.probe.ObservingProbe;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.fleet.probe.RedisReplication;
import io.arewealive.core.fleet.probe.ReplicationProbe;
import io.arewealive.core.fleet.probe.SystemdUnits;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.Endpoint;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ServiceCommands;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.core.settings.keys.FormerNames;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the definitions of monitored services and instances from the configuration and from the key-value store. */
final class ServiceDefinitions implements DefinitionSource {

    private static final String DEFAULT_INTERVAL = "10s";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);
    private static final int DEFAULT_RETRIES = 2;

    private final Threads threads;
    private final ProbeContext context;
    private final ProbeTypes probeTypes;
    private final Duration defaultInterval;
    private SortedMap<String, StoredRecord<Map<String, String>>> read = Collections.emptySortedMap();
    private List<ServiceDefinition> stored = List.of();

    /**
     * Creates a reader of definitions.
     *
     * @param probeContext the resources of this node that probes may use
     */
    ServiceDefinitions(Threads threads, AwaConfig config, ProbeTypes kinds, ProbeContext probeContext) {
        this.threads = threads;
        this.probeTypes = kinds;
        this.context = probeContext;
        this.defaultInterval =
                Units.duration(config.setting("awa.heartbeat.interval").orElse(DEFAULT_INTERVAL));
    }

    /**
     * Returns a predicate that tests whether a machine name matches {@code awa.heartbeat.may-stop}. That setting lists
     * the machines that are expected to stop without a request, for example on a schedule.
     */
    static Predicate<String> mayStop(AwaConfig config) {
        List<String> names = List.of(
                config.setting("awa.heartbeat.may-stop").orElse("").strip().split("\\s*,\\s*", -1));
        return name -> names.contains(name) || names.contains("*");
    }

    /** Returns the definitions in the configuration of this node. */
    List<ServiceDefinition> of(AwaConfig config) {
        return Stream.concat(
                        ServiceSettings.of(config).stream().map(this::service),
                        ServiceSettings.instances(config).stream().map(this::instance))
                .toList();
    }

    /**
     * Returns the definitions in the key-value store, which apply to every node. Definitions that this node cannot
     * monitor are skipped and left to other nodes.
     */
    @Override
    public List<ServiceDefinition> definitions(RecordSnapshot records) {
        SortedMap<String, StoredRecord<Map<String, String>>> latest = records.all(ServiceRecords.DEFINITIONS);
        if (!latest.equals(read)) {
            List<ServiceDefinition> now = new ArrayList<>();
            latest.forEach((name, definition) -> definition.record().ifPresent(settings -> {
                try {
                    now.add(service(ServiceSettings.forAllNodes(name, FormerNames.withCurrentParts(settings))));
                } catch (IllegalArgumentException e) {
                    // Skip it: the definition was written by another version, or this node does not support the probe.
                } catch (Throwable e) { // thrown by the probe's provider
                    threads.failed("the definition of service " + name, "is skipped", e);
                }
            }));
            read = latest;
            stored = now;
        }
        return stored;
    }

    private ServiceDefinition service(ServiceSettings settings) {
        String kind = settings.find("kind").orElseGet(() -> settings.require("probe"));
        Duration timeout = actionTimeout(settings);
        var service = new Service(
                settings.name(),
                kind,
                settings.find("mode").orElse(kind),
                settings.find("role").orElse("na"),
                settings.find("cluster").orElse(""),
                settings.host(),
                settings.find("interval").map(Units::duration).orElse(defaultInterval),
                settings.find("timeout").map(Units::duration).orElse(DEFAULT_TIMEOUT),
                settings.find("retries").map(Integer::parseInt).orElse(DEFAULT_RETRIES));
        Probe probe = withReplication(probe(settings), settings);
        var commands = new ServiceCommands(settings);
        Set<String> local = new TreeSet<>(commands.localActions());
        if (commands.isLocalByDefault()) {
            local.add(Handling.BY_DEFAULT);
        }
        if (commands.isProbeLocal(probe instanceof ObservingProbe own && own.examinesOwnHost())) {
            local.add(Handling.PROBE);
        }
        Handling handling = Handling.ofService(local, commands.restarts(), commands.packageName())
                .withEndpoint(new Endpoint(settings.address(), settings.port()))
                .withRedis(settings.isRedis());
        List<String> units = commands.startedUnits();
        return new ServiceDefinition(Level.SERVICES, service, probe, actions(settings, timeout), timeout)
                .with(units.isEmpty() ? handling : handling.withUnits(new SystemdUnits(units, context.exec())))
                .withFingerprint(settings.fingerprint());
    }

    private static Duration actionTimeout(ServiceSettings settings) {
        return settings.find("action-timeout").map(Units::duration).orElse(ServiceDefinition.DEFAULT_ACTION_TIMEOUT);
    }

    private ServiceDefinition instance(ServiceSettings settings) {
        var service = Service.named(settings.name())
                .withKind("instance", "local")
                .withHost(settings.require("ip"))
                .withInterval(
                        settings.find("interval").map(Units::duration).orElse(defaultInterval),
                        settings.find("timeout").map(Units::duration).orElse(DEFAULT_TIMEOUT),
                        settings.find("retries").map(Integer::parseInt).orElse(DEFAULT_RETRIES));
        Probe provider = settings.find("status")
                .<Probe>map(line -> statusProbe(settings, line))
                .orElse((now, timeout) -> Finding.RUNNING);
        return new ServiceDefinition(
                        Level.INSTANCES,
                        service,
                        new InstanceProbe(provider, probe(settings)),
                        actions(settings, ServiceDefinition.DEFAULT_ACTION_TIMEOUT),
                        ServiceDefinition.DEFAULT_ACTION_TIMEOUT)
                .withFingerprint(settings.fingerprint());
    }

    /** Creates a probe from a shell command that exits with 0 while the instance is running. */
    private Probe statusProbe(ServiceSettings settings, String line) {
        var command = new CommandProbe(settings.name(), line);
        command.setContext(context);
        return (now, timeout) -> command.machineState(timeout);
    }

    private Probe probe(ServiceSettings settings) {
        return context.initialize(settings.probe(probeTypes.all()));
    }

    private Probe withReplication(Probe probe, ServiceSettings settings) {
        Optional<String> command = settings.find("replication");
        if (command.isPresent()) {
            return new ReplicationProbe(
                    probe, ReplicationProbe.command(settings.name(), command.get(), context.exec()));
        }
        return settings.isRedis() ? new ReplicationProbe(probe, new RedisReplication(settings)) : probe;
    }

    /** Returns the actions that this node can run for the service. */
    private Map<String, ServiceAction> actions(ServiceSettings settings, Duration timeout) {
        Map<String, ServiceAction> result = new TreeMap<>();
        new ServiceCommands(settings)
                .byAction()
                .forEach((action, line) -> result.put(
                        action, new ShellAction(action + " " + settings.name(), line, timeout, context.exec())));
        return result;
    }
}
