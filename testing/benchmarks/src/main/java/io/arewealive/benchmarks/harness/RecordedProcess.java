package io.arewealive.benchmarks.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A child process whose output is recorded, each line with the time at which it was read. */
public final class RecordedProcess implements AutoCloseable {

    private record Line(long nanos, String text) {}

    private final String name;
    private final Process process;
    private final long startNanos;
    private final List<Line> lines = new ArrayList<>();

    private RecordedProcess(String name, Process process, long startNanos) {
        this.name = name;
        this.process = process;
        this.startNanos = startNanos;
    }

    /** Starts a process in this directory, which is created if necessary. */
    public static RecordedProcess start(String name, Path directory, List<String> command) throws IOException {
        Files.createDirectories(directory);
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        long startNanos = System.nanoTime();
        var recorded = new RecordedProcess(name, ChildProcesses.start(builder), startNanos);
        var reader = new Thread(recorded::read, "output-" + name);
        reader.setDaemon(true);
        reader.start();
        return recorded;
    }

    private void read() {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (String text = reader.readLine(); text != null; text = reader.readLine()) {
                add(new Line(System.nanoTime(), text));
            }
        } catch (IOException e) {
            add(new Line(System.nanoTime(), "output ended: " + e));
        }
    }

    private synchronized void add(Line line) {
        lines.add(line);
        notifyAll();
    }

    public String name() {
        return name;
    }

    /** Returns the time at which the process was started. */
    public long startNanos() {
        return startNanos;
    }

    /** Waits for a matching line that is read at {@code since} or later. Returns the time at which it was read. */
    public synchronized long await(String description, long since, Predicate<String> condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + Wait.TIMEOUT.toNanos();
        int next = 0;
        while (true) {
            for (; next < lines.size(); next++) {
                Line line = lines.get(next);
                if (line.nanos() - since >= 0 && condition.test(line.text())) {
                    return line.nanos();
                }
            }
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0 || (!process.isAlive() && next == lines.size())) {
                throw new IllegalStateException(name + (process.isAlive() ? "" : ", which has exited,")
                        + " did not print: " + description + ". Last lines:\n" + tail());
            }
            wait(Math.max(1, Math.min(remaining / 1_000_000, 200)));
        }
    }

    /** Returns the last line with this prefix, or an empty string if there is none. */
    public synchronized String lastLine(String prefix) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (lines.get(i).text().startsWith(prefix)) {
                return lines.get(i).text();
            }
        }
        return "";
    }

    /** Returns all lines with this prefix that were read at {@code since} or later. */
    public synchronized List<String> linesSince(String prefix, long since) {
        int first = lines.size();
        while (first > 0 && lines.get(first - 1).nanos() - since >= 0) {
            first--;
        }
        return lines.subList(first, lines.size()).stream()
                .map(Line::text)
                .filter(text -> text.startsWith(prefix))
                .toList();
    }

    private synchronized String tail() {
        return String.join(
                "\n",
                lines.subList(Math.max(0, lines.size() - 20), lines.size()).stream()
                        .map(Line::text)
                        .toList());
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Writes a line to stdin. */
    public void send(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    public void kill() {
        process.destroyForcibly();
    }

    /** Kills the process and all its descendants, as the end of a container does. The descendants are first, so that none can react. */
    public void killWithDescendants() {
        process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
        kill();
    }

    /** Closes stdin, and waits for a successful exit. */
    public void finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IllegalStateException(name + " did not end successfully. Last lines:\n" + tail());
        }
    }

    public void signal(String signal) throws IOException, InterruptedException {
        ChildProcesses.signal(process, signal);
    }

    /** Kills the process and waits for its end. */
    @Override
    public void close() {
        ChildProcesses.terminate(process, Duration.ofSeconds(10));
    }
}
