package io.arewealive.standalone.cli;

import java.util.Locale;
import picocli.CommandLine.Option;

/** Options for the output format. */
public final class Printing {

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(
            names = "--color",
            paramLabel = "WHEN",
            converter = WhenConverter.class,
            description = "Use colors: auto (on a terminal), always or never.")
    private When color = When.AUTO;

    public boolean json() {
        return json;
    }

    public boolean usesColors(Terminal terminal) {
        return switch (color) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO -> terminal.isOutputTerminal() && !terminal.noColor();
        };
    }

    private enum When {
        AUTO,
        ALWAYS,
        NEVER
    }

    static final class WhenConverter implements picocli.CommandLine.ITypeConverter<When> {
        @Override
        public When convert(String text) {
            try {
                return When.valueOf(text.toUpperCase(Locale.ROOT));
            } catch (IllegalArgumentException e) {
                throw new picocli.CommandLine.TypeConversionException("\"" + text + "\" must be auto, always or never");
            }
        }
    }
}
