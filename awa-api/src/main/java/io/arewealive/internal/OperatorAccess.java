package io.arewealive.internal;

import io.arewealive.kv.KeyValue;

/** A view of a cluster through which a management interface can repair internal records for an operator. */
public interface OperatorAccess {

    /**
     * Returns the key-value store without the guard on the records of leaderships, locks, jobs and failover packages.
     * The writes have the author of this view.
     */
    KeyValue unguardedKeyValue();
}
