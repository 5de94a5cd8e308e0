package io.arewealive.core.records;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Fast equivalents of {@link Instant#toString} and {@link Instant#parse}. Common timestamps bypass the JDK's general
 * formatter, which takes longer than all the rest of a record.
 */
final class IsoTimes {

    private static final String FORM = "0000-00-00T00:00:00.000000000";
    private static final int FRACTION = FORM.indexOf('.');
    private static final long END_OF_9999 = 253_402_300_799L;

    private IsoTimes() {}

    static String format(Instant time) {
        if (time.getEpochSecond() < 0 || time.getEpochSecond() > END_OF_9999) {
            return time.toString();
        }
        String text = LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC)
                .toString();
        return text + (text.length() < FRACTION ? ":00Z" : "Z");
    }

    static Instant parse(String text) {
        int end = text.length() - 1;
        if (!hasUsualForm(text) || number(text, 11, 13) > 23 || number(text, 17, 19) > 59) {
            return Instant.parse(text);
        }
        int nanos = 0;
        for (int i = FRACTION + 1; i < FORM.length(); i++) {
            nanos = 10 * nanos + (i < end ? text.charAt(i) - '0' : 0);
        }
        return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 5, 7),
                        number(text, 8, 10),
                        number(text, 11, 13),
                        number(text, 14, 16),
                        number(text, 17, 19),
                        nanos)
                .toInstant(ZoneOffset.UTC);
    }

    private static boolean hasUsualForm(String text) {
        int end = text.length() - 1;
        boolean matches = end >= FRACTION && end <= FORM.length() && text.charAt(end) == 'Z';
        for (int i = 0; matches && i < end; i++) {
            char found = text.charAt(i);
            matches = FORM.charAt(i) == (found >= '0' && found <= '9' ? '0' : found);
        }
        return matches;
    }

    private static int number(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = 10 * number + text.charAt(i) - '0';
        }
        return number;
    }
}
