package io.arewealive.core.settings;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.settings.keys.Keys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether the heap of this process is large enough for the configured size of the key-value store. The heap must
 * be more than five times that size, for two reasons.
 *
 * <p>First, the data can be in memory three times. A node that was offline holds its old store, the snapshot that it
 * receives, and the new store that it builds from the snapshot.
 *
 * <p>Second, a key uses more memory than it counts toward the size limit. A key with a short name counts as 72 bytes,
 * but occupies 170 bytes in each of the two stores and 35 bytes in the snapshot.
 *
 * @param maxHeapBytes the maximum heap size
 */
public record HeapCheck(long maxHeapBytes) {

    private static final double MEMORY_FACTOR = 5.25;
    /** The heap that a node needs if its key-value store is empty and its log has grown large enough for a snapshot. */
    private static final long BASE_BYTES = 56L << 20;

    private static final String KEY = Keys.KV_BYTES.name();

    /** Returns the check for this process. */
    public static HeapCheck ofProcess() {
        return new HeapCheck(Runtime.getRuntime().maxMemory());
    }

    /** Returns the in-memory log size that forces a snapshot, regardless of the snapshot settings. */
    public long maxLogBytes() {
        return maxHeapBytes / 8;
    }

    /** Returns the maximum size of the key-value store for this heap, in bytes, rounded down to whole MiB. */
    public long maxStoreBytes() {
        return (long) (Math.max(0, maxHeapBytes - BASE_BYTES) / MEMORY_FACTOR) >> 20 << 20;
    }

    /**
     * Returns an error message if the heap is too small for the store size in the given settings; empty if the heap is
     * large enough or no size is set.
     */
    public Optional<String> refusal(Map<String, String> settings, Wording wording) {
        return Optional.ofNullable(settings.get(KEY))
                .filter(text -> !text.isEmpty())
                .flatMap(text -> refusal(text, wording));
    }

    private Optional<String> refusal(String text, Wording wording) {
        long wanted;
        try {
            wanted = Units.size(text);
        } catch (IllegalArgumentException e) {
            // Skip the check. A newer version wrote this value, and has validated it.
            return Optional.empty();
        }
        if (requiredHeapBytes(wanted) <= maxHeapBytes) {
            return Optional.empty();
        }
        long fits = maxStoreBytes() >> 20;
        return Optional.of(
                "\"" + text + "\" is more than the heap of this JVM, " + (maxHeapBytes >> 20) + "MiB, can hold: "
                        + (fits > 0 ? "set it to " + fits + "MiB at most, or " : "")
                        + "increase the heap (-Xmx" + ((requiredHeapBytes(wanted) + (16 << 20)) >> 20)
                        + "m" + wording.name(StartRemedies.heapNote()) + ")");
    }

    private static long requiredHeapBytes(long store) {
        return BASE_BYTES + (long) (MEMORY_FACTOR * store);
    }

    /**
     * Checks that the heap is large enough for the settings with which a new cluster would start.
     *
     * @throws ConfigException if the heap is too small
     */
    public void requireRoomFor(AwaConfig founder, Wording wording) {
        refusal(founder.clusterSeed(), wording).ifPresent(why -> {
            throw new ConfigException(
                    List.of(new ConfigProblem(KEY, founder.texts().origin(KEY), why)));
        });
    }
}
