package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.process.ProcessTable;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks whether a program is running on the host of the node, by its path or name, its command line, or both. */
final class ProcessProbe implements HostProbe {

    private static final Path PROC = Path.of("/proc");
    private static final int MAX_FIRST_LINE_LENGTH = 256; // the kernel's limit for a shebang line

    private final Optional<String> program;
    private final Optional<String> text;

    private ProcessProbe(Optional<String> program, Optional<String> text) {
        this.program = program;
        this.text = text;
    }

    /** Provides the {@code process} probe type, which finds a program by its path or name. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "process";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new ProcessProbe(Optional.of(settings.require("process")), Optional.empty());
        }
    }

    /** Provides the {@code process_running} probe type, which works like the gossipcheck check of the same name. */
    public static final class Running implements ProbeProvider {
        @Override
        public String kind() {
            return "process_running";
        }

        @Override
        public Probe create(PartSettings settings) {
            Optional<String> text = settings.find("check");
            Optional<String> path = settings.find("path");
            if (path.isEmpty() && text.isEmpty()) {
                throw new IllegalArgumentException(
                        "missing setting " + settings.prefix() + "path, " + settings.prefix() + "check, or both");
            }
            return new ProcessProbe(path, text);
        }
    }

    @Override
    public StateCode silent() {
        return StateCode.UNKNOWN;
    }

    @Override
    public Finding look(Instant now, Duration timeout) {
        if (OperatingSystem.isWindows()) {
            return Finding.of(StateCode.UNKNOWN, OperatingSystem.needsLinux("process probes"));
        }
        long self = ProcessHandle.current().pid();
        Optional<String> real = program.map(ProcessProbe::real);
        boolean runs = ProcessTable.all()
                .filter(process -> process.pid() != self)
                .anyMatch(process -> (program.isEmpty() || isProgram(process, program.get(), real.get()))
                        && (text.isEmpty() || commandLine(process).contains(text.get())));
        if (runs) {
            return Finding.RUNNING;
        }
        return hidesOthers(PROC)
                ? Finding.of(
                        StateCode.UNKNOWN,
                        "/proc hides the processes of other users from this node; mount it without hidepid, or with gid= set to a"
                                + " group of the node's user")
                : Finding.of(
                        StateCode.STOPPED,
                        "no process runs "
                                + program.orElse("with \"" + text.orElse("") + "\" in its command line")
                                + (program.isPresent()
                                        ? text.map(what -> " with \"" + what + "\"")
                                                .orElse("")
                                        : ""));
    }

    /** Resolves symbolic links. */
    private static String real(String program) {
        try {
            return program.startsWith("/") ? Path.of(program).toRealPath().toString() : program;
        } catch (IOException e) {
            return program;
        }
    }

    private static boolean isProgram(ProcessHandle process, String program, String real) {
        String line = commandLine(process);
        return Stream.concat(process.info().command().map(ProcessProbe::formerPath).stream(), Stream.of(first(line)))
                        .anyMatch(command -> isCalled(command, program, real))
                || isScript(process, program, real)
                || hasTitle(process, line, program);
    }

    /**
     * Returns the original path of an executable that an update has replaced. Removes the " (deleted)" marker that
     * Linux appends, and the suffix that RPM adds when it renames the old file.
     */
    private static String formerPath(String executable) {
        return executable.replaceFirst("(;\\p{XDigit}+)? \\(deleted\\)$", "");
    }

    /**
     * Returns true if the process title, such as "nginx: master process", starts with the program's file name. The
     * title is used only if the path of the executable is hidden, as it is for another user's process. The path is
     * preferred because a title does not show the program's directory.
     */
    private static boolean hasTitle(ProcessHandle process, String line, String program) {
        return line.startsWith(program.substring(program.lastIndexOf('/') + 1) + ": ")
                && !Files.exists(PROC.resolve(process.pid() + "/exe"));
    }

    private static boolean isCalled(String command, String program, String real) {
        return command.equals(program)
                || command.equals(real)
                || (!program.contains("/") && command.endsWith("/" + program));
    }

    /**
     * Returns true if the process runs the program as a script. Such a process appears as the interpreter, with the
     * script as the first argument or after one option.
     */
    private static boolean isScript(ProcessHandle process, String program, String real) {
        return Stream.of(process.info().arguments().orElseGet(() -> new String[0]))
                .limit(2)
                .anyMatch(word -> (isCalled(word, program, real) || isBeside(process, word, real))
                        && isInterpreted(process, word));
    }

    /**
     * Returns true if the word is a relative path to the program, when it is resolved against the working directory of
     * the process.
     */
    private static boolean isBeside(ProcessHandle process, String word, String real) {
        try {
            return real.startsWith("/")
                    && !word.startsWith("/")
                    && PROC.resolve(process.pid() + "/cwd")
                            .resolve(word)
                            .toRealPath()
                            .toString()
                            .equals(real);
        } catch (IOException | InvalidPathException e) {
            return false; // there is no such file, or the process belongs to another user
        }
    }

    private static boolean isInterpreted(ProcessHandle process, String script) {
        String interpreter = commandLine(process).split(" ", 2)[0].replaceFirst(".*/", "");
        try {
            return firstLine(PROC.resolve(process.pid() + "/cwd").resolve(script))
                    .matches("#!.*\\b" + Pattern.quote(interpreter) + "\\b.*");
        } catch (IOException | InvalidPathException e) {
            return false; // the process has exited, or belongs to another user
        }
    }

    private static String firstLine(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FIRST_LINE_LENGTH), StandardCharsets.ISO_8859_1).split("\\R", 2)[0];
        }
    }

    /**
     * Returns true if /proc hides the processes of other users. The test uses process 1, which always exists and
     * belongs to root.
     */
    static boolean hidesOthers(Path proc) {
        return Files.exists(proc.resolve("self")) && !Files.isReadable(proc.resolve("1/cmdline"));
    }

    /**
     * Returns the first word of a command line, without a trailing colon as in {@code nginx: worker process}. This word
     * identifies another user's process, whose executable is hidden.
     */
    private static String first(String line) {
        String word = line.split(" ", 2)[0];
        return word.endsWith(":") ? word.substring(0, word.length() - 1) : word;
    }

    /** Returns the complete command line on systems with /proc. It is empty for a zombie process. */
    private static String commandLine(ProcessHandle process) {
        try {
            return new String(Files.readAllBytes(PROC.resolve(process.pid() + "/cmdline")), StandardCharsets.UTF_8)
                    .replace('\0', ' ');
        } catch (IOException e) {
            return process.info().commandLine().orElse("");
        }
    }
}
