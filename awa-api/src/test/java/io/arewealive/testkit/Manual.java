package io.arewealive.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads examples from the pages in {@code docs}, so that a test runs the code that a reader copies. */
public final class Manual {

    private Manual() {}

    /** Returns the first code block of a page that has this language and contains this text. */
    public static String block(String page, String language, String text) throws IOException {
        String content = Files.readString(sourceRoot().resolve("docs").resolve(page));
        return Stream.of(content.replace("\r\n", "\n").split("```", -1))
                .filter(block -> block.startsWith(language + "\n") && block.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no " + language + " block with " + text))
                .substring(language.length());
    }

    /** Returns the root of the source tree. Tests run in the directory of their module. */
    static Path sourceRoot() {
        return Stream.iterate(Path.of("").toAbsolutePath(), directory -> directory != null, Path::getParent)
                .filter(directory -> Files.exists(directory.resolve("docs/index.md")))
                .findFirst()
                .orElseThrow();
    }
}
