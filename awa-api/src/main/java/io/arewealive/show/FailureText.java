package io.arewealive.show;

import java.util.regex.Pattern;

/** Describes exceptions to operators. */
public final class FailureText {

    private static final Pattern OWN_CAUSE = Pattern.compile("nothing was \\w+, because ");

    private FailureText() {}

    /** Returns the message of an exception, or the name of its class if it has none. */
    public static String of(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    /** Returns the same text, but at most this many characters. */
    public static String of(Throwable failure, int maxLength) {
        String text = of(failure);
        return text.substring(0, Math.min(text.length(), maxLength));
    }

    /** Returns the first line of the same text. Parsers and databases add positions and hints in further lines. */
    public static String firstLine(Throwable failure) {
        return of(failure).lines().findFirst().orElse("");
    }

    /**
     * Returns a message that begins with the cause of a failure, such as {@code no quorum}. One that does already is returned unchanged, and so
     * is one that names another cause, in the form {@code nothing was written, because …}.
     */
    public static String withCause(String cause, String consequence, String message) {
        return message.startsWith(cause) || OWN_CAUSE.matcher(message).lookingAt()
                ? message
                : cause + consequence + ": " + message;
    }
}
