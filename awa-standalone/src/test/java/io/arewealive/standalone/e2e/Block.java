package io.arewealive.standalone.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A fenced block of a page of the documentation.
 *
 * @param language for example {@code sh}; empty if the page names none
 * @param skipped whether the page gives a reason why it cannot be run in a test: {@code <!-- not run: REASON -->}
 */
public record Block(String page, String language, String text, boolean skipped) {

    private static final String FENCE = "```";
    private static final String SKIPPED = "<!-- not run: ";

    /** Returns the blocks of a page from top to bottom. */
    static List<Block> of(Path page) throws IOException {
        List<Block> blocks = new ArrayList<>();
        var text = new StringBuilder();
        String language = "";
        String before = "";
        boolean isInside = false;
        for (String line : Files.readAllLines(page)) {
            if (!line.startsWith(FENCE)) {
                text.append(isInside ? line + "\n" : "");
                before = isInside || line.isBlank() ? before : line;
            } else if (isInside) {
                blocks.add(new Block(
                        page.getFileName().toString(), language, text.toString(), before.startsWith(SKIPPED)));
                text.setLength(0);
                before = "";
                isInside = false;
            } else {
                language = line.substring(FENCE.length());
                isInside = true;
            }
        }
        return blocks;
    }

    /** Returns the text of the first block of a page in this language. */
    public static String first(Path page, String language) throws IOException {
        return of(page).stream()
                .filter(block -> block.language().equals(language))
                .findFirst()
                .orElseThrow()
                .text();
    }

    /** Returns whether this is a Java class rather than statements. */
    boolean isClass() {
        return text.startsWith("import ");
    }

    @Override
    public String toString() {
        return page + ": " + text.lines().findFirst().orElse("");
    }
}
