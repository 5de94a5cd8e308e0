package io.arewealive.core.fleet.service;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The result of a probe, in the structured form that decisions are based on. Decisions never depend on the detail text.
 *
 * @param code the state to show; the target is healthy if it is running
 * @param detail a human-readable description
 * @param presence whether the target is running and responding
 * @param justifiedRepair which repair the result would justify
 * @param replication the replication state; empty if the probe did not query it
 */
public record Observation(
        StateCode code,
        Optional<String> detail,
        Presence presence,
        JustifiedRepair justifiedRepair,
        Optional<ReplicationState> replication) {

    public static final Observation HEALTHY =
            new Observation(StateCode.RUNNING, Optional.empty(), Presence.SERVING, JustifiedRepair.NONE);

    /** Matches the output of a Nagios plugin with a WARNING result. */
    private static final Pattern PLUGIN_WARNING = Pattern.compile("([A-Z_]+ WARNING|WARNING -).*");

    /** Whether a target is running and responding. The constant names are persisted; do not rename them. */
    public enum Presence {
        /** The target serves its clients, possibly with a warning. Actions treat it as running. */
        SERVING,
        /** The target answers, but with an error, for example while it is starting or draining. */
        ANSWERING,
        /** The target's host refuses the connection, so the host is up but the target is down. */
        REFUSED,
        /** The target is known not to be running. */
        ABSENT,
        /** Nothing answers. The target may be hung, or its host may be down. */
        SILENT,
        /** The probe cannot tell, or its result is ambiguous. */
        UNKNOWN
    }

    /**
     * The kind of repair that a probe result justifies. Each level also justifies the repairs of the levels before it.
     */
    public enum JustifiedRepair {
        /** Justifies no repair, because a repair would not help or would prolong the failure. */
        NONE,
        /**
         * Justifies a single run of a check's repair action. Used if the check's program is missing or not executable,
         * because the action may be meant to install the program.
         */
        ONE_ACTION,
        /** Justifies a check's repair action, such as freeing disk space or renewing a certificate. */
        ACTION,
        /** Justifies a restart of the service, as well as a check's repair action. */
        RESTART
    }

    private Observation(StateCode code, Optional<String> detail, Presence presence, JustifiedRepair justifiedRepair) {
        this(code, detail, presence, justifiedRepair, Optional.empty());
    }

    public static Observation of(StateCode code, String detail, Presence presence, JustifiedRepair justifiedRepair) {
        return new Observation(code, Optional.of(detail), presence, justifiedRepair);
    }

    /** Returns the result of a probe that could not determine the state. */
    public static Observation unknown(String why) {
        return of(StateCode.UNKNOWN, why, Presence.UNKNOWN, JustifiedRepair.NONE);
    }

    /**
     * Converts the result of a user's probe or program. A degraded target counts as serving only if the output looks
     * like a Nagios warning. The exit code is not enough: a Nagios plugin exits with 1 for a warning, but programs such
     * as pgrep exit with 1 when nothing is running.
     */
    public static Observation of(Finding finding) {
        boolean isWarning = finding.code() == StateCode.DEGRADED
                && PLUGIN_WARNING.matcher(finding.detail().orElse("")).matches();
        return isWarning ? byCode(finding).with(Presence.SERVING) : byCode(finding);
    }

    /** Converts a finding, deriving the presence and the justified repair from its state code alone. */
    public static Observation byCode(Finding finding) {
        Presence presence = switch (finding.code()) {
            case RUNNING, CERTIFICATE_ENDS -> Presence.SERVING;
            case WRONG_ANSWER, STATEMENT_FAILED -> Presence.ANSWERING;
            case STOPPED -> Presence.ABSENT;
            case SILENT, DATABASE_SILENT, MEMCACHED_SILENT, PENDING -> Presence.SILENT;
            default -> Presence.UNKNOWN;
        };
        JustifiedRepair justifiedRepair;
        if (finding.code() == StateCode.RUNNING || finding.code() == StateCode.UNKNOWN) {
            justifiedRepair = JustifiedRepair.NONE;
        } else {
            justifiedRepair = presence == Presence.SERVING || presence == Presence.UNKNOWN
                    ? JustifiedRepair.ACTION
                    : JustifiedRepair.RESTART;
        }
        return new Observation(finding.code(), finding.detail(), presence, justifiedRepair);
    }

    public boolean isHealthy() {
        return code == StateCode.RUNNING;
    }

    public boolean serves() {
        return presence == Presence.SERVING;
    }

    public boolean justifies(JustifiedRepair repair) {
        return justifiedRepair.compareTo(repair) >= 0;
    }

    /** Returns the detail, or else the name of the state. */
    public String text() {
        return detail.orElse(code.text());
    }

    public Observation with(Presence other) {
        return new Observation(code, detail, other, justifiedRepair, replication);
    }

    public Observation with(StateCode other, Optional<String> text) {
        return new Observation(other, text, presence, justifiedRepair, replication);
    }

    public Observation with(ReplicationState state) {
        return new Observation(code, detail, presence, justifiedRepair, Optional.of(state));
    }

    public Finding finding() {
        return new Finding(code, detail);
    }
}
