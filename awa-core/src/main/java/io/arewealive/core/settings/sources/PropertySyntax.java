package io.arewealive.core.settings.sources;

import java.io.IOException;

/** A parser for {@code .properties} files. */
interface PropertySyntax {

    /** Receives a property, and the number of the line on which it begins. */
    interface Listener {
        void property(String key, String value, int line);
    }

    /**
     * Passes each property to the listener, in the order in which the properties appear in the text.
     *
     * @throws IOException if the text contains an invalid escape sequence
     */
    void parse(String text, Listener listener) throws IOException;

    /**
     * Returns the Commons Configuration parser if it works on this class path, and otherwise the JDK parser. The
     * library is optional, because its dependencies conflict with the dependencies of many applications.
     */
    static PropertySyntax available() {
        try {
            var library = new CommonsSyntax();
            library.parse("key=value", (key, value, line) -> {});
            return library;
        } catch (IOException | LinkageError e) {
            return new JdkSyntax();
        }
    }
}
