package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.heartbeat.StateCode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The types of actions on services and instances. */
public enum ActionType {
    /** Starts the target. */
    START(StateCode.STARTING),
    /** Stops the target. */
    STOP(StateCode.STOPPING),
    /** Restarts the target, or starts it if it is not running. */
    RESTART(StateCode.STARTING),
    /** Installs everything that the target needs, except its programs. */
    INSTALL(StateCode.INSTALLING),
    /** Removes the target completely. */
    REMOVE(StateCode.REMOVING),
    /** Installs the programs of the target. */
    BOOTSTRAP(StateCode.INSTALLING),
    /** Makes the service the master of its group. */
    PROMOTE(StateCode.STARTING),
    /** Turns a master into a slave. */
    DEMOTE(StateCode.STOPPING);

    private static final String BOOTSTRAPS = "bootstrap_";

    private final StateCode stateWhileRunning;

    ActionType(StateCode shown) {
        this.stateWhileRunning = shown;
    }

    /**
     * Finds an action type by its command name. ScrambleDB's {@code bootstrap_ncc} and similar names mean {@link
     * #BOOTSTRAP}.
     */
    public static Optional<ActionType> find(String word) {
        String plain = word.startsWith(BOOTSTRAPS) ? BOOTSTRAP.word() : word;
        return Arrays.stream(values()).filter(each -> each.word().equals(plain)).findFirst();
    }

    /** Returns the name of this action type as used in commands and settings. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the state that is shown for the target while the action is running. */
    public StateCode stateWhileRunning() {
        return stateWhileRunning;
    }

    /** Returns the role that the service has after the action; empty if the action does not change it. */
    public Optional<String> role() {
        return switch (this) {
            case PROMOTE -> Optional.of(ServiceInfo.MASTER);
            case DEMOTE -> Optional.of(ServiceInfo.SLAVE);
            default -> Optional.empty();
        };
    }

    /** Returns advice for an operator on how to retry, skip or cancel a failed action of this type. */
    public String remedy(long id, Wording wording) {
        String cancel = wording.name(Remedies.cancelAction(id));
        String forget = wording.name(Remedies.forgetAction(id));
        String otherwise = switch (this) {
            case PROMOTE -> "if you are sure that the service is not a master: " + cancel;
            case DEMOTE ->
                "if the service remains the master: " + cancel + "; if you are sure that it is no longer one: "
                        + forget;
            default -> "to skip it: " + forget + "; to also cancel the actions that depend on it: " + cancel;
        };
        return "to run it again: " + wording.name(Remedies.retryAction(id)) + "; " + otherwise;
    }

    /** Returns whether the action completes only when the service responds. */
    public boolean expectsRunning() {
        return this == START || this == RESTART;
    }

    /** Returns whether the action completes only when the service no longer responds. */
    public boolean expectsStopped() {
        return this == STOP || this == REMOVE;
    }
}
