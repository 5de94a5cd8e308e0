package io.arewealive.core.packages.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A fence agent, which is a program that powers off one node. The agent receives its parameters on standard input,
 * where other users cannot see them. Immutable.
 */
public final class FenceAgent {
    /** The default timeout. It is generous because agents wait up to 20 seconds just for the power state to change. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);

    private static final String LIMIT = "fence_timeout";
    private static final String ACTION = "action";
    private static final long STATUS_OFF = 2;
    private static final Pattern IGNORED = Pattern.compile("Ignoring unknown option '([\\w-]+).*");

    private final String node;
    private final AgentLine line;

    /**
     * Creates the agent for a node.
     *
     * @throws IllegalArgumentException if the agent name, the action or the timeout is invalid
     */
    FenceAgent(String node, AgentLine line) {
        this.node = node;
        this.line = line;
        if (!line.agent().matches("fence_[\\w.-]+|/.+")) {
            throw new IllegalArgumentException(
                    "no fence agent is specified; begin with an agent such as fence_ipmilan, or with an absolute path");
        }
        if (!List.of("off", "reboot").contains(action())) {
            throw new IllegalArgumentException("its action must be off or reboot");
        }
        if (!line.parameters().getOrDefault(LIMIT, "1").matches("[1-9]\\d{0,2}")) {
            throw new IllegalArgumentException("its " + LIMIT + " must be a number of seconds from 1 to 999");
        }
    }

    String node() {
        return node;
    }

    private String action() {
        return line.parameters().getOrDefault(ACTION, "off").toLowerCase(Locale.ROOT);
    }

    Duration limit() {
        return Optional.ofNullable(line.parameters().get(LIMIT))
                .map(Long::parseLong)
                .map(Duration::ofSeconds)
                .orElse(DEFAULT_LIMIT);
    }

    /** Fences the node. Returns the reason for a failure; empty on success. */
    Optional<String> fence(NodeExec exec) throws InterruptedException {
        return failure(call(exec, action()));
    }

    /**
     * Queries the device's status, and returns why fencing would fail; empty if it should work.
     *
     * @param isOnline returns true if the node is known to be running. A device that then reports "off" controls a
     *     different host
     */
    Optional<String> check(NodeExec exec, BooleanSupplier isOnline) throws InterruptedException {
        Execution status = call(exec, "status");
        Matcher ignored = IGNORED.matcher(status.err());
        if (ignored.find()) {
            return Optional.of(line.agent() + " has no parameter " + ignored.group(1));
        }
        if (status.exitCode().orElse(0) != STATUS_OFF) {
            return failure(status);
        }
        return isOnline.getAsBoolean()
                ? Optional.of(line.agent() + " reports that the host is powered off, although its node is online")
                : Optional.empty();
    }

    /** Runs the agent. The execution is not recorded, because its output may contain the password. */
    private Execution call(NodeExec exec, String action) throws InterruptedException {
        Map<String, String> parameters = new TreeMap<>(line.parameters());
        parameters.remove(LIMIT);
        parameters.put(ACTION, action);
        parameters.putIfAbsent("nodename", node);
        String input = parameters.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue() + "\n")
                .collect(Collectors.joining());
        List<String> command = List.of("/bin/sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; exec \"$1\"", "sh", line.agent());
        return exec.runUnrecorded(
                "fence " + node,
                ProgramCall.of(command, limit()).withInput(input).forPackage());
    }

    private Optional<String> failure(Execution execution) {
        if (execution.isDone()) {
            return Optional.empty();
        }
        // Remove the "Please use '-h'" line. The common agents print this line last after a wrong parameter. Only the
        // last line is reported, so it would hide the actual error.
        String output = (execution.out() + "\n"
                        + IGNORED.matcher(execution.err()).replaceAll("unknown parameter $1"))
                .replaceAll("(?m)^.*Please use '-h'.*$", "");
        return Optional.of(line.agent() + " " + ExitDescriptions.outcome(execution)
                + ExitDescriptions.lastLine(line.withoutSecrets(output)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FenceAgent agent && node.equals(agent.node) && line.equals(agent.line);
    }

    @Override
    public int hashCode() {
        return Objects.hash(node, line);
    }
}
