package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Detects that the Java installation was replaced while this process is running, for example by a security update.
 *
 * <p>Java starts programs through {@code lib/jspawnhelper}, which rejects a process of another version. The launcher
 * avoids that with {@code -Djdk.lang.Process.launchMechanism=FORK} or {@code VFORK}; an embedding application may not.
 */
final class ReplacedJava {

    private static final String VERSION = "JAVA_RUNTIME_VERSION=";

    private ReplacedJava() {}

    /**
     * Returns a message suffix that explains why no program can be started and how to fix that. Returns an empty string
     * if the Java installation is unchanged.
     */
    static String explanation() {
        return explanation(Path.of(System.getProperty("java.home")), System.getProperty("java.runtime.version"));
    }

    static String explanation(Path home, String running) {
        String installed;
        try {
            installed = Files.readString(home.resolve("release"), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(VERSION))
                    .map(line -> line.substring(VERSION.length()).replace("\"", ""))
                    .findFirst()
                    .orElse(running);
        } catch (IOException e) {
            installed = Files.exists(home) ? running : "none";
        }
        return installed.equals(running)
                ? ""
                : "; the Java in " + home + " was replaced (running: " + running + ", installed: " + installed
                        + "): restart this process";
    }
}
