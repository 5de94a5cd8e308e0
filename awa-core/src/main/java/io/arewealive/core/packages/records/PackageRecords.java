package io.arewealive.core.packages.records;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.failover.Failover;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The record types of packages. The record name is the package name. */
public final class PackageRecords {

    static final String DIRECTORY = "package/";
    private static final String FREEZE = "freeze";

    /** The definitions, which operators write. */
    public static final RecordType<PackageDefinition> DEFINITIONS = RecordType.in(
                    DIRECTORY,
                    (PackageDefinition definition, RecordBuilder fields) -> fields.put("start", definition.start())
                            .put("stop", definition.stop())
                            .put("status", definition.status())
                            .put("pace", definition.pace())
                            .put("prefer", definition.prefer())
                            .put("failback", definition.failback())
                            .put("restarts", definition.restarts().most())
                            .put("restartExpiry", definition.restarts().expiry())
                            .putObjects(
                                    "addresses",
                                    definition.addresses(),
                                    (address, nested) -> nested.put(
                                                    "ip", address.prefix().toString())
                                            .put("netdev", address.device()))
                            .put("scripted", definition.scripted())
                            .put("nodes", definition.nodes())
                            .put("before", definition.constraints().before())
                            .put("together", definition.constraints().together())
                            .put("apart", definition.constraints().apart())
                            .put("quorumLoss", definition.freezes() ? FREEZE : "stop")
                            .put("fence", definition.fences())
                            .putIfSet("watchdog", definition.watchdog())
                            .putIfSet("agentsFirst", definition.agentsFirst())
                            .putIfSet("ignoreLink", definition.ignoresLink())
                            .putIfSet(
                                    "ping", definition.ping().map(IpPrefix::ip).orElse("")),
                    PackageRecords::definition)
            .named("plan");

    /** The desired states, which operators write. */
    public static final RecordType<DesiredPackageState> DESIRED_STATES = RecordType.in(
                    DIRECTORY,
                    (DesiredPackageState desired, RecordBuilder fields) -> fields.put("run", desired.run())
                            .putObject("ban", nested -> new TreeMap<>(desired.ban()).forEach(nested::put))
                            .put("move", desired.move())
                            .putMaintenance(desired.rest())
                            .putIfSet("keepRunning", desired.keepsRunning()),
                    fields -> new DesiredPackageState(
                            fields.flag("run", true),
                            fields.findText("move"),
                            bans(fields),
                            fields.maintenance(),
                            fields.flag("keepRunning", false)))
            .named("wish");

    /** The last report of the node that runs each package, or ran it last. */
    public static final RecordType<PackageReport> REPORTS = RecordType.in(
                    DIRECTORY,
                    (PackageReport report, RecordBuilder fields) -> fields.put("state", report.state())
                            .put("node", report.node())
                            .put("token", report.token())
                            .put("since", report.since())
                            .put("why", report.why())
                            .put("problem", report.problem())
                            .put("before", report.before())
                            .putIfSet("missed", report.isMissed())
                            .putIfSet("trouble", report.stopFailureDigest())
                            .putIfSet("shell", report.stoppedDigest()),
                    fields -> new PackageReport(
                            fields.word("state", PackageState.class),
                            fields.text("node"),
                            fields.number("token"),
                            fields.time("since"),
                            fields.texts("why"),
                            fields.findText("problem"),
                            fields.findText("before"),
                            fields.flag("missed", false),
                            fields.text("trouble", ""),
                            fields.text("shell", "")))
            .named("state");

    private PackageRecords() {}

    private static PackageDefinition definition(RecordFields fields) {
        PackageDefinition defaults = PackageDefinition.DEFAULT;
        return new PackageDefinition(
                fields.duration("start", defaults.start()),
                fields.duration("stop", defaults.stop()),
                fields.duration("status", defaults.status()),
                fields.duration("pace", defaults.pace()),
                fields.texts("prefer"),
                fields.flag("failback", false),
                new RestartLimit(
                        fields.integer("restarts", 0), fields.duration("restartExpiry", RestartLimit.NONE.expiry())),
                fields.objects("addresses").stream()
                        .map(address ->
                                new ServiceAddress(IpPrefix.parse(address.text("ip")), address.findText("netdev")))
                        .toList(),
                fields.flag("scripted", true),
                fields.texts("nodes"),
                new PlacementConstraints(fields.texts("before"), fields.texts("together"), fields.texts("apart")),
                fields.text("quorumLoss", "").equals(FREEZE),
                fields.flag("fence", false),
                fields.flag("watchdog", false),
                fields.flag("agentsFirst", false),
                fields.flag("ignoreLink", false),
                fields.findText("ping").map(IpPrefix::parse));
    }

    private static Map<String, Instant> bans(RecordFields fields) {
        Map<String, Instant> bans = new TreeMap<>();
        fields.findObject("ban").ifPresent(nodes -> nodes.names().forEach(node -> bans.put(node, nodes.time(node))));
        return bans;
    }

    /**
     * Returns the sorted names of all defined packages. Keys without a valid package name are ignored, because any
     * client may write below the prefix.
     */
    public static List<String> names(RecordSnapshot records) {
        return records.all(DEFINITIONS).keySet().stream()
                .filter(name -> Failover.isName(PackageStatus.LEADERSHIP_PREFIX + name))
                .toList();
    }

    /** Returns all readable definitions, by the name of the package. */
    public static SortedMap<String, PackageDefinition> definitions(RecordSnapshot records) {
        SortedMap<String, PackageDefinition> definitions = new TreeMap<>();
        names(records)
                .forEach(name ->
                        records.find(DEFINITIONS, name).ifPresent(definition -> definitions.put(name, definition)));
        return definitions;
    }

    /** Returns the desired state of a package: by default, it should run. */
    public static DesiredPackageState desiredState(String name, RecordSnapshot records) {
        return records.find(DESIRED_STATES, name).orElse(DesiredPackageState.DEFAULT);
    }

    /** Returns the last report of the node that holds the package, or held it last. */
    public static Optional<PackageReport> report(String name, RecordSnapshot records) {
        return records.find(REPORTS, name);
    }
}
