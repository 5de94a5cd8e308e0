package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.List;

/** Lets the schedules and silences of checks follow a node to its new name. Has no side effects. */
final class RenamedChecks {

    private RenamedChecks() {}

    /** Returns the writes that remain. The node makes them before it changes its own record, which has its former name until then. */
    static List<KvWrite> writes(RegistrySnapshot records, String former, String name) {
        List<KvWrite> writes = new ArrayList<>();
        records.checks().forEach((check, stored) -> {
            stored.record()
                    .filter(each -> each.nodes().patterns().contains(former))
                    .map(each -> each.withNodes(each.nodes().renamed(former, name)))
                    .ifPresent(next -> writes.add(ServiceRecords.CHECKS.writeAt(stored.revision(), check, next)));
            DesiredServiceState desired = records.desiredState(new LocalCheck(check, former).key());
            String key = new LocalCheck(check, name).key();
            if (desired.maintenance().isPresent() && records.desiredRevision(key) == 0) {
                writes.add(records.desiredStateWrite(key, desired));
            }
        });
        return writes;
    }
}
