package io.arewealive.standalone.cli;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a short duration: a number of seconds, or a number with a unit as in configuration files. */
public final class Seconds implements ITypeConverter<Duration> {

    private static final Pattern PATTERN = Pattern.compile("(\\d{1,7}(?:\\.\\d{1,3})?)(ms|s|m|)");
    private static final Map<String, Integer> MILLIS = Map.of("ms", 1, "s", 1_000, "m", 60_000, "", 1_000);
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    @Override
    public Duration convert(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException("\"" + text + "\" must be a time such as 5, 0.5, 500ms or 2m");
        }
        double millis = Double.parseDouble(matcher.group(1)) * MILLIS.getOrDefault(matcher.group(2), 1_000);
        var duration = Duration.ofMillis(Math.round(millis));
        if (duration.isZero() || duration.compareTo(MAX_DURATION) > 0) {
            throw new TypeConversionException("\"" + text + "\" must be between 1ms and 60m");
        }
        return duration;
    }
}
