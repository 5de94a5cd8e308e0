package io.arewealive.jmx.bean;

import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvChanges.Changes;
import java.time.Duration;
import java.util.List;

/** Implements long polling for key changes on behalf of remote clients, and limits the size of each response. */
final class LongPolls {

    private static final long MAX_BYTES = 2L * 1024 * 1024;

    private final KeyValue store;
    private final LongPollWaiters waiters = new LongPollWaiters();

    LongPolls(KeyValue store) {
        this.store = store;
    }

    KvChanges changes(String prefix, long revision, int limit, Duration wait) {
        boolean waits = waiters.tryEnter(wait);
        try {
            return truncate(store.changes(prefix, revision, limit, waits ? wait : Duration.ZERO));
        } catch (InterruptedException e) {
            throw LongPollWaiters.interrupted("change", e);
        } finally {
            if (waits) {
                waiters.leave();
            }
        }
    }

    /**
     * Truncates the changes to the response size limit. The first change is always kept, which is safe because the size
     * of a value is limited.
     */
    private static KvChanges truncate(KvChanges answer) {
        if (!(answer instanceof Changes some)) {
            return answer;
        }
        List<KvChange> all = some.changes();
        long bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            bytes += all.get(i).value().map(value -> value.size()).orElse(0);
            if (i > 0 && bytes > MAX_BYTES) {
                return new Changes(all.get(i - 1).revision(), all.subList(0, i));
            }
        }
        return answer;
    }
}
