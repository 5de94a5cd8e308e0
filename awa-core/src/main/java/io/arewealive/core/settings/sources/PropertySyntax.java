package io.arewealive.core.settings.sources;

import java.io.IOException;

/** Reads the syntax of {@code .properties} files. */
interface PropertySyntax {

    /** Receives a property, and the number of the line on which it begins. */
    interface Listener {
        void property(String key, String value, int line);
    }

    /**
     * Reports the properties in the order of the text.
     *
     * @throws IOException at an invalid escape sequence
     */
    void parse(String text, Listener listener) throws IOException;

    /** Returns Commons Configuration if it works on this class path. Its dependencies conflict with those of many applications, so it is optional. */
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
