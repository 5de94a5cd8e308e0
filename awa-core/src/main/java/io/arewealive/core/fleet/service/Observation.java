package io.arewealive.core.fleet.service;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a probe has found, in the form on which decisions depend. No decision reads the detail.
 *
 * @param code the state to show; the target is healthy if it is running
 * @param detail a description for people
 * @param presence whether the target is there
 * @param evidence which repair the result would justify
 * @param replication empty if the probe has not asked for it
 */
public record Observation(
        StateCode code,
        Optional<String> detail,
        Presence presence,
        Evidence evidence,
        Optional<Replication> replication) {

    public static final Observation HEALTHY =
            new Observation(StateCode.RUNNING, Optional.empty(), Presence.SERVING, Evidence.NONE);

    /** How the output of a Nagios plugin begins for a warning. */
    private static final Pattern PLUGIN_WARNING = Pattern.compile("([A-Z_]+ WARNING|WARNING -).*");

    /** Whether a target is there. The words are stored. */
    public enum Presence {
        /** It serves its clients, possibly with a warning. Actions treat it as running. */
        SERVING,
        /** It answers, but with an error, as while it starts or drains. */
        ANSWERING,
        /** Its host refuses the connection: the host is up, and the target is not. */
        REFUSED,
        /** It is known not to run. */
        ABSENT,
        /** Nothing answers. It may hang, or its host may be down. */
        SILENT,
        /** The probe cannot tell, or its result is ambiguous. */
        UNKNOWN
    }

    /** Which repair a result justifies. Each constant includes those before it. */
    public enum Evidence {
        /** None would help, or one would prolong the failure. */
        NONE,
        /** One run of the action of a check, which may be meant to install a missing program. */
        ONE_ACTION,
        /** The action of a check, such as one that frees disk space or renews a certificate. */
        ACTION,
        /** Also a restart. */
        RESTART
    }

    private Observation(StateCode code, Optional<String> detail, Presence presence, Evidence evidence) {
        this(code, detail, presence, evidence, Optional.empty());
    }

    public static Observation of(StateCode code, String detail, Presence presence, Evidence evidence) {
        return new Observation(code, Optional.of(detail), presence, evidence);
    }

    /** Returns the result of a probe that cannot tell. */
    public static Observation unknown(String why) {
        return of(StateCode.UNKNOWN, why, Presence.UNKNOWN, Evidence.NONE);
    }

    /** Converts the result of a user's probe or program. Such programs as pgrep also exit with 1, but mean that nothing runs. */
    public static Observation of(Finding finding) {
        boolean isWarning = finding.code() == StateCode.DEGRADED
                && PLUGIN_WARNING.matcher(finding.detail().orElse("")).matches();
        return isWarning ? byCode(finding).with(Presence.SERVING) : byCode(finding);
    }

    /** Converts a result by its code alone. */
    public static Observation byCode(Finding finding) {
        Presence presence = switch (finding.code()) {
            case RUNNING, CERTIFICATE_ENDS -> Presence.SERVING;
            case WRONG_ANSWER, STATEMENT_FAILED -> Presence.ANSWERING;
            case STOPPED -> Presence.ABSENT;
            case SILENT, DATABASE_SILENT, MEMCACHED_SILENT, PENDING -> Presence.SILENT;
            default -> Presence.UNKNOWN;
        };
        Evidence evidence;
        if (finding.code() == StateCode.RUNNING || finding.code() == StateCode.UNKNOWN) {
            evidence = Evidence.NONE;
        } else {
            evidence =
                    presence == Presence.SERVING || presence == Presence.UNKNOWN ? Evidence.ACTION : Evidence.RESTART;
        }
        return new Observation(finding.code(), finding.detail(), presence, evidence);
    }

    public boolean isHealthy() {
        return code == StateCode.RUNNING;
    }

    public boolean serves() {
        return presence == Presence.SERVING;
    }

    public boolean justifies(Evidence repair) {
        return evidence.compareTo(repair) >= 0;
    }

    /** Returns the detail, or else the name of the state. */
    public String text() {
        return detail.orElse(code.text());
    }

    public Observation with(Presence other) {
        return new Observation(code, detail, other, evidence, replication);
    }

    public Observation with(StateCode other, Optional<String> text) {
        return new Observation(other, text, presence, evidence, replication);
    }

    public Observation with(Replication state) {
        return new Observation(code, detail, presence, evidence, Optional.of(state));
    }

    public Finding finding() {
        return new Finding(code, detail);
    }
}
