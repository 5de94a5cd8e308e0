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

/**
 * The purpose for which a node queries a package's {@link ResourceState}, which determines how each state is
 * interpreted. The result is OK if the state is the one that the node expects.
 */
public enum StatusPhase {
    /** A probe before a start, which expects the package to be stopped. */
    PROBE,
    /**
     * A standby checks whether the package is also running on its own host. A degraded state does not prove such a
     * second run, because a script with a syntax error returns the same exit code.
     */
    SEARCH,
    /** A server's adoption of a package that its previous process has left running. The first regular check follows. */
    ADOPTION,
    /**
     * A periodic check, which expects the package to be running. If the status command cannot be started, the result is
     * IMPAIRED and AWA does not stop the package, because the stop would also fail.
     */
    CHECK;

    /** The result for each state, with one column per phase in declaration order. */
    private static final Map<Class<? extends ResourceState>, List<Kind>> TABLE = Map.of(
            ResourceState.Running.class, List.of(FAILED, IMPAIRED, OK, OK),
            ResourceState.Degraded.class, List.of(FAILED, FAILED, OK, IMPAIRED),
            ResourceState.Stopped.class, List.of(OK, OK, SUPERSEDED, FAILED),
            ResourceState.Failed.class, List.of(INCONCLUSIVE, FAILED, OK, FAILED),
            ResourceState.TimedOut.class, List.of(FAILED, FAILED, OK, FAILED),
            ResourceState.Unknown.class, List.of(IMPAIRED, FAILED, OK, IMPAIRED),
            ResourceState.NotInstalled.class, List.of(IMPAIRED, UNFIT, OK, FAILED));

    @SuppressWarnings("EnumOrdinal") // the ordinal is the column index
    public CallResult resultOf(ResourceState state) {
        Kind kind = Objects.requireNonNull(TABLE.get(state.getClass())).get(ordinal());
        return kind == OK ? CallResult.OK : new CallResult(kind, state.detail());
    }
}
