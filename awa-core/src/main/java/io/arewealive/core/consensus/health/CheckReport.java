package io.arewealive.core.consensus.health;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.health.HealthState;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The state of one health check, as its node publishes it.
 *
 * @param state the latest result
 * @param confirmed the state that two calls in a row agree on, which is the better of their results. A pushed result is
 *     confirmed at once
 * @param sinceMillis when the check entered {@code state}, by the wall clock of its node
 */
public record CheckReport(
        String name, HealthState state, HealthState confirmed, long sinceMillis, String text, Set<Trait> traits) {

    /** The maximum length of a text, in characters. */
    public static final int MAX_TEXT = 200;

    private static final int MAX_NAME_BYTES = 64;
    private static final int MAX_TEXT_BYTES = 4 * MAX_TEXT;

    /** The options and the history of a check. Messages contain the ordinals, so add new constants at the end. */
    public enum Trait {
        ESSENTIAL,
        IMPORTED,
        /** The check has worked in this process. */
        HAS_WORKED,
        /** The check has worked on some instance, which shows that the application uses the checked dependency. */
        PROVEN,
        /** The check was registered recently, and has not worked yet. */
        STARTING,
        /** One of AWA's own problems already reports the cause of the failure. */
        EXPLAINED,
        /** The check was down too recently for work to move to its node. */
        RECOVERING,
        /** The check has gone down several times in a short period. */
        FLAPPING,
        /** The check was down so recently that the other nodes may not have been called again since. */
        JUST_RECOVERED
    }

    /** Copies the set. */
    public CheckReport {
        traits = Collections.unmodifiableSet(traits.isEmpty() ? EnumSet.noneOf(Trait.class) : EnumSet.copyOf(traits));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns true for a check that a framework has supplied, and that the application has not marked as essential. */
    boolean isOptional() {
        return has(Trait.IMPORTED) && !has(Trait.ESSENTIAL);
    }

    /** Returns true for an optional check that has never worked anywhere. The application may not use it at all. */
    boolean mayBeUnused() {
        return isOptional() && !has(Trait.PROVEN);
    }

    CheckReport proven() {
        Set<Trait> more = EnumSet.of(Trait.PROVEN);
        more.addAll(traits);
        return new CheckReport(name, state, confirmed, sinceMillis, text, more);
    }

    @SuppressWarnings("EnumOrdinal") // RecordedInterfaceTest fixes the order of the constants
    void write(WireWriter out) {
        out.text(name)
                .u8(state.ordinal())
                .u8(confirmed.ordinal())
                .i64(sinceMillis)
                .text(text, MAX_TEXT_BYTES)
                .i32(traits.stream().mapToInt(CheckReport::bit).sum());
    }

    static CheckReport read(WireReader in) {
        return new CheckReport(
                in.text(MAX_NAME_BYTES),
                in.constant(HealthState.values()),
                in.constant(HealthState.values()),
                in.i64(),
                in.text(MAX_TEXT_BYTES),
                traitsOf(in.i32()));
    }

    @SuppressWarnings("EnumOrdinal") // RecordedInterfaceTest fixes the order of the constants
    private static int bit(Trait trait) {
        return 1 << trait.ordinal();
    }

    /** Ignores the bits that a later version has added. */
    private static Set<Trait> traitsOf(int bits) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> (bits & bit(trait)) == 0);
        return traits;
    }
}
