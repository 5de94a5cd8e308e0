package io.arewealive.core.packages.rules;

import static io.arewealive.core.packages.rules.CallResult.Kind.FAILED;
import static io.arewealive.core.packages.rules.CallResult.Kind.IMPAIRED;
import static io.arewealive.core.packages.rules.CallResult.Kind.INCONCLUSIVE;
import static io.arewealive.core.packages.rules.CallResult.Kind.OK;
import static io.arewealive.core.packages.rules.CallResult.Kind.SUPERSEDED;
import static io.arewealive.core.packages.rules.CallResult.Kind.UNFIT;

import io.arewealive.core.packages.rules.CallResult.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Why a node asks for the {@link ResourceState} of a package, and what each state then means. OK is always the state that the node expects. */
public enum StatusPhase {
    /** Before a start, the package must be stopped. */
    PROBE,
    /** A standby looks for a second run. Degraded proves none, because a script with a syntax error has that exit code, too. */
    SEARCH,
    /** A server takes over what its former process has left running. The first check follows. */
    ADOPTION,
    /** The package must run. It is not stopped for a command that could not be started, because its stop would fail, too. */
    CHECK;

    /** The columns are the phases. */
    private static final Map<Class<? extends ResourceState>, List<Kind>> TABLE = Map.of(
            ResourceState.Running.class, List.of(FAILED, IMPAIRED, OK, OK),
            ResourceState.Degraded.class, List.of(FAILED, FAILED, OK, IMPAIRED),
            ResourceState.Stopped.class, List.of(OK, OK, SUPERSEDED, FAILED),
            ResourceState.Failed.class, List.of(INCONCLUSIVE, FAILED, OK, FAILED),
            ResourceState.TimedOut.class, List.of(FAILED, FAILED, OK, FAILED),
            ResourceState.Unknown.class, List.of(IMPAIRED, FAILED, OK, IMPAIRED),
            ResourceState.NotInstalled.class, List.of(IMPAIRED, UNFIT, OK, FAILED));

    @SuppressWarnings("EnumOrdinal") // the index of the column
    public CallResult resultOf(ResourceState state) {
        Kind kind = Objects.requireNonNull(TABLE.get(state.getClass())).get(ordinal());
        return kind == OK ? CallResult.OK : new CallResult(kind, state.detail());
    }
}
