package io.arewealive.core.failover.hook;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.core.process.guard.PreviousSupervisor;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.failover.Driver;
import io.arewealive.failover.Takeover;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A script hook with its own {@link StopSupervisor}, which runs the stop command if this process exits or hangs. The
 * methods of {@link Driver} may be called on any thread, and all other methods on only one thread.
 */
public final class SupervisedScript implements Driver {
    private static final AsyncLogger LOG = AsyncLogger.of(SupervisedScript.class);

    /** The number of the supervisor's only run. */
    private static final long RUN = 1;

    /** Replaces the secret that reports a failed stop, because no other node acts on such a report. */
    private static final String NO_SECRET = "00";

    /**
     * Lets the supervisor forbid a start, or kill a start in progress. The start command does not inherit the mark of
     * the run, so only the stop command decides which of the started processes exit.
     */
    private static final String START_SCRIPT =
            "echo $$ >\"$1\"; [ ! -e \"$2\" ] || exit 125; shift 2; (unset AWA_PACKAGE_RUN; exec \"$@\"); exit $?";

    private final Threads threads;
    private final String name;
    private final ScriptDriver script;
    private final Path directory;
    private Optional<PreviousSupervisor> previous;
    private volatile Optional<StopSupervisor> supervisor = Optional.empty();

    /** The fencing token for which a supervisor was last requested. */
    private long token;

    /**
     * Creates the hook, without starting a supervisor.
     *
     * @param directory the directory for the supervisor's files, which exists only while the supervisor is needed
     */
    public SupervisedScript(Threads threads, String name, ScriptDriver script, Path directory) {
        this.threads = threads;
        this.name = name;
        this.script = script;
        this.directory = directory;
        this.previous = PreviousSupervisor.relieve(threads.node(), directory);
    }

    @Override
    public void start(Takeover takeover) throws Exception {
        script.start(takeover, supervisor.map(SupervisedScript::startWrapper).orElse(List.of()));
    }

    private static List<String> startWrapper(StopSupervisor shell) {
        return List.of(
                "/usr/bin/env",
                "AWA_PACKAGE_RUN=" + shell.here() + "-" + RUN,
                "/bin/sh",
                "-c",
                START_SCRIPT,
                "awa-hook",
                shell.mark(RUN, "start").toString(),
                shell.mark(RUN, "closed").toString());
    }

    @Override
    public void stop(Takeover takeover) throws Exception {
        script.stop(takeover);
    }

    @Override
    public Duration timeout() {
        return script.timeout();
    }

    /** Returns the configured time limit of the stop command. */
    public Duration stopTimeout() {
        return script.commandTimeout();
    }

    /** Returns whether a supervisor of this process or of the previous process is running the stop command. */
    public boolean isSupervisorStopping() {
        previous = previous.filter(PreviousSupervisor::isRunning);
        return previous.isPresent()
                || supervisor
                        .filter(shell -> shell.isAlive() && hasBegunStop(shell))
                        .isPresent();
    }

    /** Returns whether the supervisor has begun to stop the program that belongs to this fencing token. */
    public boolean hasExpired(long currentToken) {
        return token == currentToken
                && supervisor.filter(SupervisedScript::hasBegunStop).isPresent();
    }

    private static boolean hasBegunStop(StopSupervisor shell) {
        return Files.exists(shell.mark(RUN, "closed"));
    }

    /**
     * Provides a supervisor for this leadership, and replaces a supervisor that was killed. If the host cannot run a
     * supervisor, the hook works without one. Must not be called while {@link #isSupervisorStopping} is true.
     *
     * @param permission see {@link #extendPermission}
     * @return the digest of the supervisor's exit proof; empty if there is no supervisor
     */
    public String supervise(Takeover takeover, Supplier<Optional<Duration>> permission) {
        boolean isKilled = supervisor
                .filter(shell -> !shell.isAlive() && !hasBegunStop(shell))
                .isPresent();
        if (isKilled || token != takeover.token()) {
            token = takeover.token();
            try {
                if (supervisor.filter(StopSupervisor::isAlive).isEmpty()) {
                    deleteFiles();
                    Files.createDirectories(directory);
                    supervisor = Optional.of(new StopSupervisor(
                            threads,
                            "hook " + name,
                            directory,
                            UUID.randomUUID().toString()));
                }
                StopSupervisor shell = supervisor.orElseThrow();
                boolean unused = shell.extendPermission(permission);
                shell.register(RUN, stopTimeout(), NO_SECRET, script.stopCommandLine(takeover));
            } catch (IOException e) {
                if (!hasExpired(token)) {
                    dismissSupervisor();
                    LOG.warn(
                            "node={} hook {} has no stop supervisor, so its program keeps running if this process is killed; fix the cause and restart this node: {}",
                            threads.node(),
                            name,
                            e.toString());
                }
            }
        }
        return supervisor.map(StopSupervisor::exitProofDigest).orElse("");
    }

    /**
     * Postpones the time at which the supervisor runs the stop command.
     *
     * @param permission returns the time from now; empty to keep the previous time
     * @param successors returns the nodes that the supervisor notifies after a successful stop
     */
    public void extendPermission(Supplier<Optional<Duration>> permission, Supplier<List<GuardEndpoint>> successors) {
        Optional<StopSupervisor> listening = supervisor.filter(shell -> shell.isAlive() && !hasBegunStop(shell));
        try {
            if (listening.isPresent()) {
                boolean unused = listening.get().extendPermission(permission);
                listening.get().notifySuccessors(successors.get());
            }
        } catch (IOException e) {
            // The supervisor has just been killed or begun its stop. The caller's next check finds out which.
        }
    }

    /** Tells the supervisor to exit without running the stop command. */
    public void dismissSupervisor() {
        if (supervisor.isPresent()) {
            supervisor.filter(StopSupervisor::isAlive).ifPresent(StopSupervisor::close);
            supervisor = Optional.empty();
            try {
                deleteFiles();
            } catch (IOException e) {
                // The files are deleted before the next supervisor starts.
            }
        }
    }

    /** Leaves a program that could not be stopped to the supervisor, which retries the stop command. */
    public void abandon() {
        supervisor.ifPresent(StopSupervisor::abandon);
    }

    private void deleteFiles() throws IOException {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(directory);
        }
    }
}
