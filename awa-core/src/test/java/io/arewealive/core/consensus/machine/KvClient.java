package io.arewealive.core.consensus.machine;

import io.arewealive.command.Outcome;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import io.arewealive.testkit.History;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Reads and writes a few keys, never the same value twice, and records all responses in the history. */
final class KvClient extends KvCaller {

    private static final int KEYS = 4;

    /** The maximum number of operations on a key that the checker supports, less those of the final reads. */
    private static final int MAX_REQUESTS_PER_KEY = 180;

    private final History history;
    private final Map<String, Integer> requestsPerKey;
    private final Map<String, KvEntry> seen = new HashMap<>();
    private int lastValue;

    /** @param requestsPerKey the number of requests to each key so far, by all clients */
    KvClient(
            int number,
            LocalCluster cluster,
            SplittableRandom random,
            History history,
            Map<String, Integer> requestsPerKey) {
        super(number, cluster, random);
        this.history = history;
        this.requestsPerKey = requestsPerKey;
    }

    static String key(int which) {
        return "history/key-" + which % KEYS;
    }

    @Override
    void startNext() {
        String key = key(random.nextInt(KEYS));
        if (requestsPerKey.merge(key, 1, Integer::sum) > MAX_REQUESTS_PER_KEY) {
            return;
        }
        Optional<KvEntry> current = Optional.ofNullable(seen.get(key));
        KvValue value = KvValue.of("c" + number + "-" + ++lastValue);
        switch (random.nextInt(20)) {
            case 0, 1 -> write(new KvWrite.Unset(key));
            case 2, 3, 4 -> write(new KvWrite.CompareAndSet(key, current.map(KvEntry::value), value, 0));
            case 5 ->
                write(new KvWrite.SetAtRevision(
                        key, current.map(KvEntry::revision).orElse(0L), value, 0));
            case 6 ->
                write(new KvWrite.SetIf(
                        key,
                        random.nextBoolean() ? Operator.EQUAL : Operator.NOT_EQUAL,
                        current.map(KvEntry::value).orElse(value),
                        value,
                        0));
            case 7, 8, 9, 10, 11 -> write(new KvWrite.Set(key, value, 0));
            default -> read(key);
        }
    }

    @Override
    void writeCompleted(long invoked, long returned, KvWrite write, Outcome outcome) {
        history.wrote(number, invoked, returned, write, outcome);
    }

    @Override
    void readCompleted(long invoked, long returned, String key, Reading.Found<Optional<KvEntry>> found) {
        history.read(number, invoked, returned, key, found);
        found.value().ifPresentOrElse(entry -> seen.put(key, entry), () -> seen.remove(key));
    }
}
