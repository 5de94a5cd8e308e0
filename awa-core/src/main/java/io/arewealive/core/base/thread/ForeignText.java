package io.arewealive.core.base.thread;

import io.arewealive.internal.show.FailureText;
import io.arewealive.internal.show.Masking;

/**
 * Masks texts that AWA did not write, such as exception messages and program output, before they are stored or sent.
 * On a node's thread, that node's secrets are masked. On any other thread, only recognizable credentials are masked.
 *
 * <p>Mask a text after parsing it, and before truncating it or combining it with names.
 */
public final class ForeignText {

    private ForeignText() {}

    /** Returns the text without secrets. */
    public static String masked(String text) {
        Masking masking =
                Thread.currentThread() instanceof NodeThread own ? own.owner().masking() : Masking.CREDENTIALS;
        return masking.apply(text);
    }

    /** Returns the message of an exception without secrets, truncated to {@code maxLength} characters. */
    public static String messageOf(Throwable failure, int maxLength) {
        return FailureText.of(failure, ForeignText::masked, maxLength);
    }
}
