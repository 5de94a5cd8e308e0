package io.arewealive.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TestingPageIT {

    private static final Pattern EXAMPLE = Pattern.compile("(?s)```java\n(.*?)```");

    /** In the order of the page. */
    private static final List<String> SOURCES = List.of(
            "../awa-test/src/test/java/io/arewealive/test/InMemoryAwaExampleTest.java",
            "../awa-spring-boot-starter/src/test/java/io/arewealive/spring/InMemoryAwaIT.java",
            "src/test/java/io/arewealive/junit/AwaClusterExampleIT.java");

    @Test
    void everyExampleIsPartOfTest() throws IOException {
        List<String> examples = EXAMPLE.matcher(Files.readString(Path.of("../../docs/testing.md")))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertEquals(SOURCES.size(), examples.size());
        for (int i = 0; i < examples.size(); i++) {
            String source = Files.readString(Path.of(SOURCES.get(i)));
            assertTrue(
                    withoutSpace(source).contains(withoutSpace(examples.get(i))),
                    "docs/testing.md differs from " + SOURCES.get(i));
        }
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
