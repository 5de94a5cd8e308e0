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
    /**
     * Checks a record that requires a lease. Returns the problem if the record is unreadable or has no lease; otherwise
     * empty.
     */
    public Optional<String> problemOfLeased() {
        return problem.or(() -> lease == 0 ? Optional.of("its record is not bound to a lease") : Optional.empty());
    }
}
