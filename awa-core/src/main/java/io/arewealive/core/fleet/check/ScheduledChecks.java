package io.arewealive.core.fleet.check;

import io.arewealive.check.CheckSeal;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.fleet.monitor.DefinitionSource;
import io.arewealive.core.fleet.probe.ObservingProbe;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns the cluster's scheduled checks into service definitions, which this node monitors for itself. */
public final class ScheduledChecks implements DefinitionSource {

    private static final int RETRIES = 2;

    /** The extra time that a check gets for creating its probe, on top of the timeout for running the probe. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private final Threads threads;
    private final CheckService checkService;
    private final String host;
    private volatile String node = "";
    private SortedMap<String, StoredRecord<ScheduledCheck>> read = Collections.emptySortedMap();
    private List<ServiceDefinition> definitions = List.of();

    /**
     * Creates a source that reads the checks from the store.
     *
     * @param host the host of this node
     */
    public ScheduledChecks(CheckService checkService, Threads threads, String host) {
        this.threads = threads;
        this.checkService = checkService;
        this.host = host;
    }

    @Override
    public List<ServiceDefinition> definitions(RecordSnapshot records) {
        SortedMap<String, StoredRecord<ScheduledCheck>> latest = records.all(ServiceRecords.CHECKS);
        if (!latest.equals(read) || !node.equals(checkService.nodeName())) {
            node = checkService.nodeName();
            List<ServiceDefinition> now = new ArrayList<>();
            latest.forEach((name, stored) -> stored.record()
                    .filter(each -> each.nodes().contains(node))
                    .ifPresent(scheduled -> {
                        try {
                            now.add(definition(name, scheduled).withFingerprint(Long.toString(stored.revision())));
                        } catch (RuntimeException | StackOverflowError e) {
                            // Skip an invalid definition, which another version or a client may have written.
                            threads.failed("the definition of check " + name, "is skipped", e);
                        }
                    }));
            read = latest;
            definitions = now;
        }
        return definitions;
    }

    /**
     * Builds the records for newly scheduled checks, by name, and validates their dependencies.
     *
     * <p>A dependency must exist, because a missing check could never suppress an alert. Dependencies must not form a
     * cycle, because the checks would wait for each other and never report anything.
     *
     * @param records contains the checks that are already scheduled
     * @param checks a JSON object that contains the new checks
     * @param seals the signatures of the signed checks, by name
     * @throws IllegalArgumentException if a dependency is missing or forms a cycle; the message names the checks
     */
    public static SortedMap<String, ScheduledCheck> of(
            RecordSnapshot records,
            JsonObject checks,
            Map<String, CheckSeal> seals,
            Duration interval,
            String author,
            Instant now) {
        Map<String, String> dependencies = dependencies(records);
        List<CheckDefinition> fresh = CheckDefinition.read(checks.toString());
        fresh.forEach(check -> dependencies.put(check.name(), check.depends().orElse("")));
        SortedMap<String, ScheduledCheck> all = new TreeMap<>();
        for (CheckDefinition check : fresh) {
            requireDependencies(check.name(), dependencies);
            all.put(
                    check.name(),
                    new ScheduledCheck(
                            check.type(),
                            check.depends().orElse(""),
                            interval,
                            CheckDefinition.toJson(check.name(), checks.getJsonObject(check.name())),
                            author,
                            now,
                            Optional.ofNullable(seals.get(check.name())),
                            check.nodes(),
                            check.repairs()));
        }
        return all;
    }

    /** Returns what each scheduled check depends on, by name; the value is empty if there is no dependency. */
    private static Map<String, String> dependencies(RecordSnapshot records) {
        Map<String, String> dependencies = new HashMap<>();
        records.all(ServiceRecords.CHECKS)
                .forEach((name, stored) -> dependencies.put(
                        name, stored.record().map(ScheduledCheck::depends).orElse("")));
        return dependencies;
    }

    /** Returns the name of a scheduled check that depends on the given check, if there is one. */
    public static Optional<String> dependentOn(RecordSnapshot records, String name) {
        return dependencies(records).entrySet().stream()
                .filter(each -> each.getValue().equals(name))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    private static void requireDependencies(String name, Map<String, String> dependencies) {
        List<String> path = new ArrayList<>(List.of(name));
        for (String next = dependencies.getOrDefault(name, "");
                !next.isEmpty();
                next = dependencies.getOrDefault(next, "")) {
            if (!dependencies.containsKey(next)) {
                throw new IllegalArgumentException("check " + path.get(path.size() - 1) + ": it depends on " + next
                        + ", which does not exist; schedule that check, too, or schedule it first");
            }
            boolean isCycle = path.contains(next);
            path.add(next);
            if (isCycle) {
                throw new IllegalArgumentException(
                        "check " + name + ": its dependencies form a cycle, " + String.join(" -> ", path));
            }
        }
    }

    private static CheckDefinition alone(String check) {
        List<CheckDefinition> plans = CheckDefinition.read(check);
        if (plans.size() != 1) {
            throw new IllegalArgumentException("a schedule must contain exactly one check, not " + plans.size());
        }
        return plans.get(0);
    }

    private ServiceDefinition definition(String name, ScheduledCheck stored) {
        Optional<ScheduledCheck> decrypted = checkService.passwords().decrypt(name, stored);
        ScheduledCheck scheduled = decrypted.orElse(stored);
        CheckDefinition check = alone(scheduled.check());
        if (!check.name().equals(name)) { // reject it, because it would replace the other check
            throw new IllegalArgumentException("it contains the check " + check.name());
        }
        ServiceInfo about = scheduled.info(host);

        var service = Service.named(check.name())
                .withKind(about.kind(), about.mode())
                .withRole(about.role(), about.cluster())
                .withHost(about.host())
                .withInterval(scheduled.interval(), ServiceDefinition.DEFAULT_ACTION_TIMEOUT, RETRIES);
        CheckRunner runner = checkService.runner();
        ObservingProbe probe = (now, timeout) -> decrypted.isPresent()
                ? asCheck(runner.observe(check, batch(scheduled, now)))
                : Observation.unknown("its password was encrypted with other keys; schedule the check again");
        Optional<CheckRepair> action = check.action()
                .map(any -> failure -> runner.actions()
                        .run(check, batch(scheduled, runner.context().wall().get()), failure)
                        .result());
        return new ServiceDefinition(
                Level.CHECKS,
                new LocalCheck(check.name(), node).name(),
                service,
                probe,
                Map.of(),
                check.timeout().plus(MARGIN),
                "",
                Handling.ofCheck(action, check.repairs()));
    }

    private CheckBatch batch(ScheduledCheck scheduled, Instant now) {
        Optional<CheckSeal> seal = scheduled.sealAt(now);
        return new CheckBatch(
                seal.map(CheckSeal::id).orElse(""),
                node,
                scheduled.author(),
                seal.map(CheckSeal::expires).orElse(now),
                true,
                scheduled.check(),
                seal.map(CheckSeal::signature),
                List.of(),
                List.of());
    }

    /**
     * Maps a probe result to the states of a check. An unknown result and a Nagios plugin warning keep their own
     * states, and all other failures become {@code WRONG_ANSWER}. A warning needs its own state so that acknowledging
     * the warning does not mute a later failure.
     */
    private static Observation asCheck(Observation found) {
        if (found.isHealthy()) {
            return Observation.HEALTHY;
        }
        boolean isWarning = found.code() == StateCode.DEGRADED && found.serves();
        StateCode code = isWarning || found.code() == StateCode.UNKNOWN ? found.code() : StateCode.WRONG_ANSWER;
        return found.with(code, Optional.of(found.text()));
    }
}
