package io.arewealive.core.consensus.health;

import io.arewealive.core.consensus.health.CheckReport.Trait;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import java.time.Duration;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Turns the results of one health check on this node into the report that the node publishes. It confirms failures, and
 * detects flapping. Not thread-safe.
 */
public final class CheckHistory {
    /** After this long without an outage, earlier outages are forgotten. */
    static final Duration STEADY = Duration.ofMinutes(10);

    /** How long a check that has not worked yet raises no alert. */
    private static final Duration STARTUP_GRACE = Duration.ofMinutes(1);

    /** How long after an isolated outage no work moves to this node. After a repeated outage, the wait is {@link #STEADY}. */
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    /** How long a failure stays explained after its cause has ended. A connection pool needs time to reconnect. */
    private static final Duration AFTERMATH = Duration.ofMinutes(1);

    private static final int FLAPPING_OUTAGES = 3;

    private final String name;
    private final HealthOptions options;
    private final long registeredNanos;
    private HealthState state = HealthState.UNKNOWN;
    private HealthState confirmed = HealthState.UNKNOWN;
    private String text = "";
    private long sinceMillis;
    private boolean hasWorked;
    private int outages;
    private long lastDownNanos;

    /** When one of AWA's own problems last explained a failure. */
    private OptionalLong explainedNanos = OptionalLong.empty();

    public CheckHistory(String name, HealthOptions options, long nanos, long wallMillis) {
        this.name = name;
        this.options = options;
        this.registeredNanos = nanos;
        this.sinceMillis = wallMillis;
    }

    /**
     * Records a result.
     *
     * @param result the result, with a text that is already masked
     * @param isPushed whether the application has pushed the result, which then needs no confirmation
     * @param hasKnownCause whether one of AWA's own problems currently explains a failure of this check
     */
    public void add(HealthResult result, boolean isPushed, boolean hasKnownCause, long nanos, long wallMillis) {
        HealthState next = isPushed ? result.state() : agreed(state, result.state());
        if (outages > 0 && confirmed != HealthState.DOWN && hasElapsed(STEADY, lastDownNanos, nanos)) {
            outages = 0;
        }
        // Do not count outages that are reported otherwise, or each restart of the database would add to flapping.
        if (next == HealthState.DOWN && confirmed != HealthState.DOWN && hasWorked) {
            outages = hasKnownCause ? Math.max(1, outages) : outages + 1;
        }
        if (next == HealthState.DOWN || confirmed == HealthState.DOWN) {
            lastDownNanos = nanos;
        }
        explain(hasKnownCause, nanos);
        sinceMillis = result.state() == state ? sinceMillis : wallMillis;
        state = result.state();
        confirmed = next;
        text = shortLine(result.text());
        hasWorked |= state.isWorking();
    }

    /** Records whether one of AWA's own problems explains the current state. Called periodically if there are no calls. */
    public void explain(boolean hasKnownCause, long nanos) {
        if (hasKnownCause) {
            explainedNanos = OptionalLong.of(nanos);
        }
    }

    public boolean isFailing() {
        return state.isFailing();
    }

    /** Returns the state that two consecutive results confirm. */
    private static HealthState agreed(HealthState previous, HealthState latest) {
        if (!latest.isFailing()) {
            return latest;
        }
        return previous == HealthState.DOWN ? latest : previous;
    }

    private static String shortLine(String text) {
        var line = new StringBuilder();
        text.strip()
                .codePoints()
                .limit(CheckReport.MAX_TEXT)
                .forEach(each -> line.appendCodePoint(Character.isISOControl(each) ? ' ' : each));
        return line.toString();
    }

    /** Returns the current report. Its traits also change with time. */
    public CheckReport report(long nanos) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(trait -> !has(trait, nanos));
        return new CheckReport(name, state, confirmed, sinceMillis, text, traits);
    }

    private boolean has(Trait trait, long nanos) {
        return switch (trait) {
            case ESSENTIAL -> options.isEssential();
            case IMPORTED -> options.isImported();
            case HAS_WORKED, PROVEN -> hasWorked;
            case STARTING -> !hasWorked && !hasElapsed(STARTUP_GRACE, registeredNanos, nanos);
            case EXPLAINED ->
                state.isFailing()
                        && explainedNanos.isPresent()
                        && !hasElapsed(AFTERMATH, explainedNanos.getAsLong(), nanos);
            case RECOVERING -> outages > 0 && wasDownWithin(outages == 1 ? RECOVERY : STEADY, nanos);
            case JUST_RECOVERED ->
                outages > 0
                        && state.isWorking()
                        && wasDownWithin(options.interval().plus(options.timeout()), nanos);
            case FLAPPING -> outages >= FLAPPING_OUTAGES && wasDownWithin(STEADY, nanos);
        };
    }

    private boolean wasDownWithin(Duration period, long nanos) {
        return confirmed == HealthState.DOWN || !hasElapsed(period, lastDownNanos, nanos);
    }

    private static boolean hasElapsed(Duration period, long sinceNanos, long nanos) {
        return nanos - sinceNanos >= period.toNanos();
    }
}
