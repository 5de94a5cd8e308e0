package io.arewealive.core.fleet.handler;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a worker, stored in {@code awa/worker/NAME}.
 *
 * @param event the number of the last event that the worker has handled or skipped
 * @param problem why the worker could not handle the next event, if it failed
 */
public record WorkerProgress(long event, Optional<String> problem) {

    /** The progress of each worker, by its name. */
    static final RecordType<WorkerProgress> RECORDS = RecordType.in(
            "worker/",
            (progress, fields) -> fields.put("event", progress.event()).put("problem", progress.problem()),
            fields -> new WorkerProgress(fields.number("event"), fields.findText("problem")));

    /** Returns the problems of all workers. */
    public static List<Problem> problems(RecordSnapshot records) {
        return records.all(RECORDS).entrySet().stream()
                .flatMap(worker -> worker.getValue().record().flatMap(WorkerProgress::problem).stream()
                        .map(why -> new Problem(
                                ProblemCode.HANDLER_FAILED,
                                Severity.WARNING,
                                "worker " + worker.getKey(),
                                "it fails and is retried: " + why,
                                "repair it; changes that it has not handled are kept")))
                .toList();
    }
}
