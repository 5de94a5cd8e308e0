package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asserts that the relative links of the documentation lead somewhere, in the checkout and in the distribution. */
class LinksIT {

    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\\n]*`");

    @ParameterizedTest
    @ValueSource(strings = {"..", "target/awa/share/doc"})
    void allLinksWork(String root) throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path page : pages(Path.of(root))) {
            var link = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll("code"));
            while (link.find()) {
                links++;
                if (!link.group(1).contains(":") && !exists(page, link.group(1))) {
                    broken.add(page + ": " + link.group(1));
                }
            }
        }

        assertEquals(List.of(), broken);
        assertTrue(links > 50, "only " + links + " links were found: this test reads the wrong files");
    }

    private static List<Path> pages(Path root) throws IOException {
        try (Stream<Path> top = Files.list(root);
                Stream<Path> docs = Files.walk(root.resolve("docs"));
                Stream<Path> samples = Files.walk(root.resolve("samples"), 2)) {
            // The distribution does not contain this page.
            Stream<Path> testing = Stream.of(root.resolve("testing/README.md")).filter(Files::exists);
            return Stream.of(top, docs, samples, testing)
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .toList();
        }
    }

    private static boolean exists(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    /** Returns the anchors that GitHub gives to the headings of a page. */
    private static Set<String> anchors(Path page) throws IOException {
        return CODE.matcher(Files.readString(page))
                .replaceAll(match ->
                        match.group().startsWith("```") ? "" : match.group().replaceAll("[`$\\\\]", ""))
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .collect(Collectors.toSet());
    }
}
