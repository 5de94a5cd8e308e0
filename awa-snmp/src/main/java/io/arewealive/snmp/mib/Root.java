package io.arewealive.snmp.mib;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The root OID of AWA-MIB, under which all its objects are located.
 *
 * @param text numbers separated by dots; a leading dot, as SNMP tools print it, is accepted and removed
 */
public record Root(String text) {

    private static final int MIN_LENGTH = 2;
    private static final int MAX_LENGTH = 60;
    private static final long MAX_NUMBER = 0xFFFF_FFFFL;
    private static final String INTERNET = "1.3.6.1";
    /**
     * The subtrees of {@code internet} in which anyone may define objects: {@code enterprises} and
     * {@code experimental}.
     */
    private static final List<String> ASSIGNABLE = List.of("1.3.6.1.4.1", "1.3.6.1.3");

    /** Checks and normalizes the identifier. */
    public Root {
        List<Long> numbers = numbers(text);
        if (numbers.size() < MIN_LENGTH || numbers.size() > MAX_LENGTH || numbers.get(0) > 2 || numbers.get(1) > 39) {
            throw invalid(text);
        }
        String plain = numbers.stream().map(String::valueOf).collect(Collectors.joining("."));
        boolean meetsInternet = isBelow(plain + ".", INTERNET) || isBelow(INTERNET, plain);
        if (meetsInternet && ASSIGNABLE.stream().noneMatch(open -> isBelow(plain, open))) {
            throw new IllegalArgumentException("\"" + text + "\" conflicts with the standard trees; choose one below "
                    + String.join(" or ", ASSIGNABLE) + ", such as " + AwaMib.DEFAULT_ROOT);
        }
        text = plain;
    }

    private static boolean isBelow(String oid, String above) {
        return oid.startsWith(above + ".");
    }

    private static List<Long> numbers(String text) {
        if (!text.matches("\\.?\\d{1,10}(\\.\\d{1,10})*")) {
            throw invalid(text);
        }
        List<Long> numbers = Arrays.stream(text.replaceFirst("^\\.", "").split("\\."))
                .map(Long::valueOf)
                .toList();
        if (numbers.stream().anyMatch(number -> number > MAX_NUMBER)) {
            throw invalid(text);
        }
        return numbers;
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "\"" + text + "\" must be an object identifier of 2 to 60 numbers, such as " + AwaMib.DEFAULT_ROOT);
    }
}
