package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ServiceEvents;

/**
 * An instruction from a {@link TargetController} to its node. If a write is lost, the controller makes the same
 * decision again.
 */
public sealed interface TargetDecision {

    /** Stores the state of the target, with its event. */
    record Store(ServiceEvents change) implements TargetDecision {}

    /** Clears the "stopped" flag of a target that was stopped on request but is running again. */
    record EndStop() implements TargetDecision {}

    /** Begins an automatic restart of a service, as an action that this node runs. */
    record Restart(RestartRecord record) implements TargetDecision {}

    /** Asks systemd for the state of a service's units, and reports the answer to the controller. */
    record AskSystemd() implements TargetDecision {}

    /** Runs the repair action of a check, and reports the result to the controller. */
    record RunAction(Observation cause) implements TargetDecision {}

    /** Probes the target now. A probe that is running is discarded, because it may have seen an earlier state. */
    record ProbeAgain() implements TargetDecision {}

    /** Probes the given target ahead of schedule. It may be the controller's own target or another one. */
    record ProbeSoon(TargetController target) implements TargetDecision {}
}
