package io.arewealive.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;
import java.util.Map;

/**
 * Defines and operates failover packages. A failover package (a resource group in Pacemaker) consists of virtual IP addresses and programs
 * that run on one node at a time, and move to another node when necessary.
 *
 * <pre>{@code
 * cluster.packages().change(PackageChange.move("db", "node2")).orElseThrow();
 * }</pre>
 *
 * <p>Each method returns once the cluster has recorded the request. Starting, stopping and moving take longer;
 * {@code status().sections().of(Section.PACKAGES)} shows the progress. A request that cannot be carried out is refused with
 * {@link io.arewealive.command.Refusal#INVALID}, and the message gives the reason and the next step.
 *
 * <p>Without fencing, a package can run on two nodes (split brain) if its host freezes, or if the package fails to stop while its node is
 * partitioned. The "Guarantees" page of the manual lists all such cases.
 *
 * <p>Implementations are thread-safe.
 */
public interface Packages extends Repeatable {

    /** The variable that states whether a package has a control script: {@code yes}, the default, or {@code no}. */
    String SCRIPTED = "scripted";

    /** The variable with the nodes that can run a package without a control script, in order of preference. */
    String NODES = "nodes";

    /**
     * Changes a package.
     *
     * @param timeout how long to wait for the outcome
     */
    Outcome change(CommandId commandId, PackageChange change, Duration timeout);

    /** Changes a package, and waits up to 10 s for the outcome. */
    default Outcome change(PackageChange change) {
        return change(newCommandId(), change, Duration.ofSeconds(10));
    }

    /**
     * Creates a package, or replaces its definition. A running package keeps its previous definition until it is
     * stopped.
     *
     * @param name the name of the package, and of the control scripts on its nodes
     * @param variables the variables that control scripts define, such as {@code start_timeout}, {@code ip} and
     *     {@code before}; also {@link #SCRIPTED} and {@link #NODES}, for a package that consists only of addresses
     * @param timeout how long to wait for the outcome
     */
    Outcome define(CommandId commandId, String name, Map<String, String> variables, Duration timeout);
}
