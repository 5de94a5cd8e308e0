package io.arewealive.core.settings.types;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.node.Node;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The value types of settings. */
public final class ValueTypes {

    /**
     * Matches a password in a URL: in a parameter, in the user info before the host, or in Oracle's
     * {@code user/password@} notation.
     */
    private static final Pattern PASSWORD_IN_URL =
            Pattern.compile("(?i)(passw(or)?d|pwd)[^=;&?]*=|//[^/@]*:[^/@]*@|:[^:/@]+/[^/@]+@");

    /** A command line for {@code /bin/sh}. Quotes are kept, because they are part of the command. */
    public static final ValueType<String> SHELL_COMMAND = text("a shell command");

    private ValueTypes() {}

    public static ValueType<String> text(String rule) {
        return new ValueType<>(rule, Function.identity(), Function.identity(), true);
    }

    /**
     * Returns the type for text that never contains quotes of its own, such as a user name. Enclosing quotes are
     * removed.
     */
    public static ValueType<String> word(String rule) {
        return text(rule).withNormalizer(UsualForms::unquoted);
    }

    /**
     * Returns the type for a list of email addresses. Quotes around the list or around an address are removed, but
     * quotes around a display name are kept.
     */
    public static ValueType<List<String>> mailAddresses() {
        return listOf(text("a mail address"))
                .withNormalizer(list -> Stream.of(UsualForms.unquoted(list).split(",", -1))
                        .map(UsualForms::unquoted)
                        .collect(Collectors.joining(",")));
    }

    /** Returns the type for a single line of text that a node publishes about itself. Enclosing quotes are removed. */
    public static ValueType<String> line(String what, int maxLength) {
        return new ValueType<>(
                "up to " + maxLength + " characters",
                text -> NodeDescription.requireText(what, text, maxLength),
                Function.identity(),
                true,
                UsualForms::unquoted);
    }

    public static ValueType<String> name() {
        return new ValueType<>(
                "1 to 64 characters: letters, digits, '.', '_' and '-', not beginning with '.' or '-'",
                Node::requireName,
                Function.identity());
    }

    public static ValueType<String> host() {
        return new ValueType<>("a host name or an IP address", ValueTypes::requireHost, Function.identity());
    }

    public static ValueType<Integer> port() {
        return new ValueType<>(
                "a port between 1 and 65535",
                text -> (int) parseInteger(text, 1, 65_535),
                (Integer port) -> Integer.toString(port));
    }

    public static ValueType<Integer> count(int min, int max) {
        return new ValueType<>(
                "a whole number between " + min + " and " + max,
                text -> (int) parseInteger(text, min, max),
                (Integer count) -> Integer.toString(count));
    }

    public static ValueType<Boolean> flag() {
        return new ValueType<>("true or false", ValueTypes::parseFlag, (Boolean flag) -> Boolean.toString(flag))
                .withNormalizer(UsualForms::flag);
    }

    public static ValueType<Duration> duration(String min, String max) {
        Duration minimum = Units.duration(min);
        Duration maximum = Units.duration(max);
        return new ValueType<>(
                        "a duration between " + min + " and " + max + ", written as 500ms, 10s, 2m, 1h or 90d",
                        text -> requireBetween(text, Units.duration(text), minimum, maximum, min, max),
                        Units::format)
                .withNormalizer(UsualForms::duration);
    }

    public static ValueType<Long> size(String min, String max) {
        long minimum = Units.size(min);
        long maximum = Units.size(max);
        return new ValueType<>(
                        "a size between " + min + " and " + max + ", written as 4096, 64KiB, 16MiB or 1GiB",
                        text -> requireBetween(text, Units.size(text), minimum, maximum, min, max),
                        (Long size) -> Long.toString(size))
                .withNormalizer(UsualForms::size);
    }

    public static ValueType<Path> path(String rule) {
        return new ValueType<>(rule, ValueTypes::parsePath, Path::toString);
    }

    public static ValueType<String> witness() {
        String rule = "file:DIRECTORY, jdbc:URL without a password, or datasource";
        return new ValueType<>(rule, text -> requireWitness(text, rule), Function.identity());
    }

    /**
     * Validates a tie-breaker location. The error message omits a URL that contains a password, because error messages
     * are displayed.
     */
    private static String requireWitness(String text, String rule) {
        if (text.startsWith("jdbc:") && PASSWORD_IN_URL.matcher(text).find()) {
            throw new IllegalArgumentException(
                    "the URL (not shown) contains a password; remove it and set awa.tie-breaker.user and awa.tie-breaker.password");
        }
        boolean isFile = text.startsWith("file:")
                && !parsePath(text.substring("file:".length())).toString().isEmpty();
        require(isFile || text.matches("jdbc:\\w+:.+") || text.equals("datasource"), text, "must be " + rule);
        return text;
    }

    /**
     * Returns the type for a URL that is displayed and therefore must not contain a password. Any scheme is accepted,
     * because databases define their own schemes.
     */
    public static ValueType<String> shownUrl(String rule) {
        return new ValueType<>(
                rule + ", without a password",
                text -> {
                    if (PASSWORD_IN_URL.matcher(text).find()) {
                        throw new IllegalArgumentException(
                                "the URL (not shown) contains a password; remove it and set the user and the password as separate settings");
                    }
                    return text;
                },
                Function.identity());
    }

    public static ValueType<URI> url() {
        return new ValueType<>(
                "a URL",
                text -> {
                    try {
                        var url = new URI(text);
                        if (url.getScheme() == null || UrlHost.of(url).isEmpty()) {
                            throw new IllegalArgumentException("it must be SCHEME://HOST/…");
                        }
                        return url;
                    } catch (URISyntaxException e) {
                        throw new IllegalArgumentException("it must be a URL: " + e.getReason(), e);
                    }
                },
                URI::toString);
    }

    public static ValueType<IpPrefix> network() {
        return new ValueType<>("a network such as 10.0.0.0/24", IpPrefix::parse, IpPrefix::toString);
    }

    public static ValueType<HostPort> hostPort() {
        return new ValueType<>("HOST:PORT", HostPort::parse, HostPort::toString);
    }

    public static <E extends Enum<E>> ValueType<E> choice(Class<E> type) {
        return choiceOf(List.of(type.getEnumConstants()));
    }

    /** Returns the type that accepts only the given constants of an enum. */
    public static <E extends Enum<E>> ValueType<E> choiceOf(List<E> allowed) {
        return new ValueType<>("one of " + words(allowed), text -> parseChoice(allowed, text), (E value) -> word(value))
                .withNormalizer(UsualForms::choice);
    }

    public static ValueType<Integer> oneOf(List<Integer> allowed) {
        String all = allowed.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return new ValueType<>(
                "one of " + all,
                text -> allowed.stream()
                        .filter(number -> Integer.toString(number).equals(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" must be one of " + all)),
                (Integer number) -> Integer.toString(number));
    }

    public static <T> ValueType<List<T>> listOf(ValueType<T> type) {
        return new ValueType<>(
                ValueType.LIST_RULE + type.rule(),
                text -> split(text).stream().map(type::parse).toList(),
                list -> list.stream().map(type::print).collect(Collectors.joining(",")),
                type.free(),
                text -> type.free() || !UsualForms.hasQuotes(text)
                        ? text
                        : split(UsualForms.unquoted(text)).stream()
                                .map(type.normalizer())
                                .collect(Collectors.joining(",")));
    }

    /**
     * Returns the elements of a comma-separated list. A backslash escapes a following comma or backslash. Empty
     * elements are dropped.
     */
    public static List<String> split(String text) {
        List<String> elements = new ArrayList<>();
        var element = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ',') {
                elements.add(element.toString().strip());
                element.setLength(0);
            } else if (c == '\\' && i + 1 < text.length() && ",\\".indexOf(text.charAt(i + 1)) >= 0) {
                element.append(text.charAt(++i));
            } else {
                element.append(c);
            }
        }
        elements.add(element.toString().strip());
        return elements.stream().filter(each -> !each.isEmpty()).toList();
    }

    static <E extends Enum<E>> String word(E value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <E extends Enum<E>> String words(List<E> allowed) {
        return allowed.stream().map(ValueTypes::word).collect(Collectors.joining(", "));
    }

    private static <E extends Enum<E>> E parseChoice(List<E> allowed, String text) {
        return allowed.stream()
                .filter(value -> word(value).equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" must be one of " + words(allowed)));
    }

    private static boolean parseFlag(String text) {
        require(text.equals("true") || text.equals("false"), text, "must be true or false");
        return text.equals("true");
    }

    private static Path parsePath(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a path: " + e.getReason(), e);
        }
    }

    private static String requireHost(String text) {
        String host = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        return Node.requireHost(host);
    }

    private static <C extends Comparable<C>> C requireBetween(
            String text, C value, C minimum, C maximum, String min, String max) {
        boolean fits = value.compareTo(minimum) >= 0 && value.compareTo(maximum) <= 0;
        require(fits, text, "must lie between " + min + " and " + max);
        return value;
    }

    private static long parseInteger(String text, int min, int max) {
        try {
            int number = Integer.parseInt(text);
            require(number >= min && number <= max, text, "must lie between " + min + " and " + max);
            return number;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" must be a whole number between " + min + " and " + max, e);
        }
    }

    private static void require(boolean fits, String text, String rule) {
        if (!fits) {
            throw new IllegalArgumentException("\"" + text + "\" " + rule);
        }
    }
}
