package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a shell that can open network connections, and starts it in its own session, so that signals to the process
 * group of this process do not reach it.
 */
public final class ShellFinder {

    /**
     * Reads a script from standard input, up to a line with "end", and runs it. Thus the script appears neither in the
     * process list nor on disk.
     */
    private static final String LOADER = """
            while IFS= read -r line && [ "$line" != end ]; do script="$script$line
            "; done; eval "$script\"""";

    private static final String USUAL_PATH = ":/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin";

    private final String path;
    private final boolean inherits;

    /**
     * Creates a finder whose shells inherit only the path.
     *
     * @param path the directories in which to search for programs, in the format of the variable PATH
     */
    public ShellFinder(String path) {
        this(path, false);
    }

    private ShellFinder(String path, boolean inherits) {
        this.path = path;
        this.inherits = inherits;
    }

    /**
     * Returns a finder whose shells inherit the {@link ProgramEnvironment}, byte for byte. By default, shells inherit
     * only the path.
     */
    public ShellFinder inheritingEnvironment() {
        return new ShellFinder(path, true);
    }

    /** Returns a finder that searches the path of this process and the usual directories. */
    public static ShellFinder ofDefaultPath() {
        return new ShellFinder(Objects.requireNonNullElse(System.getenv("PATH"), "") + USUAL_PATH);
    }

    /**
     * Starts a shell with a script. The script reads all further standard input.
     *
     * @param name the name in the process list
     * @param owner the class whose package contains the script
     * @param script the file name of the script
     * @param argument the second argument of the script; the first is the path of busybox, or empty if it is missing
     * @param output the destination of its standard output
     * @throws IOException if there is no shell, or no process can be created
     */
    public Process start(String name, Class<?> owner, String script, String argument, ProcessBuilder.Redirect output)
            throws IOException {
        return start(name, owner, script, argument, output, Map.of());
    }

    /** Starts a shell with a script and an environment for the programs that the script runs. */
    public Process start(
            String name,
            Class<?> owner,
            String script,
            String argument,
            ProcessBuilder.Redirect output,
            Map<String, String> environment)
            throws IOException {
        Process process = start(name, argument, output, environment);
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(script))) {
            OutputStream pipe = process.getOutputStream();
            // Convert line endings, because the script may come from a Windows checkout.
            pipe.write(
                    new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n").getBytes(UTF_8));
            pipe.write("end\n".getBytes(US_ASCII));
            pipe.flush();
            return process;
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private Process start(String name, String argument, ProcessBuilder.Redirect output, Map<String, String> environment)
            throws IOException {
        Optional<String> bash = find("bash");
        Optional<String> busybox = find("busybox");
        List<String> command = new ArrayList<>(ProgramEnvironment.prefix());
        find("setsid")
                .map(List::of)
                .or(() -> busybox.map(each -> List.of(each, "setsid")))
                .ifPresent(command::addAll);
        command.addAll(bash.map(List::of)
                .or(() -> busybox.map(each -> List.of(each, "sh")))
                .orElseThrow(() -> new IOException("neither bash nor busybox is installed on this machine")));
        command.addAll(List.of("-c", LOADER, name, busybox.orElse(""), argument));
        var builder = new ProcessBuilder()
                .directory(new File("/"))
                .redirectOutput(output)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        if (inherits) {
            ProgramEnvironment.clean(builder.environment());
        } else {
            builder.environment().keySet().removeIf(variable -> !variable.equals("PATH"));
        }
        // Remove these variables, because the shell would execute the files that they name.
        builder.environment().keySet().removeAll(List.of("BASH_ENV", "ENV"));
        Map<String, String> variables = new HashMap<>(environment);
        if (ProgramText.isIntact(path)) {
            variables.put("PATH", path);
        }
        ProgramText.pass(builder, command, variables);
        return builder.start();
    }

    private Optional<String> find(String program) {
        return Stream.of(path.split(File.pathSeparator))
                .filter(directory -> directory.startsWith("/") && ProgramText.isIntact(directory))
                .map(directory -> new File(directory, program))
                .filter(File::canExecute)
                .map(File::toString)
                .findFirst();
    }
}
