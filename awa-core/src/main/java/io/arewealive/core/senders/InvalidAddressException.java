package io.arewealive.core.senders;

/** Thrown for a setting with an invalid email address. */
public final class InvalidAddressException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final String setting;

    InvalidAddressException(String setting, String text, Exception cause) {
        super("\"" + text + "\" is not a valid email address: " + cause.getMessage(), cause);
        this.setting = setting;
    }

    /** Returns the last part of the key, such as {@code from}. */
    public String setting() {
        return setting;
    }
}
