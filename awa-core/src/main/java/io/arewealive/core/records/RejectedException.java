package io.arewealive.core.records;

import io.arewealive.core.remedy.Advice;
import io.arewealive.core.remedy.Remedy;
import io.arewealive.core.remedy.Wording;

/** Thrown by an operation that the current state does not permit. The message states the reason and what to do. */
public final class RejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Advice message;

    /** Creates an exception whose message names no operation. */
    public RejectedException(String message) {
        this(wording -> message);
    }

    /** Creates an exception whose message ends with a remedy. */
    public RejectedException(String beginning, Remedy remedy) {
        this(Advice.of(beginning, remedy));
    }

    /**
     * Creates an exception whose message contains remedies, which {@link #describe} can format for different readers.
     * {@link #getMessage} shows the remedies as launcher commands.
     */
    public RejectedException(Advice message) {
        super(message.in(Wording.COMMANDS));
        this.message = message;
    }

    /** Returns the message, with its remedies formatted by the given {@link Wording}. */
    public String describe(Wording wording) {
        return message.in(wording);
    }
}
