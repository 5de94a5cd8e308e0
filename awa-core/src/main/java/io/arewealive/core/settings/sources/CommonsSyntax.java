package io.arewealive.core.settings.sources;

import java.io.IOException;
import java.io.StringReader;
import org.apache.commons.configuration2.PropertiesConfiguration;

/** Reads properties with Commons Configuration. */
final class CommonsSyntax implements PropertySyntax {

    @Override
    public void parse(String text, Listener listener) throws IOException {
        try (var reader = new LineNumberingReader(text)) {
            while (reader.nextProperty()) {
                listener.property(reader.getPropertyName(), reader.getPropertyValue(), reader.first);
            }
        }
    }

    /** A properties reader that records the line on which the current property begins. */
    private static final class LineNumberingReader extends PropertiesConfiguration.PropertiesReader {
        private int first;

        LineNumberingReader(String text) {
            super(new StringReader(text));
        }

        @Override
        public String readLine() throws IOException {
            String line = super.readLine();
            if (line != null && first == 0 && !JdkSyntax.isComment(line)) {
                first = getLineNumber();
            }
            return line;
        }

        @Override
        public boolean nextProperty() throws IOException {
            first = 0;
            try {
                return super.nextProperty();
            } catch (RuntimeException e) {
                throw new IOException(e);
            }
        }
    }
}
