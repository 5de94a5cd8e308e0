package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionProgress;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceProblemsTest {

    private final ServiceSection section = new ServiceSection(() -> Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({
        "service, '', start, false",
        "service, '', promote, true",
        "tcp, '', start, false",
        "db, '', start, true",
        "service, shop, start, true"
    })
    void twoMastersAreAFaultOnlyIfSomethingRelatesThem(String kind, String cluster, String action, boolean isFault) {
        List<ServiceStatus> services = Stream.of("one", "two")
                .map(name -> new ServiceStatus(
                        name,
                        kind,
                        "service",
                        "master",
                        cluster,
                        "127.0.0.1",
                        StateCode.RUNNING,
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.of("n1"),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(action),
                        Optional.empty()))
                .toList();

        List<Problem> problems = ServiceProblems.of(
                Sections.EMPTY.with(Section.SERVICES, services), section, Instant.EPOCH, Wording.COMMANDS);

        assertEquals(isFault, problems.stream().anyMatch(each -> each.code() == ProblemCode.SEVERAL_MASTERS));
    }

    @ParameterizedTest
    @CsvSource({"1, INFO", "2, CRITICAL"})
    void onlyTheFirstAttemptOfAStartExplainsAFailedService(int attempt, Severity expected) {
        var order = new ActionOrder(Level.SERVICES, ActionType.START, "web", Optional.empty());
        var progress = new ActionProgress(
                ActionStatus.ActionState.RUNNING, Instant.EPOCH, attempt, Optional.empty(), Optional.empty());
        var action = new Action(
                1,
                order,
                Optional.empty(),
                OptionalLong.empty(),
                new ActionOptions(Optional.empty(), 5, false),
                "test",
                progress);
        var records = new RegistrySnapshot(
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(Map.of(1L, new StoredRecord<>(1, 0, Optional.of(action), Optional.empty()))),
                new TreeMap<>(),
                Map.of());
        var cluster = new LocalCluster(1);
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(5), 1);
        Optional<String> cause = KnownCauses.findCause(
                order.key(), "", records, cluster.host(1).snapshot().status(), Instant.EPOCH);
        var service = new ServiceStatus(
                "web",
                "tcp",
                "service",
                "",
                "",
                "127.0.0.1",
                StateCode.STARTING,
                Instant.EPOCH,
                Optional.of(StateCode.SILENT),
                Optional.of("n1"),
                Optional.empty(),
                cause,
                List.of(),
                Optional.empty());

        List<Problem> problems = ServiceProblems.of(
                Sections.EMPTY.with(Section.SERVICES, List.of(service)), section, Instant.EPOCH, Wording.COMMANDS);

        assertEquals(expected, problems.get(0).severity());
    }

    @Test
    void explainedProblemsDoNotDisplaceAFailure() {
        List<ServiceStatus> services = IntStream.rangeClosed(1, 30)
                .mapToObj(number -> new ServiceStatus(
                        "s" + number,
                        "tcp",
                        "tcp",
                        "",
                        "",
                        "127.0.0.1",
                        StateCode.SILENT,
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.of("n1"),
                        Optional.empty(),
                        Optional.of("in maintenance").filter(any -> number < 30),
                        List.of(),
                        Optional.empty()))
                .toList();

        List<Problem> problems = ServiceProblems.of(
                Sections.EMPTY.with(Section.SERVICES, services), section, Instant.EPOCH, Wording.COMMANDS);

        assertEquals(
                List.of("service s30"),
                problems.stream()
                        .filter(each -> each.severity() != Severity.INFO)
                        .map(Problem::subject)
                        .toList());
    }
}
