package io.arewealive.core.fleet.registry;

import io.arewealive.check.CheckStatus;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.MasterRules.Objection;
import io.arewealive.core.fleet.action.RedisStartRules;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assembles the status of services, instances, checks and actions from the replicated records. Thread-safe. */
public final class ServiceSection {

    private static final CachedStatus NOTHING = new CachedStatus(
            Optional.empty(),
            Instant.MAX,
            Instant.MIN,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty());

    private final Supplier<Instant> wall;

    private volatile CachedStatus last = NOTHING;
    private volatile ScannedNodes scanned = new ScannedNodes(List.of(), 0, List.of());

    /**
     * Creates the section.
     *
     * @param wall supplies the current time, which decides when maintenance windows expire
     */
    public ServiceSection(Supplier<Instant> wall) {
        this.wall = wall;
    }

    /** Everything that determines the displayed status of services, except for the time and actions. */
    private record StatusInput(RegistrySnapshot page, boolean quorum, NodeId viewer, List<RelevantNode> nodes) {}

    /** A cached scan of the node table {@code source}, valid during the wall-clock second {@code second}. */
    private record ScannedNodes(List<NodeStatus> source, long second, List<RelevantNode> nodes) {}

    /** The properties of a node that affect the status of services. */
    private record RelevantNode(
            NodeId id, String name, String host, NodeState state, boolean inMaintenance, boolean isLongStopped) {

        static RelevantNode of(NodeStatus node, Instant now) {
            return new RelevantNode(
                    node.id(),
                    node.name(),
                    node.host(),
                    node.state(),
                    node.maintenance().isPresent(),
                    Mutes.isLongStopped(KnownCauses.describe(node), now));
        }
    }

    /**
     * The last result, reused while nothing changes: assembling a thousand services every second would be expensive.
     */
    private record CachedStatus(
            Optional<StatusInput> input,
            Instant from,
            Instant until,
            List<ServiceStatus> services,
            List<InstanceStatus> instances,
            List<CheckStatus> checks,
            List<ActionStatus> actions,
            List<Problem> differences,
            Optional<ActionsSnapshot> snapshot) {

        boolean isValidFor(StatusInput now, Instant at) {
            return !at.isBefore(from)
                    && at.isBefore(until)
                    && input.filter(now::equals).isPresent();
        }
    }

    /** The displayed status of a service, an instance or a check. */
    private record ResourceStatus(
            String key,
            ServiceInfo info,
            StateCode code,
            Instant since,
            Optional<StateCode> previous,
            Optional<String> node,
            Optional<String> problem,
            Optional<String> cause,
            List<String> actions,
            Instant first) {

        String name() {
            return Level.nameIn(key);
        }

        ServiceStatus service() {
            return new ServiceStatus(
                    name(),
                    info.kind(),
                    info.mode(),
                    info.role(),
                    info.cluster(),
                    info.host(),
                    code,
                    since,
                    previous,
                    node,
                    problem,
                    cause,
                    actions,
                    Optional.of(first));
        }

        CheckStatus check() {
            LocalCheck there = LocalCheck.of(key);
            return new CheckStatus(
                    there.check(),
                    there.node(),
                    info.mode(),
                    code,
                    since,
                    previous,
                    problem,
                    cause,
                    Optional.of(first));
        }

        InstanceStatus instance() {
            return new InstanceStatus(
                    name(), info.host(), info.mode(), code, since, previous, node, problem, cause, actions);
        }
    }

    /**
     * Adds the status of all services, instances and checks, sorted by name, and of all actions, sorted by id. The
     * state of a resource is unknown if no available node monitors it.
     */
    public Sections addTo(Sections sections, RecordSnapshot records, ClusterStatus status) {

        RegistrySnapshot page = RegistrySnapshot.of(records);
        if (page.isEmpty()) {
            last = NOTHING;
            return sections;
        }
        Instant now = wall.get();
        var input = new StatusInput(page, status.quorum(), status.viewerId(), relevantNodes(status, now));
        CachedStatus rows = last;
        if (!rows.isValidFor(input, now) || !page.actions().isEmpty()) {
            rows = rows(input, page.actionsSnapshot(status, now), status);
            last = rows;
        }
        return sections.with(Section.SERVICES, rows.services())
                .with(Section.INSTANCES, rows.instances())
                .with(Section.CHECKS, rows.checks())
                .with(Section.ACTIONS, rows.actions());
    }

    /**
     * Returns the relevant properties of all nodes. The node table is scanned again only if the status has a different
     * table, or the clock has reached the next second. If the properties are unchanged, the method returns the same
     * list instance as before, so that the caller's comparison with its cached input is fast.
     */
    @SuppressWarnings("ReferenceEquality") // comparing two node tables would scan them
    private List<RelevantNode> relevantNodes(ClusterStatus status, Instant now) {
        ScannedNodes known = scanned;
        if (known.source() != status.nodes() || known.second() != now.getEpochSecond()) {
            List<RelevantNode> nodes = status.nodes().stream()
                    .map(node -> RelevantNode.of(node, now))
                    .toList();
            known = new ScannedNodes(
                    status.nodes(), now.getEpochSecond(), nodes.equals(known.nodes()) ? known.nodes() : nodes);
            scanned = known;
        }
        return known.nodes();
    }

    private static CachedStatus rows(StatusInput input, ActionsSnapshot actions, ClusterStatus status) {
        RegistrySnapshot page = input.page();
        SortedMap<String, ServiceRecord> records = new TreeMap<>();
        page.states().forEach((key, read) -> {
            Optional<ServiceRecord> record = read.record();
            if (record.isPresent() && page.isScheduledOrNoCheck(key)) {
                records.put(key, record.get());
            }
        });
        addUnmonitored(records, page, status);
        List<ResourceStatus> all = records.entrySet().stream()
                .map(each -> show(each.getKey(), each.getValue(), page, actions, status))
                .toList();
        return new CachedStatus(
                Optional.of(input),
                actions.now(),
                page.nextExpiry(actions.now()),
                shown(Level.SERVICES, all, ResourceStatus::service),
                shown(Level.INSTANCES, all, ResourceStatus::instance),
                shown(Level.CHECKS, all, ResourceStatus::check),
                actions.actions().values().stream()
                        .map(action -> show(action, actions))
                        .toList(),
                Stream.of(
                                differences(actions.available()),
                                ReachabilityProblems.of(actions.available(), records, actions.now()),
                                UnmatchedChecks.of(page, status),
                                UnmatchedHosts.of(records, actions.homes()),
                                new ReplicationProblems(page, actions, status).find(),
                                UnreliableStates.flapping(records, page, status, actions.now()),
                                UnreliableStates.restarted(records, page, status, actions.now()),
                                UnreliableStates.stoppedUnexpectedly(records, page, status, actions.now()),
                                UnreliableStates.localToSeveral(records, actions.available(), status.nodes()))
                        .flatMap(List::stream)
                        .toList(),
                Optional.of(actions));
    }

    /** Adds the scheduled checks that nodes have not reported yet. */
    private static void addUnmonitored(
            SortedMap<String, ServiceRecord> all, RegistrySnapshot page, ClusterStatus status) {
        page.checks()
                .forEach((name, read) -> read.record()
                        .ifPresent(check -> status.nodes().stream()
                                .filter(node -> node.state() != NodeState.LEFT
                                        && check.nodes().contains(node.name()))
                                .forEach(node -> all.computeIfAbsent(
                                        new LocalCheck(name, node.name()).key(),
                                        key -> unmonitoredCheck(check, node)))));
    }

    private static ServiceRecord unmonitoredCheck(ScheduledCheck check, NodeStatus node) {
        Instant since = node.since().isAfter(check.since()) ? node.since() : check.since();
        return new ServiceRecord(
                check.info(node.host()),
                StateCode.NO_HEARTBEAT,
                since,
                Optional.empty(),
                Optional.of("the first run has not finished yet"),
                false,
                since,
                false,
                false,
                Presence.UNKNOWN,
                Ties.NONE);
    }

    /** Returns the name of the node that monitors a resource now. */
    private static Optional<String> monitoringNode(String key, ActionsSnapshot actions, ClusterStatus status) {
        if (Level.of(key) != Level.CHECKS) {
            return Prober.of(key, actions.available()).map(Prober::name);
        }
        String its = LocalCheck.of(key).node();
        return status.nodes().stream()
                .filter(node ->
                        node.name().equals(its) && (node.state() == NodeState.ONLINE || its.equals(status.viewer())))
                .map(NodeStatus::name)
                .findFirst();
    }

    /**
     * Reports services with different settings on several nodes, because the result of probes then depends on which
     * node monitors the service.
     */
    private static List<Problem> differences(Collection<Prober> available) {
        Map<String, Map<String, String>> nodes = new TreeMap<>();
        for (Prober prober : available) {
            prober.fingerprints()
                    .forEach((key, print) -> nodes.computeIfAbsent(key, unused -> new TreeMap<>())
                            .putIfAbsent(print, prober.name()));
        }
        return nodes.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .limit(ServiceProblems.MAX_PROBLEMS)
                .map(each -> {
                    Level level = Level.of(each.getKey());
                    String name = Level.nameIn(each.getKey());
                    String several = each.getValue().values().stream().sorted().collect(Collectors.joining(", "));
                    return new Problem(
                            ProblemCode.SERVICE_SETTINGS_DIFFER,
                            Severity.WARNING,
                            level.singular() + " " + name,
                            several
                                    + " have different settings for it, so the result depends on which node monitors it",
                            "make awa." + level.word() + "." + name
                                    + " the same on all nodes, or its definition in Java code, and restart the nodes"
                                    + " that you change");
                })
                .toList();
    }

    /**
     * Returns the additional problems that were found when the status was last assembled, such as differing settings,
     * unreachable services, replication faults and flapping.
     */
    public List<Problem> differences() {
        return last.differences();
    }

    /** Returns whether a service answered its probe with an error when the status was last assembled. */
    boolean isAnswering(String service) {
        return last.input()
                .flatMap(input -> input.page().state(Level.SERVICES.key(service)))
                .filter(record -> record.presence() == Presence.ANSWERING)
                .isPresent();
    }

    /** Returns the reason why a service that was down when the status was last assembled must not be started. */
    Optional<Objection> startRefusal(String service) {
        String key = Level.SERVICES.key(service);
        return last.snapshot()
                .filter(actions -> !actions.isServing(key))
                .flatMap(actions -> new RedisStartRules(actions).startRefusal(key));
    }

    private static <T> List<T> shown(Level level, List<ResourceStatus> all, Function<ResourceStatus, T> as) {
        return all.stream()
                .filter(each -> Level.of(each.key()) == level)
                .map(as)
                .toList();
    }

    private static ResourceStatus show(
            String key, ServiceRecord record, RegistrySnapshot page, ActionsSnapshot actions, ClusterStatus status) {
        Optional<String> node = monitoringNode(key, actions, status);
        boolean isKnown = status.quorum() && node.isPresent();
        Optional<StateCode> step = isKnown ? overridingState(key, record, page, actions) : Optional.empty();
        ServiceInfo info = page.withCurrentRole(key, record).info();
        return new ResourceStatus(
                key,
                info,
                isKnown ? step.orElse(record.code()) : StateCode.UNKNOWN,
                isKnown ? record.since() : unknownSince(key, record, status),
                isKnown && step.isEmpty() ? record.previous() : Optional.of(record.code()),
                node,
                isKnown
                        ? record.flapping() ? Optional.of("it is flapping" + detail(record)) : record.problem()
                        : Optional.of(unmonitoredReason(key, status)),
                isKnown && record.code() == StateCode.RUNNING && step.isEmpty()
                        ? Optional.empty()
                        : KnownCauses.findCause(key, info.host(), page, status, actions.now())
                                .or(() -> isKnown && step.isEmpty()
                                        ? remainingCause(key, record, page, status, actions.now())
                                        : Optional.empty()),
                actions(key, actions),
                record.monitoredSince());
    }

    /**
     * Returns a placeholder cause if the record is still marked as suppressed although the known cause of the failure,
     * such as maintenance, no longer applies. The placeholder keeps the failure muted until the monitoring node updates
     * the record.
     */
    private static Optional<String> remainingCause(
            String key, ServiceRecord record, RegistrySnapshot page, ClusterStatus status, Instant now) {
        if (!record.suppressed() || record.flapping()) {
            return Optional.empty();
        }
        return Optional.of(KnownCauses.findStartup(key, Instant.EPOCH, page, status, now)
                .orElse("its known cause has ended, and it has not been probed since"));
    }

    /**
     * Returns the time since which the state has been unknown. For a check, this is the time when the check's node went
     * offline. For a service or an instance, this is the most recent time when any node went offline. Without a quorum,
     * a check is treated like a service.
     *
     * <p>The result is never earlier than the time when the stored state began.
     */
    private static Instant unknownSince(String key, ServiceRecord record, ClusterStatus status) {
        boolean isOfOneNode = status.quorum() && Level.of(key) == Level.CHECKS;
        return status.nodes().stream()
                .filter(node -> node.state() != NodeState.ONLINE)
                .filter(node ->
                        !isOfOneNode || node.name().equals(LocalCheck.of(key).node()))
                .map(NodeStatus::since)
                .reduce(record.since(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    private static String unmonitoredReason(String key, ClusterStatus status) {
        if (!status.quorum()) {
            return "there is no quorum";
        }
        return Level.of(key) == Level.CHECKS ? "its node is not online" : "no node that can monitor it is online";
    }

    /**
     * Returns the state to show instead of the probed state, if any. While an action is running, the result is the
     * state for that action, such as "starting". Otherwise, a resource that is not running is shown as "delayed" while
     * its start action waits for the instance, or as "stopped" if an action has stopped the resource.
     */
    private static Optional<StateCode> overridingState(
            String key, ServiceRecord record, RegistrySnapshot page, ActionsSnapshot actions) {
        return KnownCauses.runningAction(key, page)
                .map(action -> action.order().type().stateWhileRunning())
                .or(() -> record.code() != StateCode.RUNNING && isDelayed(key, record, actions)
                        ? Optional.of(StateCode.DELAYED)
                        : Optional.empty())
                .or(() -> record.code() != StateCode.RUNNING
                                && page.desiredState(key).stopped()
                        ? Optional.of(StateCode.STOPPED)
                        : Optional.empty());
    }

    private static boolean isDelayed(String key, ServiceRecord record, ActionsSnapshot actions) {
        return actions.actions().values().stream()
                .anyMatch(action -> action.is(ActionState.WAITING)
                        && action.order().type() == ActionType.START
                        && action.order().key().equals(key)
                        && action.when()
                                .filter(when -> when.level() == Level.INSTANCES
                                        && when.ip().equals(record.info().host())
                                        && !actions.isFulfilled(when))
                                .isPresent());
    }

    private static List<String> actions(String key, ActionsSnapshot actions) {
        var words = new TreeSet<String>();
        actions.available().forEach(prober -> words.addAll(prober.actions().getOrDefault(key, List.of())));
        return List.copyOf(words);
    }

    private static String detail(ServiceRecord record) {
        return record.problem().map(problem -> ": " + problem).orElse("");
    }

    private static ActionStatus show(Action action, ActionsSnapshot actions) {
        return new ActionStatus(
                action.id(),
                action.order().type().word(),
                action.order().level().word(),
                action.order().name(),
                action.progress().state(),
                action.progress().since(),
                action.progress().assignment().map(Assignment::name),
                action.author(),
                action.is(ActionState.WAITING)
                        ? actions.waitsFor(action).map(what -> "waits " + what)
                        : action.progress().problem());
    }
}
