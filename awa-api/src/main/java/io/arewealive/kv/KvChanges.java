package io.arewealive.kv;

import java.util.List;

/** The answer to "what changed since revision N?". */
public sealed interface KvChanges {

    /** Returns the revision to pass to the next call. */
    long revision();

    /**
     * The changes after the requested revision, in ascending order and without gaps.
     *
     * @param revision the revision up to which changes were examined
     * @param changes the changes of keys with the requested prefix; may be empty
     */
    record Changes(long revision, List<KvChange> changes) implements KvChanges {
        /** Copies the list. */
        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /**
     * This node no longer has all changes since the requested revision. Read the keys again, then continue from
     * {@code revision}.
     *
     * @param revision the current revision of the store
     * @param floor the oldest revision from which changes are still available
     */
    record Compacted(long revision, long floor) implements KvChanges {}
}
