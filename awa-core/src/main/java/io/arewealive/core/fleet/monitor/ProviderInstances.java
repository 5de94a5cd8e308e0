package io.arewealive.core.fleet.monitor;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.probe.InstanceProbe;
import io.arewealive.core.fleet.probe.TcpProbe;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Instance;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Monitors the instances of a provider. The node that monitors the provider queries it and stores the result in {@code
 * awa/provider/NAME}. The reachability probes of the instances are spread over all nodes that have this provider.
 */
final class ProviderInstances implements Probe, DefinitionSource {

    /** The instances that a provider reported last, by the name of the provider. */
    static final RecordType<List<Instance>> RECORDS = RecordType.in(
            "provider/",
            (instances, fields) -> fields.putObjects(
                    "instances",
                    instances,
                    (instance, nested) -> nested.put("name", instance.name())
                            .put("code", instance.state().code())
                            .put("ip", instance.ip())),
            fields -> fields.objects("instances").stream()
                    .map(instance -> new Instance(
                            instance.text("name"),
                            instance.findText("ip"),
                            StateCode.find(instance.text("code")).orElse(StateCode.UNKNOWN)))
                    .toList());

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int RETRIES = 2;

    private final String name;
    private final InstanceProvider provider;
    private final Duration interval;
    private final ControllerContext context;
    private volatile Map<String, Instance> last = Map.of();
    private long revision = -1;
    private List<ServiceDefinition> definitions = List.of();

    /**
     * Creates the monitor for one provider.
     *
     * @param interval the time between two queries of the provider; the instances are probed at least every 10 s
     */
    ProviderInstances(String name, InstanceProvider provider, Duration interval, ControllerContext context) {
        this.name = name;
        this.provider = provider;
        this.interval = interval.compareTo(MAX_INTERVAL) < 0 ? interval : MAX_INTERVAL;
        this.context = context;
    }

    /** Queries the provider and stores the instances that it reports. */
    @Override
    public Finding look(Instant now, Duration timeout) throws Exception {
        List<Instance> reported = provider.list().stream()
                .sorted(Comparator.comparing(Instance::name))
                .toList();
        if (reported.size() > InstanceProvider.MAX_INSTANCES) {
            throw new IllegalStateException(
                    "it has " + reported.size() + " instances, but the maximum is " + InstanceProvider.MAX_INSTANCES);
        }
        if (!context.records().snapshot().find(RECORDS, name).equals(Optional.of(reported))) {
            var write = new KvWrite.Set(RECORDS.key(name), RECORDS.write(reported), 0);
            context.store().submit(new Command.Write(write), WRITE_TIMEOUT, outcome -> {});
        }
        return Finding.RUNNING;
    }

    /** Returns the instances that the provider reported last. */
    @Override
    public List<ServiceDefinition> definitions(RecordSnapshot records) {
        long now = records.revision(RECORDS, name);
        if (now != revision) {
            revision = now;
            last = records.find(RECORDS, name)
                    .<Map<String, Instance>>map(instances -> {
                        Map<String, Instance> byName = new TreeMap<>();
                        instances.forEach(instance -> byName.put(instance.name(), instance));
                        return byName;
                    })
                    .orElse(last);
            definitions = last.values().stream().map(this::definition).toList();
        }
        return definitions;
    }

    private ServiceDefinition definition(Instance instance) {
        String its = instance.name();
        Map<String, ServiceAction> actions =
                Map.of("start", unused -> provider.start(its), "stop", unused -> provider.stop(its));
        return new ServiceDefinition(
                Level.INSTANCES,
                Service.named(its)
                        .withKind("instance", name)
                        .withHost(instance.ip().orElse(""))
                        .withInterval(interval, TIMEOUT, RETRIES),
                new InstanceProbe((now, timeout) -> new Finding(state(its), Optional.empty()), reach(instance)),
                actions,
                ServiceDefinition.DEFAULT_ACTION_TIMEOUT);
    }

    /**
     * Returns the reachability probe of an instance. The provider is asked for the actual probe on first use, on the
     * probe thread, because the provider may fail or block.
     */
    private Probe reach(Instance instance) {
        var created = new AtomicReference<Probe>();
        return (now, timeout) -> {
            Probe probe = created.get();
            if (probe == null) {
                probe = provider.reach(instance, ssh(instance));
                created.set(probe);
            }
            return probe.look(now, timeout);
        };
    }

    private static Probe ssh(Instance instance) {
        return instance.ip()
                .<Probe>map(TcpProbe::ssh)
                .orElse((now, timeout) -> Finding.of(StateCode.PENDING, "it has no address"));
    }

    private StateCode state(String instance) {
        Instance known = last.get(instance);
        return known == null ? StateCode.UNKNOWN : known.state();
    }
}
