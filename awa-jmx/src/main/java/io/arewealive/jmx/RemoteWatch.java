package io.arewealive.jmx;

import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvWatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Watches keys by polling. After a lost connection, the watch resumes from its last revision. */
final class RemoteWatch implements KvWatch {

    private static final int BATCH = 1_000;

    private final String prefix;
    private final KvListener listener;
    private final Poller poller;
    private volatile long revision;

    RemoteWatch(Link link, String prefix, long revision, KvListener listener, Consumer<Poller> ended) {
        if (revision < 0) {
            throw new IllegalArgumentException("revision " + revision + " must be 0 or more");
        }
        this.prefix = prefix;
        this.revision = revision;
        this.listener = listener;
        this.poller = new Poller(link, "the keys that begin with \"" + prefix + "\"", this::request, ended);
    }

    Poller poller() {
        return poller;
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public void close() {
        poller.close();
    }

    private BooleanSupplier request(Link link) throws InterruptedException {
        KvChanges answer = RemoteKeyValue.poll(link, prefix, revision, BATCH, RemoteKeyValue.MAX_WAIT);
        return () -> deliver(answer);
    }

    private boolean deliver(KvChanges answer) {
        if (answer instanceof KvChanges.Compacted compacted) {
            long lastRevision = revision;
            revision = compacted.revision();
            poller.deliver(() -> listener.lost(lastRevision, compacted.revision()));
            return true;
        }
        if (answer instanceof KvChanges.Changes some) {
            for (KvChange change : some.changes()) {
                if (poller.isClosed()) {
                    return true;
                }
                poller.deliver(() -> listener.changed(change));
                revision = change.revision();
            }
            revision = some.revision();
            return !some.changes().isEmpty();
        }
        throw new AssertionError("unhandled " + answer);
    }
}
