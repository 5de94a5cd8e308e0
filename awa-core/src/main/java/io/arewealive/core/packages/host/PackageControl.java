package io.arewealive.core.packages.host;

import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.exec.Execution;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts, stops and checks a package on this node. */
public interface PackageControl {

    String name();

    /** Returns true if there is a {@code fence} command. Every script counts as having one. */
    boolean hasFence();

    /**
     * Asks for the state of the package, and waits for the answer.
     *
     * @param run the run to check; {@link PackageToken#NONE} to look for any part of the package
     */
    ResourceState status(NodeExec exec, PackageToken run, Duration timeout) throws InterruptedException;

    /**
     * Runs a command and waits until it exits.
     *
     * @param word the command: {@code start}, {@code stop} or {@code fence}
     * @param run the run of the package
     * @param stays true if the processes that the command starts may keep running after it has exited
     */
    Execution call(NodeExec exec, String word, PackageToken run, Duration timeout, boolean stays)
            throws InterruptedException;

    /**
     * Returns a shell command that stops the package. The command exits with 0 as soon as the status reports a stopped
     * package, and with 1 if the stop has failed. If {@code AWA_LOOK} is set, it only checks the status once.
     */
    String stopLine(PackageToken run);

    /**
     * Returns a shell command that kills all systemd units of the package and prints their names; empty if it has no
     * unit.
     */
    default Optional<String> killLine() {
        String commands = resources().stream()
                .flatMap(resource -> resource.killCommand().stream())
                .map(command -> command + " & ")
                .collect(Collectors.joining());
        return resources().stream()
                .filter(Resource::isUnit)
                .findFirst()
                .map(unit -> unit.prelude() + commands + "wait");
    }

    /**
     * Returns a unit that systemd is still stopping. Units whose stop timeout an operator has set are ignored. Blocks
     * briefly to query systemd.
     */
    default Optional<String> findStoppingUnit(NodeExec exec) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns a likely cause to append to the message about a failed command; an empty string if the file suggests
     * none.
     */
    default String doubt(String word) {
        return "";
    }

    /** Describes the outcome of a command, as the end of a sentence. */
    default String describe(String word, Execution execution) {
        return ExitDescriptions.describe(execution) + (execution.isDone() ? "" : doubt(word));
    }

    /**
     * Returns why the {@code fence} command is expected to fail, with the remedy. May read a file, but runs nothing.
     */
    default Optional<String> fenceWarning() {
        return Optional.empty();
    }

    /** Returns the details to append to the message about a failed {@link #stopLine}, given its output. */
    default String describeStop(String output) {
        String doubt = doubt("stop");
        return ExitDescriptions.lastLine(output) + (doubt.isEmpty() ? doubt("status") : doubt);
    }

    /**
     * Logs the output of a start or a stop. The output may contain passwords, so only packages with resources log it.
     * AWA knows the passwords of resources and can mask them.
     */
    default void log(String output) {}

    /** Returns true if a resource uses block storage, or may use it and has not been inspected yet. Does not block. */
    default boolean usesBlockStorage() {
        return false;
    }

    /** Returns the resources in start order; empty if the package has commands instead. */
    default List<Resource> resources() {
        return List.of();
    }
}
