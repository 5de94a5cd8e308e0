package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Arguments;

/**
 * Handles the placeholders with which JMX clients prefill the form of an operation. JConsole puts the word
 * {@code String} into every text field, and {@code true} into every boolean field.
 */
final class ConsoleDefaults {

    /** The placeholder that JConsole puts into a text field. */
    static final String JCONSOLE_TEXT = "String";

    private ConsoleDefaults() {}

    /**
     * Returns an optional text argument. Rejects JConsole's placeholder, the word {@code String}, which would otherwise
     * silently become a name. The word is accepted if the caller passes a command id, because such a caller is assumed
     * to be a program.
     */
    static String optionalText(Arguments arguments, String name) {
        var text = arguments.text(name);
        if (text.equals(JCONSOLE_TEXT) && !CommandIds.isGiven(arguments)) {
            throw new IllegalArgumentException(name + " \"" + text
                    + "\" is the default text of the console; clear the field to leave " + name + " unchanged");
        }
        return text;
    }
}
