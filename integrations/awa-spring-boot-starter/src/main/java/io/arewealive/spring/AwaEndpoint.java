package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.command.Outcome;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.LockStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.internal.AnonymousStatus;
import io.arewealive.internal.StatusDocument;
import io.arewealive.internal.show.Documents;
import io.arewealive.kv.ReadException;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * The Actuator endpoint {@code /actuator/awa}, which shows the status and controls jobs. All arguments are path
 * segments, so that {@code kubectl} needs no request body.
 */
@WebEndpoint(id = "awa", defaultAccess = Access.READ_ONLY)
class AwaEndpoint {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String JOBS = Section.JOBS.name();
    private static final String LOCKS = "locks";
    private static final int CONFLICT = 409;
    private static final int GATEWAY_TIMEOUT = 504;
    private static final Map<String, JobOperation> OPERATIONS = Map.of(
            "run",
            JobOperation.RUN_NOW,
            "pause",
            JobOperation.PAUSE,
            "resume",
            JobOperation.RESUME,
            "forget",
            JobOperation.FORGET);

    private final Awa awa;
    private final boolean isLocal;

    /**
     * Creates the endpoint.
     *
     * @param isLocal whether Actuator listens only on loopback
     */
    AwaEndpoint(Awa awa, boolean isLocal) {
        this.awa = awa;
        this.isLocal = isLocal;
    }

    @ReadOperation
    public Map<String, @Nullable Object> status(SecurityContext reader) {
        return StatusDocument.of(statusFor(reader));
    }

    @ReadOperation
    public WebEndpointResponse<Object> list(SecurityContext reader, @Selector String list) {
        if (list.equals(LOCKS)) {
            return locks();
        }
        ClusterStatus status = statusFor(reader);
        return StatusDocument.of(status).get(list) instanceof List<?> rows
                ? new WebEndpointResponse<>(Map.of("quorum", status.quorum(), list, rows))
                : notFound("there is no such list; use problems, nodes, jobs, leaderships or locks");
    }

    private ClusterStatus statusFor(SecurityContext reader) {
        return isLocal || reader.getPrincipal() != null ? awa.status() : AnonymousStatus.of(awa.status());
    }

    private WebEndpointResponse<Object> locks() {
        try {
            return new WebEndpointResponse<>(Map.of(LOCKS, Documents.ofAll(LockStatus.COLUMNS, awa.locks(TIMEOUT))));
        } catch (ReadException e) {
            return message(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE, "cannot read the locks: " + e.getMessage());
        }
    }

    @ReadOperation
    public WebEndpointResponse<Object> job(SecurityContext reader, @Selector String list, @Selector String name) {
        ClusterStatus status = statusFor(reader);
        JobStatus job = status.jobs().stream()
                .filter(each -> list.equals(JOBS) && each.name().equals(name))
                .findFirst()
                .orElse(null);
        if (job == null) {
            return notFound("there is no such job; use jobs/NAME with a name from the jobs list");
        }
        Map<String, @Nullable Object> document = Documents.of(JobStatus.COLUMNS, job);
        document.put("quorum", status.quorum());
        document.put(
                "runs",
                Documents.ofAll(
                        RunStatus.COLUMNS,
                        status.sections().of(Section.RUNS).stream()
                                .filter(run -> run.job().equals(name))
                                .toList()));
        return new WebEndpointResponse<>(document);
    }

    @WriteOperation
    public WebEndpointResponse<Object> change(
            @Selector String list, @Selector String name, @Selector String operation) {
        JobOperation known = OPERATIONS.get(operation);
        if (known == null || !list.equals(JOBS)) {
            return notFound(
                    "there is no such operation; use jobs/NAME/run, or pause, resume or forget in place of run");
        }
        try {
            Jobs jobs = awa.jobs();
            Outcome outcome = jobs.change(jobs.newCommandId(), known, name, TIMEOUT);
            return outcome.isDone()
                    ? message(WebEndpointResponse.STATUS_OK, "the request is recorded")
                    : message(statusOfFailure(outcome), outcome.explain());
        } catch (IllegalArgumentException e) {
            return message(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the HTTP status for a failed operation. Status 503 is used only if nothing was written, because it tells
     * the client that a retry is safe.
     */
    static int statusOfFailure(Outcome outcome) {
        if (outcome instanceof Outcome.NoQuorum || outcome instanceof Outcome.NoLeader) {
            return WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
        }
        return outcome instanceof Outcome.Refused ? CONFLICT : GATEWAY_TIMEOUT;
    }

    private static WebEndpointResponse<Object> notFound(String text) {
        return message(WebEndpointResponse.STATUS_NOT_FOUND, text);
    }

    private static WebEndpointResponse<Object> message(int status, String text) {
        return new WebEndpointResponse<>(Map.of("message", text), status);
    }
}
