package io.arewealive.core.packages.agents;

import io.arewealive.core.process.NodeExec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The fence agents of one node, in the order in which they are tried. Each of them switches the host off alone. */
public record FenceChain(List<FenceAgent> agents) {
    public FenceChain {
        agents = List.copyOf(agents);
    }

    public Duration limit() {
        return agents.stream().map(FenceAgent::limit).reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Calls the agents until one succeeds, and returns why all have failed.
     *
     * @param skipped receives the failures that precede a success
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

    /** Returns why any of the devices would fail, because each may be the only one that is left; see {@link FenceAgent#check}. */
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
