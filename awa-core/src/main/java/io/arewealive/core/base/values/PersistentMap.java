package io.arewealive.core.base.values;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map whose modified copies share most of their memory with the original. Unlike the persistent
 * maps of common libraries, it uses this sharing to find the differences between two versions without visiting all
 * entries.
 *
 * @param <V> the values, which are compared by identity when looking for differences
 */
@SuppressWarnings("JdkObsolete") // callers need only a SortedMap, not a NavigableMap
public final class PersistentMap<V> extends AbstractMap<String, V> implements SortedMap<String, V> {

    private static final int MAX_CHUNK = 64;

    /** The entries, in ascending chunks. No chunk is empty. */
    private final List<MapChunk<V>> chunks;

    private final int size;

    private PersistentMap(List<MapChunk<V>> chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    /** Returns a map without entries. */
    public static <V> PersistentMap<V> empty() {
        return new PersistentMap<>(new ArrayList<>(), 0);
    }

    /**
     * Returns a copy in which these keys have new values; this map if there are no keys.
     *
     * @param values returns the value of a key; empty to remove it
     */
    public PersistentMap<V> with(Collection<String> keys, Function<String, Optional<V>> values) {
        if (keys.isEmpty()) {
            return this;
        }
        List<MapChunk<V>> copy = new ArrayList<>(chunks);
        int count = size;
        for (String key : keys) {
            count += change(copy, key, values.apply(key));
        }
        return new PersistentMap<>(copy, count);
    }

    /** Sets or removes a key by replacing its chunk. Returns the change in the number of entries. */
    private static <V> int change(List<MapChunk<V>> chunks, String key, Optional<V> value) {
        if (chunks.isEmpty()) {
            chunks.add(MapChunk.empty());
        }
        int number = chunkOf(chunks, key);
        MapChunk<V> before = chunks.get(number);
        MapChunk<V> chunk = value.isPresent() ? before.with(key, value.get()) : before.without(key);
        if (chunk.size() == 0) {
            chunks.remove(number);
        } else if (chunk.size() > MAX_CHUNK) {
            chunks.set(number, chunk.slice(0, MAX_CHUNK / 2));
            chunks.add(number + 1, chunk.slice(MAX_CHUNK / 2, chunk.size()));
        } else {
            chunks.set(number, chunk);
        }
        return chunk.size() - before.size();
    }

    /** Returns, in ascending order, the keys that only one of the maps has or whose values are different objects. */
    @SuppressWarnings("ReferenceEquality") // shared parts are recognized by their identity
    public List<String> differences(PersistentMap<V> other) {
        List<String> keys = new ArrayList<>();
        var own = new Cursor<>(chunks);
        var others = new Cursor<>(other.chunks);
        while (this != other && (own.hasNext() || others.hasNext())) {
            if (!own.hasNext() || !others.hasNext()) {
                keys.add((own.hasNext() ? own : others).next().getKey());
            } else if (own.chunk().hasKeysOf(others.chunk())) {
                own.chunk().addDifferences(others.chunk(), keys);
                own.skipChunk();
                others.skipChunk();
            } else {
                String key = own.key();
                int order = key == others.key() ? 0 : key.compareTo(others.key());
                if (order != 0) {
                    keys.add((order < 0 ? own : others).next().getKey());
                } else if (own.next().getValue() != others.next().getValue()) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        if (size == 0 || !(key instanceof String text)) {
            return null;
        }
        return chunks.get(chunkOf(chunks, text)).get(text);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    /** Returns the number of the chunk to which a key belongs. */
    private static <V> int chunkOf(List<MapChunk<V>> chunks, String key) {
        int low = 0;
        int high = chunks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (chunks.get(middle).key(0).compareTo(key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    @Override
    public PersistentMap<V> subMap(String from, String to) {
        List<MapChunk<V>> part = new ArrayList<>();
        int count = 0;
        int first = chunkOf(chunks, from);
        int last = size == 0 ? -1 : chunkOf(chunks, to);
        for (int number = first; number <= last; number++) {
            MapChunk<V> chunk = chunks.get(number);
            int begin = number == first ? chunk.ceiling(from) : 0;
            int end = number == last ? chunk.ceiling(to) : chunk.size();
            if (begin < end) {
                part.add(chunk.slice(begin, end));
                count += end - begin;
            }
        }
        return new PersistentMap<>(part, count);
    }

    @Override
    public PersistentMap<V> headMap(String to) {
        return subMap("", to);
    }

    @Override
    public PersistentMap<V> tailMap(String from) {
        return size == 0 ? this : subMap(from, lastKey() + Character.MIN_VALUE);
    }

    /** Returns the entries whose keys begin with this text, which must end with an ASCII character. */
    public PersistentMap<V> withPrefix(String prefix) {
        char[] end = prefix.toCharArray();
        end[end.length - 1]++;
        return subMap(prefix, new String(end));
    }

    @Override
    public String firstKey() {
        return new Cursor<>(chunks).next().getKey();
    }

    @Override
    public String lastKey() {
        if (size == 0) {
            throw new NoSuchElementException();
        }
        MapChunk<V> last = chunks.get(chunks.size() - 1);
        return last.key(last.size() - 1);
    }

    @Override
    public @Nullable Comparator<? super String> comparator() {
        return null;
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, V>> iterator() {
                return new Cursor<>(chunks);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private static final class Cursor<V> implements Iterator<Entry<String, V>> {

        private final List<MapChunk<V>> chunks;
        private int number;
        private int index;

        Cursor(List<MapChunk<V>> chunks) {
            this.chunks = chunks;
        }

        MapChunk<V> chunk() {
            return chunks.get(number);
        }

        String key() {
            return chunk().key(index);
        }

        void skipChunk() {
            number++;
            index = 0;
        }

        @Override
        public boolean hasNext() {
            return number < chunks.size();
        }

        @Override
        public Entry<String, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            MapChunk<V> chunk = chunk();
            Entry<String, V> entry = chunk.entry(index++);
            if (index == chunk.size()) {
                skipChunk();
            }
            return entry;
        }
    }
}
