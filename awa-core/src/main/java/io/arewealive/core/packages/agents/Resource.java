package io.arewealive.core.packages.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A part of a package that another program controls. Immutable. */
public sealed interface Resource permits OcfResource, SystemdUnit {
    /** Begins the line of output with which an agent explains a failure. */
    String REASON_PREFIX = "ocf-exit-reason:";

    /** The environment variable with a file in which the start and the regular monitors of one run keep their state. */
    String FILE_VARIABLE = "AWA_RESOURCE_FILE";

    /** The environment variable that tells an agent its time limit, in milliseconds. */
    String LIMIT_VARIABLE = "OCF_RESKEY_CRM_meta_timeout";

    /**
     * One call of a resource.
     *
     * @param interval the time between regular calls; zero for all others, which makes a monitor a probe
     */
    record Call(ResourceAction action, Duration limit, Duration interval, String node) {}

    /**
     * What this host knows of a resource.
     *
     * @param limits the time that each action needs
     * @param errors why the resource is invalid, each with a remedy
     */
    record Inspection(
            Map<ResourceAction, Duration> limits,
            List<String> errors,
            List<String> warnings,
            Map<ResourceAction, String> warningsWithoutLimit) {
        public Inspection(Map<ResourceAction, Duration> limits, List<String> errors, List<String> warnings) {
            this(limits, errors, warnings, Map.of());
        }
    }

    /** Returns the name in messages, such as {@code resource_2 (ocf:heartbeat:pgsql)}. */
    String label();

    /** Returns the agent as the file names it, such as {@code ocf:heartbeat:pgsql}. */
    String agent();

    /** Returns the time limits in the line of this resource, which replace the advice of its agent. */
    Map<ResourceAction, Duration> limits();

    /**
     * Returns a line for a shell of its own, which ends with one of the {@link OcfCodes}. It may contain passwords, so it must not become
     * an argument of a program.
     *
     * @param wrapper the shell words that precede the program
     */
    String command(Call call, String wrapper);

    /** Returns shell commands that must precede each {@link #command}. Resources of one kind have the same, so once is enough for all. */
    default String prelude() {
        return "";
    }

    /**
     * Compares the resource with what its agent says about itself. Starts and stops nothing.
     *
     * @param all the resources of its package
     * @throws IOException if the agent is missing, or does not describe itself
     */
    Inspection inspect(NodeExec exec, List<Resource> all) throws IOException, InterruptedException;

    /** Returns a shell command that kills the processes of a systemd unit, and needs the {@link #prelude}; empty for other resources. */
    default Optional<String> killCommand() {
        return Optional.empty();
    }

    default boolean isUnit() {
        return this instanceof SystemdUnit;
    }

    /** Returns the systemd unit for which a stop of this resource is waiting; empty if there is none, or systemd does not answer. */
    default Optional<String> findStoppingUnit(NodeExec exec) throws InterruptedException {
        return Optional.empty();
    }

    /** Returns whether its agent cannot be called at this moment. */
    default boolean isAbsent() {
        return this instanceof OcfResource ocf && !Files.isExecutable(ocf.program());
    }

    /** Removes the passwords of this resource from output. */
    default String withoutSecrets(String output) {
        return output;
    }

    /** Returns a colon and the cause that the output of a call names; an empty text if there is none. */
    default String reason(String printed) {
        String output = withoutSecrets(printed);
        return ExitDescriptions.lastLine(output.lines()
                .filter(line -> line.startsWith(REASON_PREFIX))
                .map(line -> line.substring(REASON_PREFIX.length()))
                .reduce((earlier, later) -> later)
                .orElse(output));
    }
}
