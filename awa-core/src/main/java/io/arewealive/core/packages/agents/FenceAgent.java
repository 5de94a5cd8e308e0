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

/** The program that switches one node off. It reads its parameters from standard input, where other users cannot see them. Immutable. */
public final class FenceAgent {
    /** The time limit unless one is set. Agents wait 20 seconds for the power alone. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);

    private static final String LIMIT = "fence_timeout";
    private static final String ACTION = "action";
    private static final long STATUS_OFF = 2;
    private static final Pattern IGNORED = Pattern.compile("Ignoring unknown option '([\\w-]+).*");

    private final String node;
    private final AgentLine line;

    /** @throws IllegalArgumentException with the cause */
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

    /** Fences the node, and returns why that has failed. */
    Optional<String> fence(NodeExec exec) throws InterruptedException {
        return failure(call(exec, action()));
    }

    /**
     * Asks the device for its status, and returns why a fence would fail.
     *
     * @param isOnline whether the node is known to run. A device that says otherwise belongs to another host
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
        return Optional.of(line.agent() + " reports that the host is powered off, although its node is online")
                .filter(any -> isOnline.getAsBoolean());
    }

    /** The execution is not recorded, because its output may contain the password. */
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
        // After a wrong parameter, the last line of the usual agents only refers to their help.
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
