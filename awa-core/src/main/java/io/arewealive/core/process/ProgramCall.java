package io.arewealive.core.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program to run.
 *
 * @param argv the program and its arguments, which are not interpreted by a shell
 * @param user the user to run as; empty for the user of this process
 * @param directory the working directory; empty for the working directory of this process
 * @param environment variables that are added to the environment of this process. AWA's own settings are not inherited,
 *     because some are secrets
 * @param timeout the time after which the program and all processes that it started are killed
 * @param mayLeaveProcesses whether processes that it started may keep running after it has succeeded
 * @param input the text for its standard input
 * @param isOfPackage whether it belongs to a failover package. Packages have their own capacity, so that slow checks
 *     never delay the monitoring of a package
 * @param startsNoPrograms whether the program is known to start no other programs, so that no output has to be relayed
 *     for processes it leaves running
 * @param isQueued whether it waits for a free slot; see {@link #queued}
 */
public record ProgramCall(
        List<String> argv,
        Optional<String> user,
        Optional<Path> directory,
        Map<String, String> environment,
        Duration timeout,
        boolean mayLeaveProcesses,
        String input,
        boolean isOfPackage,
        boolean startsNoPrograms,
        boolean isQueued) {

    /** Copies the mutable arguments. */
    public ProgramCall {
        argv = List.copyOf(argv);
        environment = Map.copyOf(environment);
    }

    /** Creates a call without input. */
    public ProgramCall(
            List<String> argv,
            Optional<String> user,
            Optional<Path> directory,
            Map<String, String> environment,
            Duration timeout,
            boolean stays) {
        this(argv, user, directory, environment, timeout, stays, "", false, false, false);
    }

    /** Returns a copy with this standard input. */
    public ProgramCall withInput(String text) {
        return new ProgramCall(
                argv,
                user,
                directory,
                environment,
                timeout,
                mayLeaveProcesses,
                text,
                isOfPackage,
                startsNoPrograms,
                isQueued);
    }

    /** Returns a copy that belongs to a failover package. */
    public ProgramCall forPackage() {
        return new ProgramCall(
                argv,
                user,
                directory,
                environment,
                timeout,
                mayLeaveProcesses,
                input,
                true,
                startsNoPrograms,
                isQueued);
    }

    /**
     * Returns a copy of a package's call that waits for a free slot instead of being rejected. Its timeout begins when
     * the program starts. Queued calls have their own slots, so they never delay a stop, a fence or an address renewal.
     */
    public ProgramCall queued() {
        return new ProgramCall(
                argv, user, directory, environment, timeout, mayLeaveProcesses, input, true, startsNoPrograms, true);
    }

    /** Returns a copy for a program that starts no other programs. */
    public ProgramCall startingNoPrograms() {
        return new ProgramCall(argv, user, directory, environment, timeout, true, input, isOfPackage, true, isQueued);
    }

    /** Creates a call that runs as the user of this process and in its working directory. */
    public static ProgramCall of(List<String> argv, Duration timeout) {
        return new ProgramCall(argv, Optional.empty(), Optional.empty(), Map.of(), timeout, false);
    }
}
