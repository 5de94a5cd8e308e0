package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The distribution of an earlier commit.
 *
 * @param launcher its {@code bin/awa}
 */
record EarlierRelease(Path launcher) {
    private static final String LAUNCHER = "awa-standalone/target/awa/bin/awa";

    /** Builds a commit of this source tree, unless {@code -Dtest.releases} names a directory in which it has been built under its name. */
    static EarlierRelease build(String commit, Path directory) throws Exception {
        String given = System.getProperty("test.releases", "");
        if (!given.isEmpty()) {
            return new EarlierRelease(Path.of(given, commit, LAUNCHER));
        }
        run("src/build/build-release", commit, directory.toString());
        return new EarlierRelease(directory.resolve(LAUNCHER));
    }

    /** Starts a server of this release for the first time. */
    void start(Box box, Box first) {
        if (box.equals(first)) {
            startWith(box, "--first");
        } else {
            startWith(box, "--join", first.address());
        }
    }

    /** Starts a server of this release. One that has data needs no option. */
    void startWith(Box box, String... options) {
        List<String> program = List.of(
                "sh", "-c", "until [ \"$1\" = server ]; do shift; done; exec \"$0\" \"$@\"", launcher.toString());
        box.startBy(program, options).awaitServing();
    }

    Box.Result awa(Box box, String... arguments) {
        return Launcher.run(
                box.directory(),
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
