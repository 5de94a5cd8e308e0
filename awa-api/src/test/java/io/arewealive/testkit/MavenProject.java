package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/**
 * Builds an application with Maven and the archives of this build, as a user would. The application's dependencies are resolved only when an
 * integration test builds it, so they add nothing to AWA's own build.
 *
 * @param modules the modules of AWA that the application needs, as paths from the root of the source tree
 */
public record MavenProject(Path directory, List<String> modules) {

    /** Adds a file to the project. */
    public MavenProject with(String file, String content) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
        return this;
    }

    /** Runs {@code mvn package} and returns the directory {@code target}. In the POM, {@code @awa@} stands for the version of AWA. */
    public Path build(String pom) throws IOException, InterruptedException {
        with("pom.xml", pom.replace("@awa@", version()));
        Path log = directory.resolve("log");
        String command = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";
        Process maven = new ProcessBuilder(command, "-B", "-q", "package", "-Dmaven.repo.local=" + repository())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasExited = maven.waitFor(10, TimeUnit.MINUTES);
        maven.destroyForcibly();
        assertTrue(hasExited && maven.exitValue() == 0, new String(Files.readAllBytes(log), UTF_8));
        return directory.resolve("target");
    }

    /**
     * Creates a local repository that links to the user's repository, so that AWA is not installed there. Links need a privilege on Windows, so
     * Maven downloads everything again there.
     */
    private Path repository() throws IOException {
        Path root = Manual.sourceRoot();
        Path repository = directory.resolve("repository");
        Path own = Files.createDirectories(repository.resolve("io/arewealive"));
        if (!OS.WINDOWS.isCurrentOs()) {
            Path shared = Path.of(System.getProperty("localRepository")); // set by Failsafe
            linkMissing(shared, repository);
            linkMissing(shared.resolve("io"), repository.resolve("io"));
        }
        copy(root.resolve("pom.xml"), own.resolve(artifact("awa", "pom")));
        copy(root.resolve("integrations/pom.xml"), own.resolve(artifact("awa-integrations", "pom")));
        for (String path : modules) {
            Path module = root.resolve(path);
            String name = module.getFileName().toString();
            if (name.equals("awa-bom")) {
                copy(module.resolve("target/bom.xml"), own.resolve(artifact(name, "pom")));
            } else {
                Path jar = own.resolve(artifact(name, "jar"));
                copy(module.resolve("pom.xml"), own.resolve(artifact(name, "pom")));
                copy(module.resolve("target").resolve(jar.getFileName()), jar);
            }
        }
        return repository;
    }

    private static Path artifact(String name, String extension) throws IOException {
        return Path.of(name, version(), name + "-" + version() + "." + extension);
    }

    /** Returns the version with which the module of the running test was packaged. */
    private static String version() throws IOException {
        var archive = new Properties();
        try (var in = Files.newInputStream(Path.of("target/maven-archiver/pom.properties"))) {
            archive.load(in);
        }
        return archive.getProperty("version");
    }

    private static void linkMissing(Path from, Path to) throws IOException {
        try (var entries = Files.newDirectoryStream(from, entry -> Files.notExists(to.resolve(entry.getFileName())))) {
            for (Path entry : entries) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }
}
