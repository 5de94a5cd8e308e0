package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the current state of a service with its stored record, and determines the new record and the event that
 * reports the change. Has no side effects.
 *
 * @param record the record to store
 * @param notice the event to publish, if any
 */
public record ServiceEvents(ServiceRecord record, Optional<ClusterEventDraft> notice) {

    /** While a service is flapping, changes of its state are stored no more often than this. */
    private static final Duration FLAPPING_WRITE_INTERVAL = Duration.ofSeconds(10);

    private static final String CAUSE = "cause";

    /**
     * The state of a service, an instance or a check at one point in time.
     *
     * @param level the level of the resource
     * @param name the resource name
     * @param info the current description
     * @param finding the confirmed state
     * @param flapping the result of flap detection
     * @param at the time
     * @param hasStoppedUnexpectedly see {@link ServiceRecord#stopsUnexpectedly}
     * @param ties see {@link ServiceRecord#ties}
     */
    public record CurrentState(
            Level level,
            String name,
            ServiceInfo info,
            Observation finding,
            Flapping flapping,
            Instant at,
            boolean hasStoppedUnexpectedly,
            Ties ties) {}

    /**
     * Returns the record and event to write; empty if nothing has changed.
     *
     * @param before the stored record
     * @param isNew whether to publish an event if there is no stored record
     * @param cause why the state causes no alert, if there is a reason
     */
    public static Optional<ServiceEvents> of(
            Optional<ServiceRecord> before, CurrentState now, boolean isNew, Optional<String> cause) {
        if (before.isEmpty()) {
            Optional<ClusterEventDraft> event = Optional.empty();
            if (isNew) {
                String text = (now.level() == Level.CHECKS ? ": " : " is new: ") + message(now);
                event = Optional.of(notice(now, Optional.empty(), text, cause));
            }
            return Optional.of(new ServiceEvents(
                    new ServiceRecord(
                            now.info(),
                            now.finding().code(),
                            now.at(),
                            Optional.empty(),
                            now.finding().detail(),
                            false,
                            now.at(),
                            cause.isPresent(),
                            false,
                            now.finding().presence(),
                            now.ties()),
                    event));
        }
        ServiceRecord stored = before.get();
        boolean flaps = now.flapping().flapping();
        if (flaps && stored.flapping()) {
            boolean isOld = !stored.since().isAfter(now.at().minus(FLAPPING_WRITE_INTERVAL));
            return stored.code() != now.finding().code() && isOld
                    ? Optional.of(new ServiceEvents(
                            newRecord(stored, now, stored.suppressed()),
                            Optional.empty())) // update the status, but publish no event
                    : changed(stored, now);
        }
        if (flaps != stored.flapping()) {
            String text = flaps
                    ? " is flapping: " + Flapping.START_THRESHOLD + " changes within " + Flapping.WINDOW.toMinutes()
                            + " minutes, now " + message(now) + "; further changes are not reported until it is stable"
                    : " is stable again: " + message(now);
            return Optional.of(changeWithEvent(stored, now, notice(now, Optional.of(stored.code()), text, cause)));
        }
        if (stored.suppressed()
                && cause.isEmpty()
                && stored.code() == now.finding().code()) {
            return Optional.of(changeWithEvent(
                    stored, now, notice(now, Optional.of(stored.code()), ": still " + message(now), cause)));
        }
        return stored.code() == now.finding().code()
                ? changed(stored, now)
                : Optional.of(changeWithEvent(
                        stored, now, notice(now, Optional.of(stored.code()), ": " + message(now), cause)));
    }

    /**
     * Returns an update of the record's details, such as the description and the problem text; empty if they are
     * unchanged. The stored state stays the same, so no event is published.
     */
    private static Optional<ServiceEvents> changed(ServiceRecord stored, CurrentState now) {
        boolean isSame = stored.code() == now.finding().code();
        var next = new ServiceRecord(
                now.info(),
                stored.code(),
                stored.since(),
                stored.previous(),
                isSame ? now.finding().detail() : stored.problem(),
                stored.flapping(),
                stored.monitoredSince(),
                stored.suppressed(),
                now.hasStoppedUnexpectedly(),
                isSame ? now.finding().presence() : stored.presence(),
                now.ties());
        return next.equals(stored) ? Optional.empty() : Optional.of(new ServiceEvents(next, Optional.empty()));
    }

    private static ServiceEvents changeWithEvent(ServiceRecord stored, CurrentState now, ClusterEventDraft notice) {
        return new ServiceEvents(newRecord(stored, now, notice.details().containsKey(CAUSE)), Optional.of(notice));
    }

    private static ServiceRecord newRecord(ServiceRecord stored, CurrentState now, boolean isQuiet) {
        boolean isSame = stored.code() == now.finding().code();
        return new ServiceRecord(
                now.info(),
                now.finding().code(),
                isSame ? stored.since() : now.at(),
                isSame ? stored.previous() : Optional.of(stored.code()),
                now.finding().detail(),
                now.flapping().flapping(),
                stored.monitoredSince(),
                isQuiet,
                now.hasStoppedUnexpectedly(),
                now.finding().presence(),
                now.ties());
    }

    /** Returns the event for a resource that is no longer monitored. A passing check causes no event. */
    public static Optional<ClusterEventDraft> removed(String key, ServiceRecord stored) {
        return removed(key, stored, " is no longer monitored");
    }

    /**
     * Returns the event for a removed resource, with the given text after the resource name. A passing check causes no
     * event.
     */
    public static Optional<ClusterEventDraft> removed(String key, ServiceRecord stored, String text) {
        Level level = Level.of(key);
        String name = Level.nameIn(key);
        if (level == Level.CHECKS && stored.code() == StateCode.RUNNING) {
            return Optional.empty();
        }
        Map<String, String> details = details(level, name, stored.info());
        details.put("state", "removed");
        details.put("previous_state", stored.code().text());
        details.put("previous_code", stored.code().code());
        return Optional.of(new ClusterEventDraft(level.event(), Severity.INFO, name, name + text, details));
    }

    private static ClusterEventDraft notice(
            CurrentState now, Optional<StateCode> previous, String text, Optional<String> cause) {
        Map<String, String> details = details(now.level(), now.name(), now.info());
        details.put("state", now.finding().code().text());
        details.put("code", now.finding().code().code());
        previous.ifPresent(code -> {
            details.put("previous_state", code.text());
            details.put("previous_code", code.code());
        });
        cause.ifPresent(why -> details.put(CAUSE, why));
        if (now.flapping().flapping()) {
            details.put("flapping", "true");
        }
        return new ClusterEventDraft(
                now.level().event(),
                cause.isPresent() || (isStoppedMachine(now) && !now.hasStoppedUnexpectedly())
                        ? Severity.INFO
                        : severity(now),
                now.name(),
                now.name()
                        + text
                        + cause.filter(why -> !why.isEmpty())
                                .map(why -> " (" + why + ")")
                                .orElse(""),
                details);
    }

    /**
     * Returns the severity of a state event. The event for the start of flapping is at least a warning, even if the
     * service is running at the moment. The reason is that further failures get no events of their own while the
     * service is flapping.
     */
    private static Severity severity(CurrentState now) {
        Severity own = isStoppedMachine(now)
                ? Severity.WARNING
                : Severity.of(now.finding().code());
        return own == Severity.INFO && now.flapping().flapping() ? Severity.WARNING : own;
    }

    private static boolean isStoppedMachine(CurrentState now) {
        return now.level() == Level.INSTANCES && now.finding().code() == StateCode.STOPPED;
    }

    private static Map<String, String> details(Level level, String name, ServiceInfo info) {
        Map<String, String> details = new TreeMap<>();
        details.put("type", level.word());
        details.put("name", name);
        details.put("ip", info.host());
        return details;
    }

    private static String message(CurrentState now) {
        return now.finding().code().text()
                + now.finding().detail().map(detail -> ": " + detail).orElse("");
    }
}
