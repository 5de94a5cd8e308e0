package io.arewealive.core.fleet.registry;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports operator requests that have no effect because their records cannot be read. Other unreadable records are not
 * reported, because the nodes rewrite them.
 *
 * @param reasons why each record cannot be read, by its key
 */
public record UnreadableRecords(Map<String, String> reasons) {

    public static UnreadableRecords of(RecordSnapshot records) {
        return records.derived(UnreadableRecords.class, UnreadableRecords::find);
    }

    private static UnreadableRecords find(RecordSnapshot records) {
        Map<String, String> found = new LinkedHashMap<>();
        collect(records, ActionRecords.ACTIONS, found);
        collect(records, ServiceRecords.DEFINITIONS, found);
        collect(records, ServiceRecords.CHECKS, found);
        collect(records, ServiceRecords.DESIRED_STATES, found);
        return new UnreadableRecords(found);
    }

    private static <T> void collect(RecordSnapshot records, RecordType<T> type, Map<String, String> found) {
        records.all(type).forEach((name, stored) -> stored.problem().ifPresent(why -> found.put(type.key(name), why)));
    }

    /** Returns a problem for each record, up to a limit. */
    public List<Problem> problems(Wording wording) {
        return reasons.entrySet().stream()
                .limit(ServiceProblems.MAX_PROBLEMS)
                .map(each -> new Problem(
                        ProblemCode.RECORD_UNREADABLE,
                        Severity.WARNING,
                        "services",
                        "a record is ignored: " + each.getValue(),
                        "upgrade this node if a newer version wrote it; otherwise remove it: "
                                + wording.name(Remedies.deleteRecord(each.getKey()))))
                .toList();
    }
}
