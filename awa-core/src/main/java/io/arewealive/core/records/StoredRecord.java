package io.arewealive.core.records;

import java.util.Optional;

/**
 * A record in the store.
 *
 * @param revision the revision at which it was written
 * @param lease the number of the lease to which it is bound; 0 if there is none
 * @param record its content; empty if it cannot be read
 * @param problem why it cannot be read
 */
public record StoredRecord<T>(long revision, long lease, Optional<T> record, Optional<String> problem) {
    /** Returns why a record that must be bound to a lease cannot be used: it is unreadable, or has no lease. */
    public Optional<String> problemOfLeased() {
        return problem.or(() -> lease == 0 ? Optional.of("its record is not bound to a lease") : Optional.empty());
    }
}
