package io.arewealive.core.runtime.publish;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvWatch;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A listener with its own thread, which reads the key history from its last position. It needs no queue, so a slow
 * listener cannot overflow one.
 */
final class KeyWatch implements KvWatch {

    private static final Duration POLL_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_CHANGES_PER_READ = 256;

    private final Threads threads;
    private final KeyHistory history;
    private final String prefix;
    private final KvListener listener;
    private final Consumer<KeyWatch> onClose;
    private final Thread thread;
    private volatile long revision;
    private volatile boolean closed;

    KeyWatch(
            Threads threads,
            KeyHistory history,
            String prefix,
            long revision,
            KvListener listener,
            Consumer<KeyWatch> onClose) {
        this.history = history;
        this.prefix = prefix;
        this.revision = revision;
        this.listener = listener;
        this.onClose = onClose;
        this.threads = threads;
        this.thread = threads.restarting("awa-key-watch-" + threads.node(), this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!closed) {
                notifyListener(history.since(prefix, revision, MAX_CHANGES_PER_READ, POLL_TIMEOUT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void notifyListener(KvChanges next) {
        if (next instanceof KvChanges.Changes changes) {
            for (KvChange change : changes.changes()) {
                if (closed) {
                    return;
                }
                call(() -> listener.changed(change));
                revision = change.revision();
            }
        } else {
            long after = revision;
            call(() -> listener.lost(after, next.revision()));
        }
        revision = next.revision();
    }

    private void call(Runnable listening) {
        try {
            listening.run();
        } catch (Throwable e) {
            threads.failed("listener " + listener + " of keys", e);
        }
        Threads.clearInterrupt();
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public void close() {
        closed = true;
        onClose.accept(this);
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT);
    }
}
