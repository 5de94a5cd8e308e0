package io.arewealive.core.monitoring.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.remedy.Wording;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceProblemsTest {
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

        List<Problem> problems =
                ServiceProblems.of(Sections.EMPTY.with(Section.SERVICES, services), Instant.EPOCH, Wording.COMMANDS);

        assertEquals(isFault, problems.stream().anyMatch(each -> each.code() == ProblemCode.SEVERAL_MASTERS));
    }
}
