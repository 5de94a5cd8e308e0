package io.arewealive.core.packages.host;

import static io.arewealive.core.process.ShellText.quoted;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.settings.FileOwnerCheck;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The program that starts, stops and checks a package on this node. It is called with {@code start}, {@code stop},
 * {@code status}, {@code fence} or {@code echo VARIABLE}.
 *
 * <p>{@code status} exits with 0 if the package is running, 1 if it is stopped, and 2 if it is only partly running.
 * {@code fence} ensures that the node {@code AWA_BEFORE} is not running the package.
 *
 * @param lines the content of the file if it is a {@link ControlFile}; empty for an executable script
 */
public record ControlScript(String name, Path file, String node, Optional<ControlFile> lines)
        implements PackageControl {

    /** The exit code of {@code status} for a stopped package. */
    static final int STOPPED = 1;

    /** The exit code of {@code status} if only a part of the package runs. */
    static final int DEGRADED = 2;

    /**
     * Returns the control script of a package, if this node has one.
     *
     * @throws IOException if it is not executable, or a {@link ControlFile} that cannot be read
     */
    static Optional<ControlScript> find(Path directory, String name, String node) throws IOException {
        Path script = directory.resolve(name).toAbsolutePath().normalize();
        if (Files.isRegularFile(script) && Files.isExecutable(script)) {
            return Optional.of(new ControlScript(name, script, node, Optional.empty()));
        }
        Path file = script.resolveSibling(name + ControlFile.EXTENSION);
        if (Files.isRegularFile(file)) {
            return Optional.of(new ControlScript(name, file, node, Optional.of(read(file))));
        }
        if (Files.isRegularFile(script)) {
            throw new IOException(script + " is not executable; run chmod +x " + script);
        }
        return Optional.empty();
    }

    private static ControlFile read(Path file) throws IOException {
        try {
            return ControlFile.read(file);
        } catch (AccessDeniedException e) {
            throw new IOException(
                    file + " is not readable by user " + Ownership.processUser() + "; change its owner or its mode", e);
        }
    }

    @Override
    public ResourceState status(NodeExec exec, PackageToken run, Duration timeout) throws InterruptedException {
        boolean wasAbsent = isAbsent();
        Execution status = call(exec, "status", run, timeout, false);
        ResourceState state = StatusAnswers.ofScript(
                status,
                "its status command " + (status.isDone() ? "reports that it runs" : describe("status", status)));
        if (run.equals(PackageToken.NONE) || state instanceof ResourceState.Running) {
            return state;
        }
        if (state instanceof ResourceState.Unknown || wasAbsent || isAbsent()) {
            return StatusAnswers.uncheckable(status.err());
        }
        return state instanceof ResourceState.Degraded ? new ResourceState.Degraded("only a part of it runs") : state;
    }

    /**
     * Returns true if the script is currently missing or not executable, for example while a deployment replaces it.
     */
    private boolean isAbsent() {
        return lines.isEmpty() && !Files.isExecutable(file);
    }

    List<String> warnings() {
        return lines.map(ControlFile::warnings).orElse(List.of());
    }

    @Override
    public Optional<String> fenceWarning() {
        return lines.isEmpty() ? ScriptText.fenceWarning(file) : Optional.empty();
    }

    @Override
    public String doubt(String word) {
        return lines.map(each -> each.doubts().get(word))
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    /** Returns why the file must not be run, if another user could have written it. */
    Optional<String> refusal() {
        return FileOwnerCheck.refusal(file, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public Execution call(NodeExec exec, String word, PackageToken run, Duration timeout, boolean stays)
            throws InterruptedException {
        Map<String, String> environment = new TreeMap<>(run.environment());
        environment.put("AWA_PACKAGE", name);
        environment.put("AWA_NODE", node);
        String[] command = lines.isEmpty()
                ? new String[] {file.toString(), word}
                : new String[] {"/bin/sh", "-c", lines.get().line(word)};
        var job = new ProgramCall(
                stays ? run.marked(command) : List.of(command),
                Optional.empty(),
                Optional.empty(),
                environment,
                timeout,
                stays);
        boolean mayWait = word.equals("status") || word.equals("start");
        return exec.run("package " + name + ": " + word, mayWait ? job.queued() : job.forPackage());
    }

    @Override
    public boolean hasFence() {
        return lines.isEmpty() || lines.get().properties().containsKey(ControlFile.FENCE);
    }

    @Override
    public String stopLine(PackageToken run) {
        return "cd " + quoted(Path.of("").toAbsolutePath().toString()) + " 2>/dev/null; " + exports(run)
                + "wait=''; [ -n \"$AWA_LOOK\" ] || ! " + shell("stop") + " || wait=1; "
                + "while :; do " + shell("status") + "; [ $? -ne " + STOPPED + " ] || exit 0; "
                + "[ -n \"$wait\" ] || exit 1; sleep 0.1; done";
    }

    /** Returns the beginning of a shell command, which exports the environment variables of a run. */
    String exports(PackageToken run) {
        return "export AWA_PACKAGE=" + quoted(name) + " AWA_NODE=" + quoted(node) + " AWA_TOKEN=" + run.token()
                + " AWA_BEFORE=" + quoted(run.before().orElse("")) + "; ";
    }

    @Override
    public List<Resource> resources() {
        return lines.map(ControlFile::resources).orElse(List.of());
    }

    private String shell(String word) {
        return lines.isEmpty()
                ? quoted(file.toString()) + " " + word
                : "sh -c " + quoted(lines.get().line(word));
    }
}
