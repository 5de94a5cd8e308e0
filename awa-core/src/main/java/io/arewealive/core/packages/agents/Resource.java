package io.arewealive.core.packages.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A part of a package that is controlled by an OCF agent or by systemd. Immutable. */
public sealed interface Resource permits OcfResource, SystemdUnit {
    /** The prefix of the output line in which an agent explains a failure. */
    String REASON_PREFIX = "ocf-exit-reason:";

    /**
     * The environment variable that names a state file, which the start and the periodic monitor calls of one run
     * share.
     */
    String FILE_VARIABLE = "AWA_RESOURCE_FILE";

    /** The environment variable that tells an agent its time limit, in milliseconds. */
    String LIMIT_VARIABLE = "OCF_RESKEY_CRM_meta_timeout";

    /**
     * One call of a resource.
     *
     * @param interval the interval of periodic monitor calls; zero for all other calls. A monitor call with a zero
     *     interval is a probe
     */
    record Call(ResourceAction action, Duration limit, Duration interval, String node) {}

    /**
     * The result of inspecting a resource on this host.
     *
     * @param limits the recommended timeout for each action
     * @param errors why the resource is invalid, each with a remedy
     * @param usesBlockStorage true if the resource uses a disk that two hosts must never use at once
     */
    record Inspection(
            Map<ResourceAction, Duration> limits,
            List<String> errors,
            List<String> warnings,
            Map<ResourceAction, String> warningsWithoutLimit,
            boolean usesBlockStorage) {
        public Inspection(Map<ResourceAction, Duration> limits, List<String> errors, List<String> warnings) {
            this(limits, errors, warnings, Map.of(), false);
        }
    }

    /** Returns the name used in messages, such as {@code resource_2 (ocf:heartbeat:pgsql)}. */
    String label();

    /** Returns the agent as it is written in the package file, such as {@code ocf:heartbeat:pgsql}. */
    String agent();

    /** Returns the timeouts that are set in this resource's line. They override the agent's recommendations. */
    Map<ResourceAction, Duration> limits();

    /**
     * Returns the command line for a call. The line must run in its own shell, which exits with one of the
     * {@link OcfCodes}. It may contain passwords, so it must not be passed as a program argument.
     *
     * @param wrapper the shell words that precede the program
     */
    String command(Call call, String wrapper);

    /**
     * Returns shell commands that must run before {@link #command}. Resources of the same kind have the same prelude,
     * so a shell needs it only once.
     */
    default String prelude() {
        return "";
    }

    /**
     * Validates the resource against its agent's metadata. Does not start or stop anything.
     *
     * @param all all resources of the package
     * @throws IOException if the agent is missing or does not provide its metadata
     */
    Inspection inspect(NodeExec exec, List<Resource> all) throws IOException, InterruptedException;

    /**
     * Returns true if the resource's line does not rule out block storage. For a mount unit, only {@link #inspect} can
     * rule it out.
     */
    boolean mayUseBlockStorage();

    /**
     * Returns a shell command that kills the processes of a systemd unit; empty for other resources. The command
     * requires the {@link #prelude}.
     */
    default Optional<String> killCommand() {
        return Optional.empty();
    }

    default boolean isUnit() {
        return this instanceof SystemdUnit;
    }

    /**
     * Returns the systemd unit for which a stop of this resource is waiting; empty if there is none, or systemd does
     * not answer.
     */
    default Optional<String> findStoppingUnit(NodeExec exec) throws InterruptedException {
        return Optional.empty();
    }

    /** Returns true if the agent's program is currently missing or not executable. */
    default boolean isAbsent() {
        return this instanceof OcfResource ocf && !Files.isExecutable(ocf.program());
    }

    /** Masks this resource's passwords in the output of a call. */
    default String withoutSecrets(String output) {
        return output;
    }

    /**
     * Extracts the cause of a failure from the output of a call. Returns a colon followed by the cause, or an empty
     * string if there is none.
     */
    default String reason(String printed) {
        String output = withoutSecrets(printed);
        return ExitDescriptions.lastLine(output.lines()
                .filter(line -> line.startsWith(REASON_PREFIX))
                .map(line -> line.substring(REASON_PREFIX.length()))
                .reduce((earlier, later) -> later)
                .orElse(output));
    }
}
