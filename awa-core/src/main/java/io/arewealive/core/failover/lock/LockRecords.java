package io.arewealive.core.failover.lock;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvKeys;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/** The record types of locks. */
public final class LockRecords {
    /** The holder of each lock, keyed by lock name. */
    public static final RecordType<LockHolder> LOCKS = RecordType.in(
            KvState.LOCKS,
            (holder, fields) -> fields.put("node", holder.node())
                    .put("name", holder.name())
                    .put("since", holder.since())
                    .putIfSet("request", holder.request())
                    .put("token", holder.token())
                    .putIfSet("open", holder.isOpen()),
            fields -> new LockHolder(
                    fields.node("node"),
                    fields.text("name"),
                    fields.time("since"),
                    fields.text("request", ""),
                    fields.findNumber("token"),
                    fields.flag("open", false)));

    /**
     * The holder of a lock, and when it acquired the lock.
     *
     * @param request distinguishes the attempts of one node
     * @param token the fencing token, if it differs from the number of the current lease
     * @param isOpen whether the holder has yet to close the lock. False for a lock that is deliberately kept after
     *     closing, and in records of older AWA versions
     */
    record LockHolder(NodeId node, String name, Instant since, String request, OptionalLong token, boolean isOpen) {

        LockHolder withToken(long number) {
            return new LockHolder(node, name, since, request, OptionalLong.of(number), isOpen);
        }

        LockHolder closed() {
            return new LockHolder(node, name, since, request, token, false);
        }

        boolean isSameRequest(LockHolder other) {
            return node.equals(other.node) && request.equals(other.request);
        }
    }

    private LockRecords() {}

    /** Returns the prefixes of all keys that locks use. */
    public static List<String> prefixes() {
        return List.of(LOCKS.prefix(), KvKeys.OWN + KvState.LOCK_ENDS, LockQueue.WAITERS.prefix());
    }
}
