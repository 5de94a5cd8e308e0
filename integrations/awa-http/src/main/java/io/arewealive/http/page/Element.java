package io.arewealive.http.page;

import io.arewealive.internal.text.Printable;
import java.util.regex.Pattern;

/**
 * Builds an HTML element. All texts and attribute values are escaped; there is no way to add markup from a string. Not
 * thread-safe.
 */
final class Element {

    /**
     * The Unicode bidirectional control characters. They are replaced with spaces, because they could reverse the text
     * that follows.
     */
    private static final Pattern DIRECTION_CONTROLS = Pattern.compile("[\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    private final String tag;
    private final StringBuilder attributes = new StringBuilder();
    private final StringBuilder content = new StringBuilder();

    Element(String tag) {
        this.tag = tag;
    }

    Element(String tag, String classes) {
        this(tag);
        set("class", classes);
    }

    Element set(String name, String value) {
        escape(attributes.append(' ').append(name).append("=\""), value).append('"');
        return this;
    }

    Element text(String text) {
        escape(content, text);
        return this;
    }

    /** Appends a child element. Later changes to the child have no effect on this element. */
    Element add(Element child) {
        child.writeTo(content);
        return this;
    }

    Element addAll(Iterable<Element> children) {
        children.forEach(this::add);
        return this;
    }

    private StringBuilder writeTo(StringBuilder html) {
        return html.append('<')
                .append(tag)
                .append(attributes)
                .append('>')
                .append(content)
                .append("</")
                .append(tag)
                .append('>');
    }

    private static StringBuilder escape(StringBuilder html, String text) {
        return html.append(DIRECTION_CONTROLS
                .matcher(Printable.of(text))
                .replaceAll(" ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;"));
    }

    @Override
    public String toString() {
        return writeTo(new StringBuilder()).toString();
    }
}
