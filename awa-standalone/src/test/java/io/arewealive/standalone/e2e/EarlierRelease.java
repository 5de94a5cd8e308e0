package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The distribution of the previous release.
 *
 * @param launcher its {@code bin/awa}
 */
record EarlierRelease(Path launcher) {
    /** The previous release, which must run beside this one, and to which a cluster must be able to roll back. */
    private static final String PREVIOUS = "13aaea89";

    /**
     * Builds the previous release, or reuses its build in {@code target/releases} or in the directory {@code -Dtest.releases}. Skips the
     * test in a checkout without history. On a CI server, .ci/check-api fails in that case.
     */
    static EarlierRelease previous() throws Exception {
        LaunchedServer.Result found = Launcher.run(Path.of("."), List.of("sh", "-c", "git cat-file -e " + PREVIOUS));
        assumeTrue(found.code() == 0, "this checkout lacks commit " + PREVIOUS + "; run git fetch --unshallow");
        Path releases = Files.createDirectories(Path.of(System.getProperty("test.releases", "target/releases")))
                .toAbsolutePath();
        Path sources = releases.resolve(PREVIOUS);
        Path launcher = sources.resolve("awa-standalone/target/awa/bin/awa");
        // Test classes run in parallel JVMs. Closing the channel releases the lock.
        try (var channel =
                FileChannel.open(releases.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock();
            if (!Files.exists(launcher)) {
                run("src/build/build-release", PREVIOUS, sources.toString());
            }
        }
        return new EarlierRelease(launcher);
    }

    /** Starts a server of this release for the first time. */
    void start(LaunchedServer server, LaunchedServer first) {
        if (server.equals(first)) {
            startWith(server, "--first");
        } else {
            startWith(server, "--join", first.address());
        }
    }

    /** Starts a server of this release. One that has data needs no option. */
    void startWith(LaunchedServer server, String... options) {
        server.startCommand(Stream.concat(Stream.of(launcher.toString(), "server"), Stream.of(options))
                        .toList())
                .awaitServing();
    }

    LaunchedServer.Result awa(LaunchedServer server, String... arguments) {
        return Launcher.run(
                server.directory(),
                Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments))
                        .toList());
    }

    /** Returns the class path of its libraries. */
    String classPath() {
        return launcher.resolveSibling("../lib") + "/*";
    }

    private static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals(0, process.onExit().get(10, TimeUnit.MINUTES).exitValue(), String.join(" ", command));
    }
}
