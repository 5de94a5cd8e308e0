package io.arewealive.http.page;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats times. Times are rendered in UTC; the page script converts them to the reader's time zone and keeps relative
 * times, such as "4 min ago", up to date.
 */
final class Times {

    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

    private Times() {}

    /** Returns a time that is shown as {@code 11:45:46}. */
    static Element at(Instant time) {
        String seconds = time.truncatedTo(ChronoUnit.SECONDS).toString();
        return new Element("time")
                .set("datetime", seconds)
                .text(seconds.replace('T', ' ').replace("Z", " UTC"));
    }

    /** Returns a time that is shown as {@code 11:45:46 (4 min ago)}. */
    static Element withDistance(Instant time) {
        return at(time).set("class", "far");
    }

    /** Appends a message, and formats the timestamps in it like all other times. */
    static Element addMessage(Element parent, String message) {
        Matcher found = INSTANT.matcher(message);
        int done = 0;
        while (found.find()) {
            try {
                Instant time = Instant.parse(found.group());
                parent.text(message.substring(done, found.start())).add(at(time));
                done = found.end();
            } catch (DateTimeException e) {
                // The match is not a valid timestamp, so it remains plain text.
            }
        }
        return parent.text(message.substring(done));
    }

    static String length(Duration length) {
        if (length.toSeconds() < 10) {
            return length.toSeconds() + "." + length.toMillisPart() / 100 + " s";
        }
        if (length.toMinutes() < 2) {
            return length.toSeconds() + " s";
        }
        if (length.toHours() < 2) {
            return length.toMinutes() + " min";
        }
        return length.toDays() < 2 ? length.toHours() + " h" : length.toDays() + " d";
    }
}
