package io.arewealive.core.records;

import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The replicated records as known to this node. All components of the node share one instance. Thread-safe. */
public final class ReplicatedRecords {

    private static final int MAX_CHANGES_PER_READ = 256;
    private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<KvView> store;
    private final KeyHistory history;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    // The following fields are guarded by this.
    private final RecordCache cache = new RecordCache();
    private @Nullable KvView cached;
    private long restores;

    /**
     * Creates an instance, which reads the store when it is first used.
     *
     * @param store returns the published store, which is a different instance after the store's content has been
     *     replaced as a whole
     * @param history the recent changes of keys
     */
    public ReplicatedRecords(Supplier<KvView> store, KeyHistory history) {
        this.store = store;
        this.history = history;
    }

    /**
     * Adds a callback for record changes, except for lock changes. The callback runs on the event loop thread and must
     * return immediately.
     */
    public void addListener(Runnable listener) {
        listeners.add(listener);
        history.setOwnKeyListener(() -> listeners.forEach(Runnable::run));
    }

    /**
     * Sets the callback for transactions that change locks or their queues. The rules of {@link #addListener} apply.
     */
    public void setLockListener(Consumer<List<KvChange>> listener) {
        history.setLockListener(listener);
    }

    /**
     * Returns the current records; the same object as before if none has changed. Never waits for the network or for a
     * disk.
     */
    public synchronized RecordSnapshot snapshot() {
        KvView now = store.get();
        // Also reread everything after a restore. A restore publishes the new store first, and resets the history
        // afterward. Between these two steps, the cache may have read the new store, and then applied changes that
        // belong to the previous store.
        if (now != cached || !readChanges() || restores != history.restores()) {
            restores = history.restores();
            read(now);
            cached = readChanges() ? now : null;
        }
        return cache.snapshot();
    }

    /** Returns the changes of a key that this node still knows, oldest first. */
    public List<KvChange> recentChanges(String key) {
        try {
            // Wait until the history has reached the store's revision. The event loop publishes a new store just before
            // it adds the corresponding changes to the history.
            history.since("", store.get().totals().revision() - 1, 1, HISTORY_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return history.ofKey(key);
    }

    private void read(KvView view) {
        long from = view.totals().revision();
        List<KvEntry> entries = view.withPrefix(KvKeys.OWN);
        // Treat the cache as incomplete until it has reached both the view's revision and history.floor(). The floor is
        // the lowest revision that the history still accepts. Changes up to the floor may be missing from the view, and
        // the history no longer has them.
        long upTo = Math.max(view.totals().revision(), history.floor());
        cache.begin(entries, from, upTo);
    }

    /** Applies the latest changes. Returns false if the history does not contain all of them. */
    private boolean readChanges() {
        while (true) {
            KvChanges next = history.since(KvKeys.OWN, cache.revision(), MAX_CHANGES_PER_READ);
            if (!(next instanceof KvChanges.Changes changes)) {
                return false;
            }
            for (KvChange change : changes.changes()) {
                cache.changed(change);
            }
            cache.reached(changes.revision());
            if (changes.changes().size() < MAX_CHANGES_PER_READ) {
                return true;
            }
        }
    }
}
