package io.arewealive.http.page;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * Formats times. Times are rendered in UTC; the page script converts them to the reader's time zone and keeps relative
 * times, such as "4 min ago", up to date.
 */
final class Times {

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

    /**
     * Appends a message. If AWA has written one of the given times into the message, exactly or in whole seconds,
     * that time is formatted like all other times. Text after the first colon is never changed, because it may come from a user.
     */
    static Element addMessage(Element parent, String message, Collection<Instant> times) {
        int quote = message.indexOf(": ");
        String ownText = quote < 0 ? message : message.substring(0, quote);
        for (Instant time : times.stream()
                .flatMap(each -> Stream.of(each, each.truncatedTo(ChronoUnit.SECONDS)))
                .toList()) {
            String written = " " + time;
            int start = ownText.indexOf(written);
            if (start >= 0) {
                return parent.text(message.substring(0, start + 1))
                        .add(at(time))
                        .text(message.substring(start + written.length()));
            }
        }
        return parent.text(message);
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
