package io.arewealive.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the JDKs from version 17 on that tests can use: the one that runs them, those of the distribution, and those in the system property
 * {@code test.jdks}.
 */
public final class Jdks {

    private static final Path INSTALLED = Path.of("/usr/lib/jvm");
    private static final int MIN_VERSION = 17;

    private Jdks() {}

    /** Returns the home directories. */
    public static List<Path> all() throws IOException {
        Stream<Path> named = Stream.of(System.getProperty("test.jdks", "").split(File.pathSeparator, -1))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
        try (Stream<Path> installed = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return Stream.concat(Stream.concat(Stream.of(Path.of(System.getProperty("java.home"))), named), installed)
                    .filter(home -> Files.isExecutable(home.resolve("bin/java")) && version(home) >= MIN_VERSION)
                    .map(Jdks::resolveLinks)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    /** Returns the major version of a JDK; 0 if it cannot be read. */
    public static int version(Path home) {
        try {
            return Files.readAllLines(home.resolve("release")).stream()
                    .filter(line -> line.startsWith("JAVA_VERSION="))
                    .map(line -> line.replaceAll("[^0-9.]", "").split("\\.", -1)[0])
                    .mapToInt(Integer::parseInt)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    private static Path resolveLinks(Path home) {
        try {
            return home.toRealPath();
        } catch (IOException e) {
            return home;
        }
    }
}
