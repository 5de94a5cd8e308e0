package io.arewealive.core.packages.agents;

import io.arewealive.core.process.NodeExec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The fence agents of one node, in the order in which they are tried. Any one of them is sufficient to power the host
 * off.
 */
public record FenceChain(List<FenceAgent> agents) {
    public FenceChain {
        agents = List.copyOf(agents);
    }

    public Duration limit() {
        return agents.stream().map(FenceAgent::limit).reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Calls the agents until one succeeds. Returns their failures if all have failed; empty on success.
     *
     * @param skipped receives the failures of the agents that were tried before the successful one
     */
    public Optional<String> fence(NodeExec exec, Consumer<String> skipped) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        for (FenceAgent agent : agents) {
            if (Thread.interrupted()) {
                throw new InterruptedException("fencing was abandoned");
            }
            Optional<String> failure = agent.fence(exec);
            if (failure.isEmpty()) {
                failures.forEach(skipped);
                return failure;
            }
            failures.add(failure.get());
        }
        return Optional.of(String.join("; ", failures));
    }

    /**
     * Checks every device with {@link FenceAgent#check}, and returns the failures; empty if there are none. A failure
     * is reported even if another device works, because the failed device may later be the only one left.
     */
    public Optional<String> check(NodeExec exec, BooleanSupplier isOnline) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        for (FenceAgent agent : agents) {
            agent.check(exec, isOnline).ifPresent(failures::add);
        }
        return failures.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join("; ", failures)
                        + (failures.size() < agents.size() ? " (another of its devices still answers)" : ""));
    }
}
