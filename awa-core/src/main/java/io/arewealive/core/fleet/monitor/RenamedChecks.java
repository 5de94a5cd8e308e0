package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.List;

/** Migrates the schedules and silences of checks when a node is renamed. Has no side effects. */
final class RenamedChecks {

    private RenamedChecks() {}

    /**
     * Returns the writes that are still needed to migrate the checks to the node's new name. The node makes these
     * writes before it updates its own {@code Prober} record, so the {@code Prober} record keeps the old name until the
     * migration is complete.
     */
    static List<KvWrite> writes(RegistrySnapshot records, String previous, String name) {
        List<KvWrite> writes = new ArrayList<>();
        records.checks().forEach((check, stored) -> {
            stored.record()
                    .filter(each -> each.nodes().patterns().contains(previous))
                    .map(each -> each.withNodes(each.nodes().renamed(previous, name)))
                    .ifPresent(next -> writes.add(ServiceRecords.CHECKS.writeAt(stored.revision(), check, next)));
            DesiredServiceState desired = records.desiredState(new LocalCheck(check, previous).key());
            String key = new LocalCheck(check, name).key();
            if (desired.maintenance().isPresent() && records.desiredRevision(key) == 0) {
                writes.add(records.desiredStateWrite(key, desired));
            }
        });
        return writes;
    }
}
