package io.arewealive.standalone.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The compiler inlines constants, so ArchUnit does not see a cycle that depends on one. The sources show it. */
class ImportCyclesTest {
    private static final List<String> MODULES = List.of("awa-api", "awa-core", "awa-jmx", "awa-snmp", "awa-standalone");
    private static final Pattern PACKAGE = Pattern.compile("^package (.*);", Pattern.MULTILINE);
    private static final Pattern IMPORT =
            Pattern.compile("^import (?:static )?(io\\.arewealive[a-z0-9.]*)\\.[A-Z]", Pattern.MULTILINE);

    @Test
    void importsFormNoCycle() throws IOException {
        List<String> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java/io"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    sources.add(Files.readString(file));
                }
            }
        }

        assertTrue(sources.size() > MODULES.size());
        assertEquals(List.of(), packagesInCycles(sources));
    }

    @Test
    void findsPlantedCycle() {
        assertEquals(
                List.of("io.arewealive.a", "io.arewealive.b"),
                packagesInCycles(List.of(
                        "package io.arewealive.a;\nimport io.arewealive.b.B;",
                        "package io.arewealive.b;\nimport static io.arewealive.a.A.LIMIT;",
                        "package io.arewealive.c;\nimport io.arewealive.c.C.Nested;\nimport io.arewealive.a.A;")));
    }

    private static List<String> packagesInCycles(List<String> sources) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (String source : sources) {
            Matcher own = PACKAGE.matcher(source);
            if (own.find()) {
                IMPORT.matcher(source)
                        .results()
                        .map(each -> each.group(1))
                        .filter(other -> !other.equals(own.group(1)))
                        .forEach(uses.computeIfAbsent(own.group(1), any -> new HashSet<>())::add);
            }
        }
        return uses.keySet().stream().filter(each -> reachesItself(each, uses)).toList();
    }

    private static boolean reachesItself(String start, Map<String, Set<String>> uses) {
        Set<String> reached = new HashSet<>();
        var open = new ArrayDeque<>(uses.get(start));
        while (!open.isEmpty()) {
            String next = open.pop();
            if (reached.add(next)) {
                open.addAll(uses.getOrDefault(next, Set.of()));
            }
        }
        return reached.contains(start);
    }
}
