package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.FailureText;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Calls probes defensively. A probe may be faulty application code, so every outcome is converted into a result that
 * can be processed and stored.
 */
public final class ProbeCalls {

    /**
     * The prefix of the detail text for a failure that a restart would not fix. Do not change it: nodes of earlier
     * versions rely on this text.
     */
    static final String NO_RESTART = "it needs no restart: ";

    private static final int MAX_DETAIL_LENGTH = 4 << 10;
    private static final int MAX_MESSAGE_LENGTH = 200;
    private static final int MAX_CAUSES = 10;
    private static final List<Class<? extends Throwable>> BROKEN_CONNECTION = List.of(
            SocketException.class,
            InterruptedIOException.class,
            EOFException.class,
            SQLTimeoutException.class,
            TimeoutException.class);

    private ProbeCalls() {}

    /** Runs a probe on this thread. Any exception means that the service does not respond. */
    public static Observation run(Probe probe, Instant now, Duration timeout) {
        try {
            Observation found = probe instanceof ObservingProbe own
                    ? own.observe(now, timeout)
                    : converted(probe.look(now, timeout));
            return found.with(
                    found.code(), found.detail().map(text -> shortened(ForeignText.masked(text), MAX_DETAIL_LENGTH)));
        } catch (Throwable e) {
            return failed(probe, e);
        }
    }

    private static Observation converted(@Nullable Finding finding) {
        if (finding == null || finding.code() == null) {
            return Observation.unknown("its probe returned no state");
        }
        return Observation.of(
                new Finding(finding.code(), Objects.requireNonNullElse(finding.detail(), Optional.empty())));
    }

    /** Returns the result for a probe that has timed out. */
    public static Observation timedOut(Probe probe, Duration timeout) {
        Optional<Observation> partial = probe instanceof ObservingProbe own ? own.partialResult() : Optional.empty();
        return partial.orElseGet(() -> noResponse(
                probe, "no answer within " + Units.format(timeout), Presence.SILENT, JustifiedRepair.RESTART));
    }

    /**
     * Converts an exception from a probe into a result. Only a refused or broken connection justifies a restart,
     * because a restart would not fix a host name, a route, a certificate or a bug in the probe.
     */
    private static Observation failed(Probe probe, Throwable e) {
        if (isCausedBy(e, ConnectException.class)) {
            return noResponse(probe, reason(e), Presence.REFUSED, JustifiedRepair.RESTART);
        }
        if (BROKEN_CONNECTION.stream().anyMatch(type -> isCausedBy(e, type))
                && !isCausedBy(e, NoRouteToHostException.class)) {
            return noResponse(probe, reason(e), Presence.SILENT, JustifiedRepair.RESTART);
        }
        Presence presence = isCausedBy(e, SSLException.class) ? Presence.ANSWERING : Presence.SILENT;
        return noResponse(probe, reason(e), presence, JustifiedRepair.ACTION);
    }

    private static Observation noResponse(Probe probe, String why, Presence presence, JustifiedRepair justifiedRepair) {
        StateCode code = silent(probe);
        return code == StateCode.UNKNOWN
                ? Observation.unknown(why)
                : Observation.of(code, why, presence, justifiedRepair);
    }

    static boolean isCausedBy(Throwable e, Class<? extends Throwable> type) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(type::isInstance);
    }

    /** Returns a short, one-line description of an exception. */
    static String reason(Throwable e) {
        String message = ForeignText.masked(FailureText.of(e));
        if (e instanceof UnknownHostException && !message.contains(" ")) {
            return "the name " + message + " is not known"; // Java's own message is just the host name
        }
        return shortened(message.lines().findFirst().orElse(message).strip(), MAX_MESSAGE_LENGTH);
    }

    private static String shortened(String text, int length) {
        return text.length() > length ? text.substring(0, length) + "…" : text;
    }

    /**
     * Returns the state that the probe uses for an unresponsive service, or the default state if the probe returns null
     * or throws.
     */
    private static StateCode silent(Probe probe) {
        try {
            return Objects.requireNonNullElse(probe.silent(), StateCode.SILENT);
        } catch (Throwable e) {
            return StateCode.SILENT;
        }
    }
}
