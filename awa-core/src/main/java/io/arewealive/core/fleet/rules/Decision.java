package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ServiceEvents;

/** What a {@link TargetController} wants its node to do. A write that is lost is decided again. */
public sealed interface Decision {

    /** Stores the state of the target, with its event. */
    record Store(ServiceEvents change) implements Decision {}

    /** Records that a target which was stopped on request runs again. */
    record EndStop() implements Decision {}

    /** Begins an automatic restart of a service, as an action that this node runs. */
    record Restart(RestartRecord record) implements Decision {}

    /** Asks systemd for the units of a service, and reports the answer to the controller. */
    record AskSystemd() implements Decision {}

    /** Runs the action of a check, and reports its end to the controller. */
    record RunAction(Observation cause) implements Decision {}

    /** Probes the target now. A probe that is running is discarded, because it may have seen an earlier state. */
    record ProbeAgain() implements Decision {}

    /** Probes a target, this one or another, ahead of its time. */
    record ProbeSoon(TargetController target) implements Decision {}
}
