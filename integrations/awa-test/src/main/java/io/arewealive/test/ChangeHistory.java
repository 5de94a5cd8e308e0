package io.arewealive.test;

import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvWatch;
import java.util.ArrayList;
import java.util.List;

/**
 * The history of all key changes, and the watches that follow it. Callers must hold the node's monitor; the watches are
 * thread-safe.
 */
final class ChangeHistory {

    private final NodeContext node;
    private final List<KvChange> changes = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();

    ChangeHistory(NodeContext node) {
        this.node = node;
    }

    long revision() {
        return changes.size();
    }

    void add(KvChange change) {
        changes.add(change);
        watches.forEach(watch -> watch.notifyLater(change));
    }

    KvChanges.Changes since(String prefix, long revision, int limit) {
        List<KvChange> found = new ArrayList<>();
        long examined = revision;
        while (examined < changes.size() && found.size() < limit) {
            KvChange change = changes.get((int) examined++);
            if (change.key().startsWith(prefix)) {
                found.add(change);
            }
        }
        return new KvChanges.Changes(examined, found);
    }

    KvWatch watch(String prefix, long revision, KvListener listener) {
        var watch = new Watch(prefix, revision, listener);
        watches.add(watch);
        changes.forEach(watch::notifyLater);
        return watch;
    }

    private final class Watch implements KvWatch {

        private final String prefix;
        private final KvListener listener;
        private volatile long delivered;

        Watch(String prefix, long revision, KvListener listener) {
            this.prefix = prefix;
            this.listener = listener;
            this.delivered = revision;
        }

        void notifyLater(KvChange change) {
            if (change.revision() > delivered) {
                node.notifyLater(() -> deliver(change));
            }
        }

        private void deliver(KvChange change) {
            if (node.read(() -> watches.contains(this))) {
                try {
                    if (change.key().startsWith(prefix)) {
                        listener.changed(change);
                    }
                } finally {
                    delivered = change.revision();
                }
            }
        }

        @Override
        public long revision() {
            return delivered;
        }

        @Override
        public void close() {
            node.change(() -> watches.remove(this));
        }
    }
}
