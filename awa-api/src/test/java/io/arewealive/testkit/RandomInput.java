package io.arewealive.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Seeded input for a test of a property. About every fifth value is an edge case of its domain. The seeds begin with 0,
 * or with {@code -Dtest.input.seed=N}.
 */
public final class RandomInput {

    private static final List<Long> EDGE_LONGS =
            List.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, -2L, -1L, 0L, 1L, 2L, Long.MAX_VALUE - 1, Long.MAX_VALUE);
    private static final List<Character> EDGE_CHARS = List.of('\0', ' ', '\n', '"', '\'', '\\', Character.MAX_VALUE);

    private final SplittableRandom random;

    private RandomInput(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Checks the property with this number of seeds. A failure names its seed. */
    public static void check(int tries, Consumer<RandomInput> property) {
        long first = Long.getLong("test.input.seed", 0);
        for (long seed = first; seed < first + tries; seed++) {
            try {
                property.accept(new RandomInput(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("failed with -Dtest.input.seed=" + seed + ": " + e, e);
            }
        }
    }

    public boolean anyBoolean() {
        return random.nextBoolean();
    }

    /** Returns a number of any magnitude. */
    public long anyLong() {
        return isEdgeCase() ? oneOf(EDGE_LONGS) : random.nextLong() >> (anyBoolean() ? 0 : random.nextInt(56));
    }

    public byte anyByte() {
        return (byte) between(Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    /** Returns a number in this range, including both limits. */
    public int between(int min, int max) {
        if (isEdgeCase()) {
            return Math.max(min, Math.min(max, oneOf(List.of(min, min + 1, -1, 0, 1, 2, max - 1, max))));
        }
        return random.nextInt(min, max + 1);
    }

    public byte[] bytes(int maxLength) {
        byte[] bytes = new byte[between(0, maxLength)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = anyByte();
        }
        return bytes;
    }

    /** Returns a text of any characters of the Basic Multilingual Plane, about half of them ASCII. */
    public String text(int maxLength) {
        var text = new StringBuilder();
        list(0, maxLength, this::anyChar).forEach(text::append);
        return text.toString();
    }

    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int size = between(minSize, maxSize); list.size() < size; ) {
            list.add(element.get());
        }
        return list;
    }

    /** Returns some of the values, each at most once. */
    public <T> List<T> subset(List<T> values, int minSize, int maxSize) {
        List<T> remaining = new ArrayList<>(values);
        return list(minSize, maxSize, () -> remaining.remove(random.nextInt(remaining.size())));
    }

    private char anyChar() {
        char value = isEdgeCase() ? oneOf(EDGE_CHARS) : (char) random.nextInt(anyBoolean() ? 0x80 : 0x10000);
        return Character.isSurrogate(value) ? anyChar() : value;
    }

    private boolean isEdgeCase() {
        return random.nextInt(5) == 0;
    }
}
