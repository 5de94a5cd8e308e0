package io.arewealive.core.consensus.machine.commands;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.PeerFacts;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether the other nodes have enough heap for a key-value store of the size that {@code awa.kv.max-bytes}
 * allows. Every node stores all keys. Only nodes that have reported their capacity are checked. Called from the node's
 * loop only.
 */
public final class CapacityCheck {

    private final MachineContext context;

    public CapacityCheck(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns why a new value of {@code awa.kv.max-bytes} is too large for some node; empty if it fits, or if the
     * command changes another setting.
     */
    Optional<String> objection(Command.Assign wanted) {
        long bytes = bytes(wanted.key().equals(ReplicatedSettings.KV_BYTES) ? wanted.value() : "");
        return context.peers().reports().stream()
                .filter(node -> node.facts().maxStoreBytes() < bytes)
                .min(Comparator.comparing(node -> node.facts().maxStoreBytes()))
                .map(smallest -> objection(wanted, smallest));
    }

    private String objection(Command.Assign wanted, PeerFacts.Report smallest) {
        String name = context.nameOf(smallest.node());
        long fits = smallest.facts().maxStoreBytes() >> 20;
        return wanted.key() + ": \"" + wanted.value() + "\" is more than the heap of " + name + " can hold: "
                + (fits > 0 ? "set it to " + fits + "MiB at most, or " : "") + "give " + name
                + " more first (-Xmx" + context.name(StartRemedies.heapNote()) + ")";
    }

    /** Returns a problem if the given node is another node and its heap is too small for the configured store size. */
    public Optional<Problem> problem(NodeStatus node) {
        String configured = context.state().replicatedSettings().values().getOrDefault(ReplicatedSettings.KV_BYTES, "");
        // Only an explicit setting is checked, because the default size fits on any node.
        long bytes =
                configured.isEmpty() ? 0 : context.state().replicatedSettings().kvMaxBytes();
        return context.peers()
                .factsOf(node.id())
                .filter(facts -> facts.maxStoreBytes() < bytes && !node.id().equals(context.self()))
                .map(facts -> new Problem(
                        ProblemCode.HEAP_TOO_SMALL,
                        Severity.WARNING,
                        node.name(),
                        "its heap holds a key-value store of " + (facts.maxStoreBytes() >> 20)
                                + "MiB, and awa.kv.max-bytes is " + configured,
                        "give it a larger one (-Xmx" + context.name(StartRemedies.heapNote())
                                + "), its own status says how large; or lower the setting with "
                                + context.name(Remedies.changeSetting(ReplicatedSettings.KV_BYTES))));
    }

    /** Parses the configured store size. Returns 0 for an empty value, because the default size is not checked. */
    private static long bytes(String configured) {
        return configured.isEmpty()
                ? 0
                : ReplicatedSettings.of(Map.of(ReplicatedSettings.KV_BYTES, configured))
                        .kvMaxBytes();
    }
}
