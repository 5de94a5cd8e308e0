package io.arewealive.internal.show;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Formats exceptions for operators. */
public final class FailureText {

    private static final Pattern OWN_CAUSE = Pattern.compile("nothing was \\w+, because ");

    private FailureText() {}

    /** Returns the message of an exception, or the name of its class if it has none. */
    public static String of(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    /** Like {@link #of(Throwable)}, but truncates the text to {@code maxLength} characters. */
    public static String of(Throwable failure, int maxLength) {
        return of(failure, UnaryOperator.identity(), maxLength);
    }

    /** Like {@link #of(Throwable, int)}, but masks the text before truncating it. */
    public static String of(Throwable failure, UnaryOperator<String> masking, int maxLength) {
        String text = masking.apply(of(failure));
        return text.substring(0, Math.min(text.length(), maxLength));
    }

    /**
     * Returns the first line of {@link #of(Throwable)}. Parsers and databases add positions and hints on further lines.
     */
    public static String firstLine(Throwable failure) {
        return of(failure).lines().findFirst().orElse("");
    }

    /**
     * Prefixes a message with the cause of a failure, such as {@code no quorum}, and its consequence. The message is
     * returned unchanged if it already begins with that cause, or if it names its own cause in the form
     * {@code nothing was written, because …}.
     */
    public static String withCause(String cause, String consequence, String message) {
        return message.startsWith(cause) || OWN_CAUSE.matcher(message).lookingAt()
                ? message
                : cause + consequence + ": " + message;
    }
}
