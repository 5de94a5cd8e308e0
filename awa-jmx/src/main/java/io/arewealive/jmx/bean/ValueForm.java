package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.kv.KvValue;

/** The format in which an operation takes values. */
enum ValueForm {
    /** As text, for people. */
    TEXT(""),
    /** As bytes, for programs and for binary values. */
    BYTES("Bytes");

    private final String suffix;

    ValueForm(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the suffix that is appended to the name of an operation that uses this format. */
    String suffix() {
        return suffix;
    }

    Parameter parameter(String name, String description) {
        return switch (this) {
            case TEXT -> Parameter.text(name, description + ", used exactly as given, in UTF-8; may be empty.");
            case BYTES -> Parameter.bytes(name, description + ", used exactly as given.");
        };
    }

    KvValue read(Arguments arguments, String name) {
        return switch (this) {
            case TEXT -> KvValue.of(arguments.exactText(name));
            case BYTES -> KvValue.of(arguments.bytes(name));
        };
    }
}
