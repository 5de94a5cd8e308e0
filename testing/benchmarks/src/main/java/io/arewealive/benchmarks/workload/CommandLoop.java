package io.arewealive.benchmarks.workload;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Executes the commands that it reads from stdin, one per line, and prints {@code DONE} with the result of each, or {@code FAILED} with the
 * exception. Ends when stdin is closed.
 */
public final class CommandLoop {

    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    private CommandLoop() {}

    /** Executes the commands. */
    public interface CommandHandler {
        /** Executes a command and returns its result. */
        String execute(String[] words) throws Exception;
    }

    public static void run(CommandHandler handler) throws IOException {
        OUT.println("READY");
        try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                try {
                    OUT.println("DONE " + handler.execute(line.split(" ", -1)));
                } catch (Exception e) {
                    e.printStackTrace(System.err);
                    OUT.println("FAILED " + e);
                }
            }
        }
    }
}
