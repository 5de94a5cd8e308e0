package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Controls the stop supervisor, a separate shell process that stops this server's packages. The supervisor stops
 * packages on request, when its permission to run them expires, and when this process exits. Each script
 * hook has a separate supervisor, which treats the hook as its only package.
 *
 * <p>The supervisor proves to other nodes that all packages are stopped by sending a secret, which can be used only
 * once. A supervisor that has sent its secret or has been killed must be replaced. Thread-safe.
 */
public final class StopSupervisor implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(StopSupervisor.class);
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration EXIT_GRACE = Duration.ofMillis(200);

    /** The name of the file with the supervisor's process id. */
    public static final String PID = "pid";
    /**
     * The name of a marker file that a new server process creates. The marker tells the previous process's supervisor
     * not to retry failed stops, because the new process takes over these packages.
     */
    static final String SUCCESSOR_MARK = "next";

    /**
     * The file name extension of the file that holds the postponed deadline of a stop. The deadline is a value of
     * /proc/uptime, in hundredths of a second.
     */
    public static final String EXTENSION = "extension";

    /**
     * The file name extension of the file that holds the time at which a run's systemd units are killed. The extension
     * must not be {@code deadline}: the watchdog uses the same directory, and resets the host when the time in
     * any {@code deadline} file has passed.
     */
    private static final String KILL_TIME = "kill-at";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int HUNDREDTHS = 100;

    private final String secret = CrashNotifier.newSecret();
    private final Path directory;
    private final String here;
    private final Process process;
    private final Map<String, CompletableFuture<String>> expected = new ConcurrentHashMap<>();
    private List<GuardEndpoint> successors = List.of();
    private volatile boolean hasExpired;

    /** Starts a supervisor for failover packages. */
    public StopSupervisor(Threads threads, Path directory, String here) throws IOException {
        this(threads, "packages", directory, here);
    }

    /**
     * Starts the supervisor's shell.
     *
     * @param work what the supervisor stops, as shown in the process list and the log
     * @param directory an existing directory that no other supervisor uses
     * @param here the prefix that distinguishes this server's package processes from all others on this host, including
     *     those of other clusters
     * @throws IOException if the host has no suitable shell
     */
    public StopSupervisor(Threads threads, String work, Path directory, String here) throws IOException {
        this.directory = directory;
        this.here = here;
        if (!Files.isReadable(UPTIME)) {
            throw new IOException("the stop supervisor requires " + UPTIME + "; mount /proc");
        }
        this.process = ShellFinder.ofDefaultPath()
                .inheritingEnvironment()
                .start(
                        "awa-" + work + " of " + threads.node(),
                        StopSupervisor.class,
                        "stop-supervisor.sh",
                        directory.toString(),
                        ProcessBuilder.Redirect.PIPE);
        threads.single("awa-stop-replies-" + threads.node(), () -> listen(threads.node(), work))
                .start();
        Files.writeString(directory.resolve(PID), process.pid() + "", US_ASCII);
        Files.deleteIfExists(directory.resolve(SUCCESSOR_MARK));
        ask("watch", here, secret);
    }

    /**
     * The runs on this node that must stop before a given run.
     *
     * @param first the {@code start} file of each of these runs
     * @param limit how long the stop waits for these runs
     */
    public record Order(List<Path> first, Duration limit) {
        public static final Order NONE = new Order(List.of(), Duration.ZERO);
    }

    /** Sets the runs that must stop before a registered package. They may belong to this node's other supervisor. */
    public void setOrder(long token, Order order) throws IOException {
        String files = order.first().stream()
                .map(file -> " " + directory.relativize(file))
                .collect(Collectors.joining());
        send("after " + token + " " + order.limit().toMillis() / 10 + files + "\n");
    }

    /**
     * Returns the digest of the exit proof, which is the secret that the supervisor sends once all packages are
     * stopped. The digest is published in advance, so that other nodes can verify the secret.
     */
    public String exitProofDigest() {
        return CrashNotifier.digestOf(secret);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Returns true if the permission has expired. The supervisor then stops all packages, and reads no further
     * commands.
     */
    public boolean hasExpired() {
        return hasExpired;
    }

    /**
     * Waits briefly for the supervisor to exit, and returns true if it is still running. A supervisor that has finished
     * its work stops responding just before it exits, and the wait gives it time to exit.
     */
    public boolean keepsRunning() throws InterruptedException {
        return !process.waitFor(EXIT_GRACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Registers the stop command of a package. Must be called before the package is started.
     *
     * @param trouble the run's secret that reports a failed stop. The supervisor sends the secret only for a stop that
     *     it makes on its own, after this process has exited or the permission has expired
     * @param stop a shell command without line breaks that exits with 0 when the package is stopped
     * @param limit the timeout for the command
     * @throws IOException if the supervisor does not confirm the registration
     */
    public void register(long token, Duration limit, String trouble, String stop) throws IOException {
        ask("held", token + "", stopArguments(limit, trouble, stop));
    }

    /**
     * Replaces a {@linkplain #register registered} stop command. Does not wait for a confirmation, because the
     * supervisor may be busy stopping packages.
     */
    public void replaceStop(long token, Duration limit, String trouble, String stop) throws IOException {
        send("held " + token + " " + stopArguments(limit, trouble, stop) + "\n");
    }

    private static String stopArguments(Duration limit, String trouble, String stop) throws IOException {
        if (stop.contains("\n")) {
            throw new IOException("the stop command contains a line break");
        }
        return Math.max(1, limit.toSeconds()) + " " + trouble + " " + stop;
    }

    /**
     * Extends the permission to run all packages. The clock is read before the supplier is called, so that a process
     * pause between the two shortens the permission instead of lengthening it.
     *
     * @param time returns the duration of the new permission; empty to keep the previous permission
     * @return true if a new permission was sent
     */
    public boolean extendPermission(Supplier<Optional<Duration>> time) throws IOException {
        long now = uptime();
        Optional<Duration> more = time.get();
        if (more.isPresent()) {
            ask("until", now + more.get().toMillis() / 10 + "", "");
        }
        return more.isPresent();
    }

    /** Returns the time since the host booted, in hundredths of a second. */
    public static long uptime() throws IOException {
        String seconds = Files.readString(UPTIME, US_ASCII).split(" ", -1)[0];
        return Math.round(Double.parseDouble(seconds) * HUNDREDTHS);
    }

    /**
     * Stops a package and all its processes.
     *
     * @param limit the time limit that was registered
     * @return the exit code of the stop command
     */
    public int stop(long token, Duration limit) throws IOException, InterruptedException {
        return stop(token, limit, () -> {});
    }

    /** A callback that runs about once a second while the caller waits for a stop. */
    @FunctionalInterface
    public interface Poll {
        void run() throws InterruptedException;
    }

    /** Like {@link #stop(long, Duration)}, for a stop that may be {@linkplain #extendStop extended}. */
    public int stop(long token, Duration limit, Poll poll) throws IOException, InterruptedException {
        var stopped = expect("stopped " + token);
        ask("stop", token + "", "");
        long until = uptime() + limit.toMillis() / 10;
        while (!isDoneWithin(stopped, POLL_INTERVAL)
                && uptime() < Math.max(until, extendedUntil(token)) + ANSWER_TIMEOUT.toMillis() / 10) {
            poll.run();
        }
        return Integer.parseInt(await(stopped, Duration.ZERO));
    }

    private static boolean isDoneWithin(CompletableFuture<String> answer, Duration time) throws InterruptedException {
        try {
            String unused = answer.get(time.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException | ExecutionException e) {
            return answer.isDone();
        }
    }

    /**
     * Lets a stop in progress continue beyond its timeout. The new deadline is written to a file, because the stop
     * command also reads it. The clock is read before the supplier is called, so that a process pause cannot postpone
     * the deadline.
     *
     * @param time returns the remaining time from now; zero leaves the deadline unchanged
     */
    public void extendStop(long token, Supplier<Duration> time) throws IOException {
        long now = uptime();
        Duration more = time.get();
        if (!more.isZero()) {
            writeUptime(mark(token, EXTENSION), now + more.toMillis() / 10);
        }
    }

    /** Overwrites the file in place with a fixed-length value, so that a reader never finds the file empty. */
    private static void writeUptime(Path file, long hundredths) throws IOException {
        Files.writeString(
                file,
                String.format(Locale.ROOT, "%18d%n", hundredths),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    /**
     * Registers the shell command that kills a package's units if the stop misses its deadline. By default, the
     * deadline is the expiry of the permission plus the stop timeout.
     */
    public void registerKill(long token, String command) throws IOException {
        ask("kill", token + "", KILL_TIMEOUT.toSeconds() + " " + command);
    }

    /**
     * Sets the time from now after which the units are killed, or cancels the kill if the supplier returns empty. The
     * clock is read before the supplier is called, so that a process pause cannot postpone the deadline.
     */
    public void setKillDeadline(long token, Supplier<Optional<Duration>> time) throws IOException {
        long now = uptime();
        writeUptime(
                mark(token, KILL_TIME),
                time.get().map(left -> Math.max(1, now + left.toMillis() / 10)).orElse(0L));
    }

    /** Returns the names of the units that were killed at the deadline. */
    public List<String> killedUnits(long token) {
        try {
            return Files.readString(mark(token, "killed")).strip().lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns true if the stop has an extension that has not expired. */
    public boolean isExtended(long token) throws IOException {
        return uptime() < extendedUntil(token);
    }

    private long extendedUntil(long token) {
        try {
            return Long.parseLong(
                    Files.readString(mark(token, EXTENSION), US_ASCII).strip());
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /**
     * Returns how long ago a registered package was first found stopped, either by this supervisor or by the supervisor
     * that it replaced. Empty if the package has not been found stopped.
     */
    public Optional<Duration> stoppedFor(long token) {
        try {
            long since = Long.parseLong(
                    Files.readString(mark(token, "stopped"), US_ASCII).strip());
            return Optional.of(Duration.ofMillis((uptime() - since) * 10));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the tail of the last stop command's output. */
    public String output(long token) {
        try {
            byte[] all = Files.readAllBytes(directory.resolve(token + ".log"));
            int from = Math.max(0, all.length - 16 * 1024);
            return new String(all, from, all.length - from, UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /** Removes a stopped package. */
    public void unregister(long token) throws IOException {
        ask("free", token + "", "");
    }

    /** Sets the nodes that are notified when the packages are stopped. */
    public synchronized void notifySuccessors(List<GuardEndpoint> whom) throws IOException {
        List<GuardEndpoint> now =
                whom.stream().filter(GuardEndpoint::isSafeForShell).limit(16).toList();
        if (!now.equals(successors) && !now.isEmpty()) {
            String all = now.stream().map(GuardEndpoint::toString).collect(Collectors.joining(" "));
            ask("tell", all.substring(0, all.indexOf(' ')), all.substring(all.indexOf(' ') + 1));
            successors = now;
        }
    }

    /**
     * Returns the prefix of the mark in the environment of all package processes. The run number follows the prefix.
     */
    public String here() {
        return here;
    }

    /**
     * Returns the path of a run's file with the given extension, such as {@code closed}, {@code start} or
     * {@code addresses}.
     */
    public Path mark(long token, String end) {
        return directory.resolve(token + "." + end);
    }

    private void ask(String word, String first, String rest) throws IOException {
        var answer = expect("ok " + word + " " + first);
        send(word + " " + first + (rest.isEmpty() ? "" : " " + rest) + "\n");
        try {
            String unused = await(answer, ANSWER_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private CompletableFuture<String> expect(String beginning) {
        return expected.computeIfAbsent(beginning, unused -> new CompletableFuture<>());
    }

    private String await(CompletableFuture<String> answer, Duration most) throws IOException, InterruptedException {
        try {
            return answer.get(most.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the stop supervisor does not respond", e);
        } catch (ExecutionException e) {
            throw new IOException("the stop supervisor has exited", e);
        }
    }

    private synchronized void send(String lines) throws IOException {
        OutputStream pipe = process.getOutputStream();
        pipe.write(lines.getBytes(UTF_8));
        pipe.flush();
    }

    private void listen(String node, String work) {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals("expired")) {
                    hasExpired = true;
                    LOG.warn(
                            "node={} stops its {}, because a lease was not renewed in time; the status names the cause if it persists",
                            node,
                            work);
                }
                String[] words = line.split(" ", -1);
                boolean stopped = words[0].equals("stopped") && words.length > 2;
                String beginning = stopped ? "stopped " + words[1] : line.strip();
                Optional.ofNullable(expected.remove(beginning))
                        .ifPresent(future -> future.complete(stopped ? words[2] : ""));
            }
        } catch (IOException e) {
            // The supervisor has exited.
        } finally {
            expected.values().forEach(future -> future.completeExceptionally(new IOException("it has ended")));
        }
    }

    /** Closes the pipe to the supervisor, which then stops the remaining packages as if this process had exited. */
    public void abandon() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The supervisor has already exited.
        }
    }

    /** Tells the supervisor to exit. Call this only when no packages are registered. */
    @Override
    public void close() {
        try {
            ask("bye", "", "");
        } catch (IOException e) {
            // The supervisor has already exited.
        }
    }
}
