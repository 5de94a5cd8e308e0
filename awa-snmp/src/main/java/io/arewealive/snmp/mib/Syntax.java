package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.snmp4j.smi.Counter64;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UnsignedInteger32;
import org.snmp4j.smi.Variable;

/**
 * An SNMP value type, with its SMIv2 name and its encoding.
 *
 * @param name the type name in the MIB text
 * @param wire encodes a value
 * @param <V> the Java type of the values
 */
public record Syntax<V>(String name, Function<V, Variable> wire) {

    private static final int MAX_TEXT_BYTES = 255;
    private static final long UNSIGNED_MAX = 0xFFFF_FFFFL;

    /** Text in UTF-8, truncated to 255 octets. */
    public static final Syntax<String> TEXT = new Syntax<>("AwaText", Syntax::text);

    /** A boolean value. */
    public static final Syntax<Boolean> TRUTH = new Syntax<>("AwaTruth", value -> new Integer32(value ? 1 : 2));

    /** A time in UTC with a resolution of 0.1 seconds. */
    public static final Syntax<Instant> TIME = new Syntax<>("AwaTime", Syntax::time);

    /** A TCP or UDP port. */
    public static final Syntax<Integer> PORT = new Syntax<>("AwaPort", port -> new UnsignedInteger32(port.longValue()));

    /** A quantity that can increase and decrease. */
    public static final Syntax<Number> GAUGE =
            new Syntax<>("Gauge32", number -> new org.snmp4j.smi.Gauge32(unsigned(number)));

    /** A number that only increases, such as a version. */
    public static final Syntax<Long> COUNTER = new Syntax<>("Counter64", Counter64::new);

    /** A number that only increases but is not a count, such as a fencing token. It has no unit. */
    public static final Syntax<Long> TOKEN = new Syntax<>(COUNTER.name(), token -> new Counter64(token));

    /** A map of strings, encoded as one string such as {@code from=online to=offline}. */
    public static final Syntax<Map<String, String>> PAIRS = new Syntax<>(TEXT.name(), Syntax::pairs);

    /** A list of strings, encoded as one semicolon-separated string. */
    public static final Syntax<List<String>> TEXTS = new Syntax<>(TEXT.name(), texts -> text(String.join("; ", texts)));

    /** The index of a table row. */
    public static final Syntax<Number> INDEX =
            new Syntax<>("Unsigned32 (1..4294967295)", number -> new UnsignedInteger32(unsigned(number)));

    /** Returns the default type for values of this kind. */
    static Syntax<?> of(Kind kind) {
        return switch (kind) {
            case TEXT -> TEXT;
            case FLAG -> TRUTH;
            case INTEGER, NUMBER -> GAUGE;
            case TIME -> TIME;
            case PAIRS -> PAIRS;
            case TEXTS -> TEXTS;
            case REAL -> throw new IllegalArgumentException("SMIv2 has no " + kind + "; specify another type");
        };
    }

    /** Returns whether the values count or measure something and therefore have a unit. */
    boolean isCounted() {
        return equals(GAUGE) || equals(COUNTER);
    }

    /** Returns the name without a range. */
    String word() {
        return name.replaceAll(" .*", "");
    }

    private static long unsigned(Number number) {
        return Math.max(0, Math.min(UNSIGNED_MAX, number.longValue()));
    }

    private static Variable text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= MAX_TEXT_BYTES) {
            return new OctetString(bytes);
        }
        int end = MAX_TEXT_BYTES;
        while ((bytes[end] & 0xC0) == 0x80) { // do not split a character
            end--;
        }
        return new OctetString(Arrays.copyOf(bytes, end));
    }

    private static Variable pairs(Map<String, String> pairs) {
        return text(pairs.entrySet().stream()
                .map(pair -> pair.getKey() + "=" + pair.getValue())
                .collect(Collectors.joining(" ")));
    }

    private static Variable time(Instant instant) {
        var utc = instant.atOffset(ZoneOffset.UTC);
        return new OctetString(new byte[] {
            (byte) (utc.getYear() >> 8),
            (byte) utc.getYear(),
            (byte) utc.getMonthValue(),
            (byte) utc.getDayOfMonth(),
            (byte) utc.getHour(),
            (byte) utc.getMinute(),
            (byte) utc.getSecond(),
            (byte) (utc.getNano() / 100_000_000),
            '+',
            0,
            0
        });
    }
}
