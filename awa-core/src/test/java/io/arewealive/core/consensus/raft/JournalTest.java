package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.arewealive.core.base.wire.Bytes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random changes of the log while a slow disk completes their writes one by one. */
@Tag("R2")
class JournalTest {
    private static final SnapshotMeta START = new SnapshotMeta(1, 1, Membership.none());

    @Test
    void reportsAsDurableOnlyWhatTheDiskHoldsAndWillKeep() {
        for (int seed = 0; seed < 200; seed++) {
            new Run(seed).play();
        }
    }

    private static final class Run {
        private final int seed;
        private final Random random;
        private final EntryLog log = new EntryLog(START, List.of());
        private final RaftOutbox out = new RaftOutbox();
        private final Journal journal = new Journal(log, out, 1);
        private final Queue<RaftEffect> pending = new ArrayDeque<>();
        private final TreeMap<Long, Long> storedTerms = new TreeMap<>();

        /** The terms of all entries, including those that a snapshot has replaced. */
        private final Map<Long, Long> terms = new HashMap<>();

        private long storedSnapshot = 1;
        private long storedTerm = 1;
        private long term = 1;
        private long commit = 1;

        Run(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
        }

        void play() {
            for (int step = 0; step < 60; step++) {
                change();
                pending.addAll(out.drain());
                assertStored(journal.durable());
                assertEquals(storedTerm == term, journal.isHardStateDurable(), "seed " + seed);
            }
            journal.flushFinally(commit);
            pending.addAll(out.drain());
            while (!journal.isIdle()) {
                complete(pending.remove());
            }
            assertEquals(log.lastIndex(), journal.durable(), "seed " + seed);
            assertStored(log.lastIndex());
        }

        private void change() {
            switch (random.nextInt(12)) {
                case 0, 1, 2 ->
                    terms.put(log.append(term, Entry.Kind.NOOP, Bytes.EMPTY).index(), term);
                case 3, 4 -> journal.flush(commit);
                case 5 -> commit = anyUncommitted();
                case 6 -> journal.flushCommit(commit);
                case 7, 8 -> {
                    journal.hardState(new HardState(++term, Optional.empty()));
                    long index = anyUncommitted();
                    terms.keySet().removeIf(each -> each > index);
                    log.truncateAfter(index);
                    journal.truncatedAfter(index);
                }
                case 9 -> install();
                default -> Optional.ofNullable(pending.poll()).ifPresent(this::complete);
            }
        }

        private long anyUncommitted() {
            return random.nextLong(commit, log.lastIndex() + 1);
        }

        private void install() {
            if (storedSnapshot == log.baseIndex()) {
                var meta = new SnapshotMeta(anyUncommitted() + 1, term, Membership.none());
                journal.snapshot(meta, Bytes.EMPTY, true, commit);
                log.install(meta, false);
                terms.keySet().removeIf(each -> each > commit);
                commit = meta.index();
            }
        }

        private void complete(RaftEffect effect) {
            if (effect instanceof RaftEffect.Persist write) {
                write.hardState().ifPresent(state -> storedTerm = state.term());
                write.truncateAfter()
                        .ifPresent(index -> storedTerms.tailMap(index, false).clear());
                write.entries()
                        .forEach(entry -> assertNull(storedTerms.put(entry.index(), entry.term()), "seed " + seed));
                assertStored(write.commit());
                journal.persisted(write.sequence());
            } else if (effect instanceof RaftEffect.PersistSnapshot write) {
                storedTerms.clear();
                storedSnapshot = write.meta().index();
                journal.persisted(write.sequence());
            }
        }

        private void assertStored(long upTo) {
            for (long index = storedSnapshot + 1; index <= upTo; index++) {
                assertEquals(terms.getOrDefault(index, -1L), storedTerms.get(index), "seed " + seed);
            }
        }
    }
}
