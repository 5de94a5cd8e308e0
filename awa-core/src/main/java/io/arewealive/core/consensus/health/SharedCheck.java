package io.arewealive.core.consensus.health;

import io.arewealive.core.consensus.health.CheckReport.Trait;
import io.arewealive.health.HealthState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One health check on all nodes that publish it. Its failures form a single problem, so that one cause raises one alert.
 */
final class SharedCheck {
    private static final int MAX_NAMED = 3;

    private final String name;
    private final List<Result> results;
    private final long instances;
    private final boolean isProven;
    private final boolean isExplained;
    private final boolean isDownEverywhere;

    /** The check on one node. */
    record Result(DescribedNode node, CheckReport check) {}

    /**
     * Evaluates a check.
     *
     * @param instances the number of application instances in service, whether or not they publish the check
     */
    SharedCheck(String name, List<Result> results, long instances) {
        this.name = name;
        this.results = results;
        this.instances = instances;
        this.isProven = results.stream().anyMatch(each -> each.check().has(Trait.PROVEN));
        this.isExplained = results.stream().anyMatch(each -> each.check().has(Trait.EXPLAINED));
        List<Result> counted = results.stream()
                .filter(each -> each.node().isInService() && each.check().state() != HealthState.UNKNOWN)
                .toList();
        // A check that only one of several instances publishes says nothing about the other instances.
        this.isDownEverywhere = (counted.size() > 1 || counted.size() >= instances)
                && isOneOutage(counted.stream().map(Result::check).toList());
    }

    /**
     * Returns true if all checks are down, or are just recovering from having been down together. The nodes notice the
     * recovery one after another, which must not turn the outage into a warning about the last node.
     */
    private static boolean isOneOutage(List<CheckReport> checks) {
        OptionalLong lastFailure = checks.stream()
                .filter(each -> each.state() == HealthState.DOWN)
                .mapToLong(CheckReport::sinceMillis)
                .max();
        return lastFailure.isPresent()
                && checks.stream()
                        .allMatch(each -> each.state() == HealthState.DOWN
                                || (each.has(Trait.JUST_RECOVERED) && each.sinceMillis() > lastFailure.getAsLong()));
    }

    Stream<HealthCheckStatus> rows() {
        return results.stream()
                .map(each -> new HealthCheckStatus(
                        name,
                        each.node().name(),
                        each.check().state(),
                        severity(each),
                        each.check().has(Trait.ESSENTIAL),
                        Instant.ofEpochMilli(each.check().sinceMillis()),
                        each.check().text()));
    }

    /** Returns the health that a result contributes to its node. A check that may be unused is at worst degraded. */
    HealthState effectOf(CheckReport check) {
        return check.state() == HealthState.DOWN && mayBeUnused(check) ? HealthState.DEGRADED : check.state();
    }

    private boolean mayBeUnused(CheckReport check) {
        return check.isOptional() && !isProven;
    }

    private static boolean isAbnormal(Result result) {
        return result.check().state().isFailing() || result.check().has(Trait.FLAPPING);
    }

    private Severity severity(Result result) {
        CheckReport check = result.check();
        if (!isAbnormal(result) || excuse(result).isPresent()) {
            return Severity.INFO;
        }
        boolean isOutage = isDownEverywhere && check.confirmed() == HealthState.DOWN;
        return isOutage && !check.isOptional() ? Severity.CRITICAL : Severity.WARNING;
    }

    /** Returns why an abnormal result raises no alert; empty if it raises one. */
    private Optional<String> excuse(Result result) {
        CheckReport check = result.check();
        String node = result.node().name();
        if (result.node().isDrained()) {
            return Optional.of(node + " is in maintenance");
        }
        if (result.node().isClusterInMaintenance()) {
            return Optional.of("the cluster is in maintenance");
        }
        if (isExplained) {
            return Optional.of("AWA already reports the database outage");
        }
        if (mayBeUnused(check)) {
            return Optional.of("the check has never been up; exclude it if the application does not use " + name);
        }
        if (check.has(Trait.STARTING) || !result.node().isInService()) {
            return Optional.of(node + " is still starting");
        }
        return check.confirmed().isFailing() || check.has(Trait.FLAPPING)
                ? Optional.empty()
                : Optional.of("only one call has failed so far");
    }

    Optional<Problem> problem() {
        List<Result> abnormal = results.stream()
                .filter(SharedCheck::isAbnormal)
                .sorted(Comparator.comparing(this::severity)
                        .thenComparing(each -> each.check().state())
                        .reversed())
                .toList();
        return abnormal.stream()
                .findFirst()
                .map(worst -> new Problem(
                        ProblemCode.HEALTH_CHECK_FAILED,
                        severity(worst),
                        SubjectKind.HEALTH_CHECK.of(name),
                        message(worst, abnormal),
                        excuse(worst)
                                .map(excuse -> "this raises no alert, because " + excuse)
                                .orElseGet(() -> remedy(worst))));
    }

    private String message(Result worst, List<Result> abnormal) {
        String condition = conditionOf(worst);
        List<String> nodes = abnormal.stream()
                .filter(each -> conditionOf(each).equals(condition))
                .map(each -> each.node().name())
                .sorted()
                .toList();
        String text = worst.check().text();
        return condition + " on " + describe(nodes) + (text.isEmpty() ? "" : ": " + text);
    }

    private static String conditionOf(Result result) {
        return result.check().state().isFailing() ? result.check().state().word() : "flapping";
    }

    private String describe(List<String> nodes) {
        if (nodes.size() > 1 && nodes.size() == results.size() && nodes.size() >= instances) {
            return "all " + nodes.size() + " instances";
        }
        int more = nodes.size() - MAX_NAMED;
        return more > 0
                ? String.join(", ", nodes.subList(0, MAX_NAMED)) + " and " + more + " more"
                : String.join(", ", nodes);
    }

    private String remedy(Result worst) {
        String node = worst.node().name();
        if (!worst.check().state().isFailing()) {
            return "see the application's log on " + node + "; this warning stays until the check has not failed for "
                    + CheckHistory.STEADY.toMinutes() + " minutes";
        }
        return isDownEverywhere && results.size() > 1
                ? "check " + name + " itself, because it works on no instance"
                : "see the application's log on " + node + ", and check its access to " + name;
    }
}
