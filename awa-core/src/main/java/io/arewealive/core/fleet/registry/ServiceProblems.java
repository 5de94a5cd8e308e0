package io.arewealive.core.fleet.registry;

import io.arewealive.check.CheckStatus;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The problems of services, instances, checks and actions, with their remedies. */
public final class ServiceProblems {

    /** The maximum number of listed problems of one kind. */
    static final int MAX_PROBLEMS = 20;

    /** How long the first run of a check may take, including its repair, before a missing result is a problem. */
    private static final Duration FIRST_RUN_TIMEOUT = Duration.ofMinutes(5);

    private ServiceProblems() {}

    /**
     * Returns the problems of services, instances, checks and actions. Without a quorum the list is empty, because the
     * missing quorum is reported as a separate problem.
     *
     * @param section knows the details of failing services that their status does not contain
     */
    public static List<Problem> of(Sections sections, ServiceSection section, Instant now, Wording wording) {
        if (!wording.hasQuorum() || hasNoRows(sections)) {
            return List.of();
        }
        Instant soon = now.minus(FIRST_RUN_TIMEOUT);
        List<Problem> problems = new ArrayList<>();
        sections.of(Section.SERVICES).stream()
                .filter(service -> service.code() != StateCode.RUNNING)
                .forEach(service -> problems.add(problem(
                        ProblemCode.SERVICE_DOWN,
                        SubjectKind.SERVICE.of(service.name()),
                        judged(service.code(), service.previous(), service.cause()),
                        service.problem(),
                        service.cause(),
                        remedy(service, section, wording))));
        sections.of(Section.INSTANCES).stream()
                .filter(instance -> instance.code() != StateCode.RUNNING && instance.code() != StateCode.STOPPED)
                .forEach(instance -> problems.add(problem(
                        ProblemCode.MACHINE_DOWN,
                        SubjectKind.MACHINE.of(instance.name()),
                        judged(instance.code(), instance.previous(), instance.cause()),
                        instance.problem(),
                        instance.cause(),
                        instance.node()
                                .map(node -> "check whether " + node + " can reach " + instance.ip())
                                .orElse("start a node with the provider " + instance.provider()))));
        sections.of(Section.CHECKS).stream()
                .filter(check -> check.code() != StateCode.RUNNING)
                .filter(check ->
                        check.code() != StateCode.NO_HEARTBEAT || check.since().isBefore(soon))
                .forEach(check -> problems.add(problem(
                        ProblemCode.CHECK_FAILED,
                        SubjectKind.ofCheck(check.subject()),
                        check.code(),
                        check.problem(),
                        check.cause(),
                        remedy(check, wording))));
        // Put the most severe problems first, because the end of a long list is summarized.
        problems.sort(Comparator.comparing(Problem::severity).reversed());
        List<Problem> listed = summarized(problems, wording);
        listed.addAll(severalMasters(sections.of(Section.SERVICES), wording));
        sections.of(Section.ACTIONS).stream()
                .filter(action -> action.state() == ActionState.FAILED || action.state() == ActionState.UNKNOWN)
                .limit(MAX_PROBLEMS)
                .forEach(action -> listed.add(stuckAction(action, wording)));
        return listed;
    }

    private static boolean hasNoRows(Sections sections) {
        return sections.of(Section.SERVICES).isEmpty()
                && sections.of(Section.INSTANCES).isEmpty()
                && sections.of(Section.CHECKS).isEmpty()
                && sections.of(Section.ACTIONS).isEmpty();
    }

    /**
     * Returns the state that determines whether a target has a problem, and how severe the problem is. This is normally
     * the displayed state.
     *
     * <p>The exception is a target that is displayed as starting although no known cause, such as maintenance, explains
     * its failure. A retry or a repair is then in progress. The method returns the failure that the probe found, so
     * that the "starting" state does not hide the failure.
     */
    private static StateCode judged(StateCode shown, Optional<StateCode> probed, Optional<String> cause) {
        return shown == StateCode.STARTING && cause.isEmpty()
                ? probed.filter(code -> code != StateCode.RUNNING).orElse(shown)
                : shown;
    }

    private static String remedy(ServiceStatus service, ServiceSection section, Wording wording) {
        if (service.node().isEmpty()) {
            return unmonitoredRemedy(service.name(), service.role(), wording);
        }
        Optional<MasterRules.Objection> refusal = section.startRefusal(service.name());
        if (refusal.isPresent()) {
            return refusal.get().reason() + "; " + refusal.get().remedy().in(wording);
        }
        String node = service.node().get();
        boolean isAnswering = section.isAnswering(service.name());
        return "fix the cause on "
                + (ServiceHosts.isLoopback(service.host()) ? node : service.host() + ", where " + node + " probes it")
                + (service.actions().contains(ActionType.RESTART.word())
                        ? restartHint(service, isAnswering) + wording.name(Remedies.restart(service.name()))
                        : "");
    }

    /** The record of a service does not tell where the service was defined, so the remedy covers each place. */
    static String unmonitoredRemedy(String name, String role, Wording wording) {
        return "start a node that monitors it: one that defines it in its settings or in Java code, or one that can"
                + " run its probe if it was added by command; "
                + (role.equals(ServiceInfo.MASTER) ? "if this master is permanently gone: " : "if it is obsolete: ")
                + wording.name(Remedies.deleteService(name));
    }

    private static String restartHint(ServiceStatus service, boolean isAnswering) {
        boolean isSwitchable =
                service.role().equals(ServiceInfo.MASTER) && service.actions().contains(ActionType.DEMOTE.word());
        if (isAnswering) {
            return "; it still responds, and a restart would abort its work, so restart it only as a last resort: ";
        }
        return isSwitchable
                ? "; if it has lost data, a restart can erase that data on its replicas, so switch to a replica; otherwise: "
                : "; to restart it: ";
    }

    private static String remedy(CheckStatus check, Wording wording) {
        if (check.code() == StateCode.UNKNOWN) {
            return "start that node, or see its log; if the check is no longer needed: "
                    + wording.name(Remedies.unscheduleCheck(check.name()));
        }
        return "repair it on that node"
                + (check.cause().isPresent()
                        ? ""
                        : "; to acknowledge the problem: " + wording.name(Remedies.acknowledgeCheck(check.name())));
    }

    private static List<Problem> severalMasters(List<ServiceStatus> services, Wording wording) {
        Map<List<String>, List<String>> byGroup = new LinkedHashMap<>();
        for (ServiceStatus service : services) {
            if (service.role().equals(ServiceInfo.MASTER)) {
                byGroup.computeIfAbsent(List.of(service.kind(), service.cluster()), unused -> new ArrayList<>())
                        .add(service.name());
            }
        }
        byGroup.entrySet()
                .removeIf(group -> group.getValue().size() < 2
                        || !isIntended(group.getKey().get(0), group.getKey().get(1), services));
        return byGroup.values().stream()
                .limit(MAX_PROBLEMS)
                .map(names -> new Problem(
                        ProblemCode.SEVERAL_MASTERS,
                        Severity.CRITICAL,
                        "services",
                        MasterRules.severalMasters(names),
                        MasterRules.severalMastersRemedy(wording)))
                .toList();
    }

    /** A holder class, so that the probe providers are loaded only when they are needed. */
    private static final class Probes {
        static final Set<String> KINDS = ServiceSettings.probeProviders().keySet();
    }

    /**
     * Returns true if the services with this kind and cluster are meant to form a group. Returns false if the services
     * share their kind only by chance. That is assumed if they have no cluster name, no promote command, and the
     * default kind. The default kind is the probe type, or "service" for a service added in Java.
     */
    private static boolean isIntended(String kind, String cluster, List<ServiceStatus> services) {
        boolean isDefaultKind = kind.equals("service") || Probes.KINDS.contains(kind);
        return !isDefaultKind
                || !cluster.isEmpty()
                || services.stream()
                        .anyMatch(each -> each.kind().equals(kind)
                                && each.cluster().isEmpty()
                                && each.actions().contains(ActionType.PROMOTE.word()));
    }

    private static Problem problem(
            ProblemCode kind,
            String subject,
            StateCode code,
            Optional<String> problem,
            Optional<String> cause,
            String remedy) {
        return new Problem(
                kind,
                Severity.of(code, cause),
                subject,
                code.text()
                        + problem.map(what -> ": " + what).orElse("")
                        + cause.map(why -> " (" + why + ")").orElse(""),
                remedy);
    }

    /**
     * Returns the problem for a failed action. A failed action needs attention because it blocks the actions that wait
     * for it.
     */
    private static Problem stuckAction(ActionStatus action, Wording wording) {
        return new Problem(
                ProblemCode.ACTION_FAILED,
                Severity.WARNING,
                SubjectKind.ACTION.of(Long.toString(action.id())),
                action.action() + " " + action.name() + " failed: "
                        + action.problem().orElse(""),
                ActionType.find(action.action()).orElseThrow().remedy(action.id(), wording));
    }

    private static List<Problem> summarized(List<Problem> problems, Wording wording) {
        List<Problem> listed = new ArrayList<>(problems.subList(0, Math.min(problems.size(), MAX_PROBLEMS)));
        if (problems.size() > MAX_PROBLEMS) {
            List<Problem> rest = problems.subList(MAX_PROBLEMS, problems.size());
            listed.add(new Problem(
                    ProblemCode.MORE_PROBLEMS,
                    rest.stream()
                            .map(Problem::severity)
                            .max(Severity::compareTo)
                            .orElse(Severity.WARNING),
                    "services",
                    rest.size() + " more with problems: "
                            + rest.stream()
                                    .limit(MAX_PROBLEMS)
                                    .map(problem -> problem.subject().replace("service ", ""))
                                    .collect(Collectors.joining(", "))
                            + (rest.size() > MAX_PROBLEMS ? ", …" : ""),
                    "list all services: " + wording.name(Remedies.listServices())));
        }
        return listed;
    }
}
