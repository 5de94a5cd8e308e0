package io.arewealive.core.fleet.registry;

import io.arewealive.check.CheckSeal;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.DesiredServiceState.Acknowledgement;
import io.arewealive.core.fleet.service.Fault;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Defines the record types in which monitored services, instances and checks are stored. */
public final class ServiceRecords {

    /**
     * The record type for the state that operators want a service, an instance or a check to be in, by resource key.
     */
    public static final RecordType<DesiredServiceState> DESIRED_STATES = RecordType.in(
            "wish/",
            (desired, fields) -> fields.put("stopped", desired.stopped())
                    .put("status", desired.role())
                    .putMaintenance(desired.maintenance())
                    .put("seenBy", desired.acknowledgement().map(Acknowledgement::by))
                    .put(
                            "seenSince",
                            desired.acknowledgement()
                                    .map(Acknowledgement::since)
                                    .map(Instant::toString)),
            fields -> new DesiredServiceState(
                    fields.findText("status"),
                    fields.flag("stopped", false),
                    fields.maintenance(),
                    fields.findText("seenBy").map(by -> new Acknowledgement(by, fields.time("seenSince")))));

    /**
     * The record type for services that are defined in the store instead of in a node's settings. A record holds the
     * service's settings, keyed by the last segment of the setting name.
     */
    public static final RecordType<Map<String, String>> DEFINITIONS = RecordType.in(
            "plan/",
            (settings, fields) -> fields.putObject("settings", nested -> settings.forEach(nested::put)),
            fields -> {
                RecordFields nested = fields.object("settings");
                Map<String, String> settings = new TreeMap<>();
                nested.names().forEach(key -> settings.put(key, nested.text(key)));
                return settings;
            });

    /** The record type for scheduled checks, by check name. */
    public static final RecordType<ScheduledCheck> CHECKS = RecordType.in(
            "checks/",
            (check, fields) -> fields.put("type", check.type())
                    .put("depends", check.depends())
                    .put("interval", check.interval())
                    .put("check", check.check())
                    .put("author", check.author())
                    .put("since", check.since())
                    .put("seal", check.seal().map(CheckSeal::id))
                    .put("expires", check.seal().map(seal -> seal.expires().toString()))
                    .put("signature", check.seal().map(CheckSeal::signature))
                    .putIfSet("nodes", check.nodes().patterns())
                    .put("repairs", check.repairs()),
            fields -> new ScheduledCheck(
                    fields.text("type"),
                    fields.text("depends"),
                    fields.duration("interval"),
                    fields.text("check"),
                    fields.text("author"),
                    fields.time("since"),
                    fields.findText("seal")
                            .map(id -> new CheckSeal(id, fields.time("expires"), fields.text("signature"))),
                    new NodeNames(fields.has("nodes") ? fields.texts("nodes") : List.of()),
                    fields.findText("repairs")));

    /** The record type that lists what each node can monitor, by node id. */
    public static final RecordType<Prober> PROBERS =
            RecordType.in("prober/", ServiceRecords::write, ServiceRecords::prober);

    /** The record type for the observed state of a service, an instance or a check, by resource key. */
    public static final RecordType<ServiceRecord> STATES = RecordType.in(
            "",
            (service, fields) -> putReplication(fields, service)
                    .put("ip", service.info().host())
                    .put("kind", service.info().kind())
                    .put("mode", service.info().mode())
                    .put("status", service.info().role())
                    .put("cluster", service.info().cluster())
                    .put("code", service.code().code())
                    .put("state", service.code().text())
                    .put("since", service.since())
                    .put("flapping", service.flapping())
                    .put("first", service.monitoredSince())
                    .put("quiet", service.suppressed())
                    .putIfSet("unexpected", service.hasStoppedUnexpectedly())
                    .putIfSet(
                            "presence",
                            service.presence() == implied(service.code(), service.problem())
                                    ? ""
                                    : Words.of(service.presence()))
                    .putIfSet("hadNode", service.ties().hasHadNode())
                    .putIfSet("switchable", service.ties().isSwitchable())
                    .putIfSet("port", service.ties().port())
                    .putIfSet("redis", service.ties().isRedis())
                    .put("previous", service.previous().map(StateCode::code))
                    .put("problem", service.problem()),
            fields -> new ServiceRecord(
                    new ServiceInfo(
                            fields.text("kind"),
                            fields.text("mode"),
                            fields.text("status"),
                            fields.text("cluster"),
                            fields.text("ip")),
                    StateCode.find(fields.text("code")).orElse(StateCode.UNKNOWN),
                    fields.time("since"),
                    fields.findText("previous").flatMap(StateCode::find),
                    fields.findText("problem"),
                    fields.flag("flapping"),
                    fields.time("first"),
                    fields.flag("quiet", false),
                    fields.flag("unexpected", false),
                    presence(fields),
                    new Ties(
                            fields.flag("hadNode", false),
                            fields.flag("switchable", false),
                            fields.text("port", ""),
                            fields.flag("redis", false)),
                    fields.findObject("replication").map(ServiceRecords::replication)));

    /** The record type for the automatic restarts of a service, by service key. */
    public static final RecordType<RestartRecord> RESTARTS = RecordType.in(
            "restarts/",
            (restarts, fields) -> fields.put("count", restarts.series().count())
                    .put("first", restarts.series().first())
                    .put("last", restarts.series().last())
                    .put("node", restarts.node())
                    .put("reason", restarts.reason()),
            fields -> new RestartRecord(
                    new FailureSeries(Math.max(1, fields.integer("count")), fields.time("first"), fields.time("last")),
                    fields.text("node"),
                    fields.text("reason")));

    private static final Map<Level, RecordType<ServiceRecord>> STATES_BY_LEVEL = Arrays.stream(Level.values())
            .collect(Collectors.toMap(Function.identity(), level -> STATES.below(level.key(""))));

    private ServiceRecords() {}

    private static RecordBuilder putReplication(RecordBuilder fields, ServiceRecord service) {
        service.replication()
                .ifPresent(record -> fields.putObject(
                        "replication",
                        nested -> nested.put("state", record.state())
                                .put("role", record.role())
                                .put("lasting", record.isLasting())
                                .put("checkedFor", record.checkedFor())));
        return fields;
    }

    private static ReplicationRecord replication(RecordFields fields) {
        return new ReplicationRecord(
                ReplicationState.of(fields.text("state")),
                fields.text("role"),
                fields.flag("lasting"),
                fields.number("checkedFor"));
    }

    /** Returns the type of the records that contain the states of one level, by the names of the resources. */
    static RecordType<ServiceRecord> statesOf(Level level) {
        return Objects.requireNonNull(STATES_BY_LEVEL.get(level));
    }

    private static Presence presence(RecordFields fields) {
        return fields.has("presence")
                ? fields.word("presence", Presence.class)
                : implied(StateCode.find(fields.text("code")).orElse(StateCode.UNKNOWN), fields.findText("problem"));
    }

    /**
     * Infers {@link ServiceRecord#presence} from the state code and the problem text. This is needed to read
     * stored records that were written before that field existed.
     */
    private static Presence implied(StateCode code, Optional<String> problem) {
        return problem.filter(text -> text.matches("the certificate .*is valid until .*"))
                        .isPresent()
                ? Presence.SERVING
                : Observation.of(new Finding(code, problem)).presence();
    }

    private static void write(Prober prober, RecordBuilder fields) {
        fields.put("name", prober.name())
                .put("since", prober.since())
                .put("services", List.copyOf(prober.services()))
                .put(
                        "settings", // one fingerprint per entry of "services", in the same order
                        prober.services().stream()
                                .map(key -> prober.fingerprints().getOrDefault(key, ""))
                                .toList())
                .putObject("actions", nested -> prober.actions().forEach(nested::put))
                .put("unreachable", List.copyOf(prober.unreachable().orElseGet(TreeSet::new)));
        prober.bindings()
                .ifPresent(bindings -> fields.put(
                                "local", // one value per entry of "services", in the same order
                                prober.services().stream()
                                        .map(key -> String.join(
                                                " ",
                                                new TreeSet<>(bindings.local().getOrDefault(key, Set.of()))))
                                        .toList())
                        .putObject("packages", nested -> bindings.packages().forEach(nested::put)));
        if (!prober.stored().isEmpty()) {
            fields.put("stored", List.copyOf(prober.stored()));
        }
        prober.faults()
                .ifPresent(faults -> fields.putObject(
                        "faults", nested -> faults.forEach((key, fault) -> nested.put(key, Words.of(fault)))));
    }

    private static Prober prober(RecordFields fields) {
        RecordFields actions = fields.object("actions");
        SortedMap<String, List<String>> actionsByKey = new TreeMap<>();
        actions.names().forEach(each -> actionsByKey.put(each, actions.texts(each)));
        List<String> services = fields.texts("services");
        List<String> settings = fields.texts("settings");
        SortedMap<String, String> fingerprints = new TreeMap<>();
        for (int i = 0; i < Math.min(services.size(), settings.size()); i++) {
            if (!settings.get(i).isEmpty()) {
                fingerprints.put(services.get(i), settings.get(i));
            }
        }
        return new Prober(
                new NodeId(UUID.fromString(fields.name())),
                fields.text("name"),
                fields.time("since"),
                new TreeSet<>(services),
                actionsByKey,
                fingerprints,
                fields.has("unreachable") ? Optional.of(new TreeSet<>(fields.texts("unreachable"))) : Optional.empty(),
                fields.has("local") ? Optional.of(bindings(fields, services)) : Optional.empty(),
                new TreeSet<>(fields.has("stored") ? fields.texts("stored") : List.of()),
                fields.findObject("faults").map(ServiceRecords::faults));
    }

    private static SortedMap<String, Fault> faults(RecordFields fields) {
        SortedMap<String, Fault> faults = new TreeMap<>();
        fields.names().forEach(key -> faults.put(key, fields.word(key, Fault.class)));
        return faults;
    }

    private static Prober.Bindings bindings(RecordFields fields, List<String> services) {
        List<String> words = fields.texts("local");
        Map<String, Set<String>> local = new HashMap<>();
        for (int i = 0; i < Math.min(services.size(), words.size()); i++) {
            if (!words.get(i).isEmpty()) {
                local.put(services.get(i), Set.copyOf(List.of(words.get(i).split(" ", -1))));
            }
        }
        RecordFields packages = fields.object("packages");
        return new Prober.Bindings(
                local, packages.names().stream().collect(Collectors.toMap(Function.identity(), packages::text)));
    }
}
