package io.arewealive.standalone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Extracts the string literals from Java sources. Concatenated literals are joined, with {@code X} in place of each expression. */
final class SourceTexts {

    /** A comment, a character, a text block (group 1) or a string (group 2). */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)/\\*.*?\\*/|//[^\\n]*|'(?:\\\\.[^']*|[^'])'|\"\"\"(.*?)\"\"\"|\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    private static final Pattern EXPRESSION = Pattern.compile("\\+[\\w.()\\s]+\\+");

    private SourceTexts() {}

    /** Returns the texts of the files whose names are accepted. */
    static List<String> below(Path directory, Predicate<String> names) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".java") && names.test(name)) {
                    texts.addAll(in(Files.readString(file)));
                }
            }
        }
        return texts;
    }

    private static List<String> in(String source) {
        List<String> texts = new ArrayList<>();
        var text = new StringBuilder();
        int end = 0;
        for (Matcher token = TOKEN.matcher(source); token.find(); ) {
            String literal = token.group(1) == null ? token.group(2) : token.group(1);
            if (literal != null) {
                String between = source.substring(end, token.start()).strip();
                if (!between.equals("+")) {
                    text.append(between.startsWith("+") ? "X" : "");
                    if (!EXPRESSION.matcher(between).matches()) {
                        texts.add(text.toString());
                        text.setLength(0);
                    }
                }
                text.append(literal);
                end = token.end();
            }
        }
        texts.add(text + (source.substring(end).strip().startsWith("+") ? "X" : ""));
        return texts;
    }
}
