package io.arewealive.core.monitoring.registry;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports requests of operators that have no effect because their records cannot be read. The nodes rewrite other records themselves.
 *
 * @param problems one for each record, up to a limit
 */
record UnreadableRecords(List<Problem> problems) {

    private static final int MAX_PROBLEMS = 20;

    static UnreadableRecords of(RecordSnapshot records) {
        return records.derived(UnreadableRecords.class, UnreadableRecords::find);
    }

    private static UnreadableRecords find(RecordSnapshot records) {
        List<Problem> found = new ArrayList<>();
        collect(records, ActionRecords.ACTIONS, found);
        collect(records, ServiceRecords.DEFINITIONS, found);
        collect(records, ServiceRecords.CHECKS, found);
        collect(records, ServiceRecords.DESIRED_STATES, found);
        return new UnreadableRecords(found.stream().limit(MAX_PROBLEMS).toList());
    }

    private static <T> void collect(RecordSnapshot records, RecordType<T> type, List<Problem> found) {
        records.all(type)
                .forEach((name, stored) -> stored.problem()
                        .ifPresent(why -> found.add(new Problem(
                                Severity.WARNING,
                                "services",
                                "a record is ignored: " + why,
                                "upgrade this node if a newer version wrote it; otherwise remove it: awa kv unset --force "
                                        + type.key(name)))));
    }
}
