package io.arewealive.core.settings.types;

import io.arewealive.core.base.values.Units;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts notations that are common in other programs, such as {@code True}, {@code "yes"}, {@code 5sec} and
 * {@code 64MB}, into the documented form.
 *
 * <p>All other code that reads settings, and nodes that run older versions, accept only the documented form.
 * Unrecognized text is returned unchanged.
 */
public final class UsualForms {

    private static final List<String> TRUE_WORDS = List.of("true", "yes", "on", "1");
    private static final List<String> FALSE_WORDS = List.of("false", "no", "off", "0");
    private static final Pattern QUOTED = Pattern.compile("\\s*([\"'])((?:(?!\\1).)*+)\\1\\s*");
    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\d{1,15})\\s*([A-Za-z]+)");

    private static final Map<String, List<String>> TIME_UNITS = Map.of(
            "ms", List.of("ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds"),
            "s", List.of("s", "sec", "secs", "second", "seconds"),
            "m", List.of("m", "min", "mins", "minute", "minutes"),
            "h", List.of("h", "hr", "hrs", "hour", "hours"),
            "d", List.of("d", "day", "days"));

    /** The accepted spellings of each size unit. As in JVM options, 1 MB is 1024 KB. */
    private static final Map<String, List<String>> SIZE_UNITS = Map.of(
            "B", List.of("b", "byte", "bytes"),
            "KiB", List.of("k", "kb", "kib"),
            "MiB", List.of("m", "mb", "mib"),
            "GiB", List.of("g", "gb", "gib"));

    private UsualForms() {}

    /** Removes quotes that enclose the whole text. */
    public static String unquoted(String text) {
        Matcher quoted = QUOTED.matcher(text);
        return quoted.matches() ? quoted.group(2).strip() : text;
    }

    static boolean hasQuotes(String text) {
        return text.indexOf('"') >= 0 || text.indexOf('\'') >= 0;
    }

    static String flag(String text) {
        return parseFlag(unquoted(text)).map(String::valueOf).orElse(text);
    }

    /** Parses a word for true or false, ignoring case; empty if it is neither. */
    public static Optional<Boolean> parseFlag(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return TRUE_WORDS.contains(lower)
                ? Optional.of(true)
                : FALSE_WORDS.contains(lower) ? Optional.of(false) : Optional.empty();
    }

    static String choice(String text) {
        return unquoted(text).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String duration(String text) {
        String inner = unquoted(text);
        try {
            return inner.startsWith("PT") ? Units.format(Duration.parse(inner)) : withUnit(inner, TIME_UNITS);
        } catch (DateTimeParseException e) {
            return text;
        }
    }

    static String size(String text) {
        return withUnit(unquoted(text), SIZE_UNITS);
    }

    private static String withUnit(String text, Map<String, List<String>> units) {
        Matcher matcher = NUMBER_AND_UNIT.matcher(text);
        if (!matcher.matches()) {
            return text;
        }
        String unit = matcher.group(2).toLowerCase(Locale.ROOT);
        return units.entrySet().stream()
                .filter(each -> each.getValue().contains(unit))
                .map(each -> matcher.group(1) + each.getKey())
                .findFirst()
                .orElse(text);
    }
}
