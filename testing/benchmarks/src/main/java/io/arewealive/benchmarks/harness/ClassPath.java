package io.arewealive.benchmarks.harness;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class path of a child JVM. */
public record ClassPath(List<Path> entries) {

    public ClassPath {
        entries = List.copyOf(entries);
    }

    public static ClassPath current() {
        return new ClassPath(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList());
    }

    public static ClassPath ofJarsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return new ClassPath(files.sorted().toList()).filter(name -> name.endsWith(".jar"));
        }
    }

    /** Returns the entries whose file name passes a test. */
    public ClassPath filter(Predicate<String> fileName) {
        return new ClassPath(entries.stream()
                .filter(entry -> fileName.test(String.valueOf(entry.getFileName())))
                .toList());
    }

    /** Appends the libraries of which this class path has no version. */
    public ClassPath plusMissing(ClassPath other) {
        return new ClassPath(Stream.concat(entries.stream(), other.filter(name -> !hasVersionOf(name)).entries.stream())
                .toList());
    }

    public boolean hasVersionOf(String fileName) {
        return !filter(name -> artifact(name).equals(artifact(fileName)))
                .entries
                .isEmpty();
    }

    private static String artifact(String fileName) {
        return fileName.replaceFirst("-\\d.*", "");
    }

    @Override
    public String toString() {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
