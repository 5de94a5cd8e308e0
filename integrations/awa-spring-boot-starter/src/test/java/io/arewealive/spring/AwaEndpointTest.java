package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.springframework.boot.actuate.endpoint.SecurityContext.NONE;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.Schedule;
import io.arewealive.test.InMemoryAwa;
import java.lang.reflect.Method;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/** {@code HostApplicationIT} tests exposure and access with a web server. */
class AwaEndpointTest {
    @AutoClose
    private final InMemoryAwa awa = new InMemoryAwa();

    private final AwaEndpoint endpoint = new AwaEndpoint(awa, false);

    @BeforeEach
    void register() {
        awa.schedule("report", Schedule.every(Duration.ofDays(1)), due -> {});
    }

    @Test
    void operatesAJobAndShowsItsRuns() {
        assertEquals(200, endpoint.change("jobs", "report", "run").getStatus());
        Applications.awaiting()
                .until(
                        () -> endpoint.job(NONE, "jobs", "report").getBody().toString(),
                        text -> text.contains("runs=[{job=report") && !text.contains("running"));
        assertEquals(200, endpoint.change("jobs", "report", "pause").getStatus());
        assertTrue(endpoint.list(NONE, "jobs").getBody().toString().contains("state=paused"));
        assertEquals(200, endpoint.change("jobs", "report", "resume").getStatus());
        assertEquals(409, endpoint.change("jobs", "report", "forget").getStatus(), "this instance has the job");
        assertFalse(endpoint.status(NONE).toString().contains("paused"));
    }

    @Test
    void locksAreUnknownAndNothingChangesWithoutQuorum() {
        assertTrue(awa.tryLock("migration", Duration.ofHours(1)).isPresent());
        assertTrue(endpoint.list(NONE, "locks").getBody().toString().contains("name=migration"));

        awa.loseQuorum();

        assertEquals(503, endpoint.list(NONE, "locks").getStatus());
        assertEquals(503, endpoint.change("jobs", "report", "run").getStatus());
        assertTrue(endpoint.list(NONE, "jobs").getBody().toString().contains("quorum=false"));
    }

    @Test
    void refusesWhatDoesNotExist() {
        assertEquals(404, endpoint.list(NONE, "cluster").getStatus());
        assertEquals(404, endpoint.job(NONE, "nodes", "report").getStatus());
        assertEquals(404, endpoint.change("jobs", "report", "delete").getStatus());
        assertEquals(409, endpoint.change("jobs", "other", "run").getStatus());
        assertEquals(4, endpoint.change("jobs", "no name", "run").getStatus() / 100);
    }

    @Test
    void isReadOnlyByDefault() {
        assertEquals(
                Access.READ_ONLY,
                AwaEndpoint.class.getAnnotation(WebEndpoint.class).defaultAccess());
        assertEquals(
                List.of("change"),
                Stream.of(AwaEndpoint.class.getMethods())
                        .filter(each -> each.isAnnotationPresent(WriteOperation.class))
                        .map(Method::getName)
                        .toList());
    }

    @Test
    void jobShowsNoRunsOfAnother() {
        awa.schedule("other", Schedule.every(Duration.ofHours(1)), due -> {});
        awa.advanceClock(Duration.ofHours(1));
        assertFalse(endpoint.job(NONE, "jobs", "report").getBody().toString().contains("other"));
        assertEquals(404, endpoint.change("locks", "report", "run").getStatus());
    }

    @Test
    void onlyARequestThatHadNoEffectMayBeRepeated() {
        assertEquals(503, AwaEndpoint.statusOfFailure(new Outcome.NoLeader(CommandId.madeAt(0), "")));
        assertEquals(504, AwaEndpoint.statusOfFailure(new Outcome.Unknown(CommandId.madeAt(0), "")));
    }

    @Test
    void showsExceptionMessagesOnlyOnLoopbackOrAfterALogin() {
        awa.schedule("billing", Schedule.every(Duration.ofHours(1)), due -> {
            throw new IllegalStateException("customer 4711");
        });
        awa.advanceClock(Duration.ofHours(1));
        Applications.awaiting()
                .until(() -> endpoint.status(new LoggedIn()).toString(), text -> text.contains("customer 4711"));

        for (Object anonymous : List.of(
                endpoint.status(NONE),
                endpoint.job(NONE, "jobs", "billing").getBody(),
                NodeHealth.of(awa, true).details())) {
            String text = anonymous.toString();
            assertTrue(text.contains("java.lang.IllegalStateException") && !text.contains("customer"), text);
        }
        assertTrue(new AwaEndpoint(awa, true).status(NONE).toString().contains("customer 4711"));
    }

    private static final class LoggedIn implements SecurityContext {
        @Override
        public Principal getPrincipal() {
            return () -> "alice";
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }
    }
}
