package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.packages.PackageOperations;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A package that no node runs has one alarm, and its services have none. */
@Tag("R16")
class PackageAlertsTest {

    private final Scenario cluster = new Scenario();

    @BeforeEach
    void define() {
        cluster.write(PackageRecords.DEFINITIONS.writeAt(0, "shop", PackageDefinition.DEFAULT));
        cluster.run(10);
    }

    private void report(PackageState state, long token) {
        cluster.write(PackageRecords.REPORTS.writeAt(
                0,
                "shop",
                new PackageReport(
                        state,
                        "n2",
                        token,
                        cluster.now(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        "",
                        "")));
    }

    @ParameterizedTest
    @CsvSource({"CRITICAL, true, 6, PACKAGE", "CRITICAL, false, 11, PACKAGE", "WARNING, true, 126, DEGRADED"})
    void newPackageMayWaitFiveSecondsLonger(Severity severity, boolean hasRun, int seconds, EventType type) {
        if (hasRun) {
            report(PackageState.HALTED, 1);
        }
        cluster.problems.add(
                new Problem(ProblemCode.PACKAGE_NOT_RUNNING, severity, "package shop", "no node runs it", ""));
        cluster.await(seconds, seconds + 1, cluster.inbox::hasMessages);
        cluster.run(10);
        assertEquals(List.of(type), cluster.events.stream().map(Event::type).toList());
        assertEquals(
                cluster.inbox.last().id(),
                AlertDetails.of(cluster.events.get(0)).orElseThrow().id());
    }

    /** Without a holder, the current token is 0. */
    @ParameterizedTest
    @CsvSource({
        "shop, RUNNING, 0, true",
        "shop, DEGRADED, 0, true",
        "shop, STARTING, 0, false",
        "shop, RUNNING, 1, false",
        "undefined, HALTED, 0, true"
    })
    void serviceAlertsOnlyDuringTheCurrentRunOfItsPackage(String name, PackageState state, long token, boolean alerts) {
        report(state, token);
        new Daemon(cluster, "web", "far.test")
                        .with(it -> it.packageName = Optional.of(name))
                        .on(cluster.n1)
                        .state =
                Daemon.DOWN;
        cluster.run(10);
        assertEquals(alerts, !cluster.alarms().isEmpty());
    }

    @Test
    void maintenanceOfThePackageMutesItsServiceUntilItEnds() {
        report(PackageState.RUNNING, 0);
        var window = new ResourceMaintenance(cluster.now().plusSeconds(40), "");
        cluster.apply(new PackageOperations(cluster.records.snapshot(), cluster.status(), cluster.now())
                        .maintenance("shop", Optional.of(window))
                        .firstTransaction())
                .orElseThrow();
        new Daemon(cluster, "web", "far.test")
                        .with(it -> it.packageName = Optional.of("shop"))
                        .on(cluster.n1)
                        .state =
                Daemon.DOWN;
        cluster.await(50, 58, () -> !cluster.alarms().isEmpty());
    }
}
