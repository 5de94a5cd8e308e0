package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The TLS keys of all AWA clusters, generated once by {@code awa init}; empty if TLS is off. */
public record BenchmarkKeys(Optional<Path> directory) {

    public static BenchmarkKeys none() {
        return new BenchmarkKeys(Optional.empty());
    }

    public static BenchmarkKeys generate(Path script, Path directory) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        ChildProcesses.run(
                script.toString(),
                "init",
                "--dir",
                directory.toString(),
                "--cluster",
                "bench",
                "--name",
                "any",
                "--host",
                "127.0.0.1");
        return new BenchmarkKeys(Optional.of(directory));
    }

    /** Copies the keys to the working directory of a server, where it looks for them. */
    public void copyTo(Path server) throws IOException {
        if (directory.isPresent()) {
            for (Path file : clusterFiles(directory.get())) {
                Files.copy(
                        file,
                        server.resolve(file.getFileName()),
                        StandardCopyOption.COPY_ATTRIBUTES,
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static List<Path> clusterFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && !file.endsWith("node.properties"))
                    .toList();
        }
    }
}
