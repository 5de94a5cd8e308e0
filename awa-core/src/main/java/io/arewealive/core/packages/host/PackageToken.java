package io.arewealive.core.packages.host;

import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.process.ProgramRunner;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Identifies one start of a package.
 *
 * @param token the fencing token of the node that holds the package
 * @param attempt the number of the start with this token, counted from 0
 * @param before the name of the previous node, if known
 * @param run the value that marks all processes of this run, and no other processes on this host
 * @param closed the file whose existence forbids this start
 * @param started the file to which each start command appends its process id
 * @param addresses the file that lists the virtual IP addresses to remove after the run
 */
public record PackageToken(
        long token, int attempt, Optional<String> before, String run, Path closed, Path started, Path addresses) {

    /** The exit code of a program that was not started because the run is being stopped. */
    static final int FORBIDDEN = 125;

    private static final long ATTEMPTS = PackageDecision.Start.LAST_ATTEMPT + 1L;
    private static final Path NO_FILE = Path.of("/dev/null");

    /** The token for commands on this node outside of a run. */
    public static final PackageToken NONE = new PackageToken(0, 0, Optional.empty(), "", NO_FILE, NO_FILE, NO_FILE);

    /**
     * A wrapper script that first writes its process id and control group to a file, and only then checks whether the
     * start is forbidden. In a race with a stop, either the stop supervisor finds the process id, or the wrapper sees
     * the {@code closed} file and exits.
     */
    private static final String START_SCRIPT = "echo \"$$ ${" + ProgramRunner.GROUP_VARIABLE
            + "-}\" >>\"$1\"; [ ! -e \"$2\" ] || exit " + FORBIDDEN + "; shift 2; exec \"$@\"";

    /** Returns the number by which the stop supervisor distinguishes the runs of this node. */
    private static long number(long token, int attempt) {
        return token * ATTEMPTS + attempt;
    }

    /**
     * Creates the token of a start.
     *
     * @param here the prefix that distinguishes this server's package processes from all others on the host
     * @param mark returns the file for a run number and a file name extension
     */
    public static PackageToken of(
            long token, int attempt, Optional<String> before, String here, BiFunction<Long, String, Path> mark) {
        long number = number(token, attempt);
        return new PackageToken(
                token,
                attempt,
                before,
                here + "-" + number,
                mark.apply(number, "closed"),
                mark.apply(number, "start"),
                mark.apply(number, "addresses"));
    }

    /**
     * Returns a token for commands that act on the package's previous node and start nothing, such as {@code fence}.
     */
    public static PackageToken before(String node, long token) {
        return new PackageToken(token, 0, Optional.of(node), "", NO_FILE, NO_FILE, NO_FILE);
    }

    public long number() {
        return number(token, attempt);
    }

    /** Returns the file that exists if this run is known not to have started the resource with this index. */
    Path unstarted(int index) {
        return file("unstarted-" + index);
    }

    /** Returns the file in which the resource with this index keeps state during this run. */
    Path resourceFile(int index) {
        return file("resource-" + index);
    }

    Path file(String extension) {
        return started.resolveSibling(number() + "." + extension);
    }

    /** Returns the environment variables that mark all processes of this run. */
    Map<String, String> environment() {
        return Map.of("AWA_TOKEN", Long.toString(token), "AWA_PACKAGE_RUN", run, "AWA_BEFORE", before.orElse(""));
    }

    /** Wraps a start command, so that the stop supervisor can forbid it and can also find it by its process id. */
    List<String> marked(String... argv) {
        return marked(started, argv);
    }

    /**
     * Wraps an auxiliary program. Like a start command, it is forbidden once the stop has begun, but its process id is
     * not recorded.
     */
    List<String> auxiliary(String... argv) {
        return marked(NO_FILE, argv);
    }

    private List<String> marked(Path started, String... argv) {
        return Stream.concat(
                        Stream.of("/bin/sh", "-c", START_SCRIPT, "awa-package", started.toString(), closed.toString()),
                        Stream.of(argv))
                .toList();
    }
}
