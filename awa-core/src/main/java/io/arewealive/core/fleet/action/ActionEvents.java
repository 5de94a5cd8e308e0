package io.arewealive.core.fleet.action;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Creates the events that report changes of actions. Has no side effects. */
public final class ActionEvents {

    /** The key of the event detail that tells the requester of a completed action which verification was skipped. */
    public static final String CAVEAT = "caveat";

    private static final int MAX_LISTED = 10;

    private ActionEvents() {}

    /** Reports that an operator has requested actions. */
    public static ClusterEventDraft requested(String author, List<Action> actions) {
        String what = actions.stream()
                .limit(MAX_LISTED)
                .map(action -> action.order().text())
                .collect(Collectors.joining(", "));
        String rest = actions.size() > MAX_LISTED ? ", and " + (actions.size() - MAX_LISTED) + " more" : "";
        return queueChanged(author, actions.get(0).order().name(), "requests: " + what + rest);
    }

    /** Reports that an operator has changed the queue. */
    public static ClusterEventDraft queueChanged(String author, String subject, String what) {
        return new ClusterEventDraft(
                EventType.ACTION,
                Severity.INFO,
                subject,
                author + " " + what,
                Map.of("author", author, "state", "ordered"));
    }

    /** Reports that a node repairs a service after a failure. */
    public static ClusterEventDraft repairBegins(Action action, String failure) {
        return notice(action, Severity.INFO, "repair", " begins" + by(action) + ", after its failure: " + failure);
    }

    /** Creates the event that reports that the repair action of a failed check has run. */
    public static ClusterEventDraft ofCheck(LocalCheck check, String failure, String outcome) {
        return new ClusterEventDraft(
                EventType.ACTION,
                Severity.INFO,
                check.name(),
                "the action of check " + check.check() + " on " + check.node() + " " + outcome + ", after the failure: "
                        + failure,
                Map.of("level", Level.CHECKS.word(), "node", check.node(), "state", "repair"));
    }

    /** Reports that an action has completed. */
    public static ClusterEventDraft done(Action action, Optional<String> caveat, String took) {
        ClusterEventDraft event = notice(
                action,
                Severity.INFO,
                "done",
                " is done" + by(action) + ", after " + took
                        + caveat.map(text -> "; " + text).orElse(""));
        Map<String, String> details = new TreeMap<>(event.details());
        caveat.ifPresent(text -> details.put(CAVEAT, text));
        return new ClusterEventDraft(event.type(), event.severity(), event.subject(), event.message(), details);
    }

    /** Creates the event that reports a failed action and whether the action will be retried. */
    public static ClusterEventDraft failed(Action action) {
        String state = action.isStuck() ? action.progress().state().name().toLowerCase(java.util.Locale.ROOT) : "again";
        return notice(
                action,
                action.isStuck() && !action.options().isRepair() ? Severity.WARNING : Severity.INFO,
                state,
                (action.isStuck() ? " went wrong" : " is retried after a failure") + by(action) + ": "
                        + action.progress().problem().orElse(""));
    }

    private static String by(Action action) {
        return action.progress().assignment().map(turn -> " on " + turn.name()).orElse("");
    }

    private static ClusterEventDraft notice(Action action, Severity severity, String state, String phrase) {
        Map<String, String> details = new TreeMap<>();
        details.put("id", Long.toString(action.id()));
        details.put("action", action.order().type().word());
        details.put("level", action.order().level().word());
        details.put("author", action.author());
        details.put("state", state);
        action.progress().assignment().map(Assignment::name).ifPresent(node -> details.put("node", node));
        return new ClusterEventDraft(
                EventType.ACTION,
                severity,
                action.order().name(),
                action.order().text() + phrase + " (action " + action.id() + ", requested by " + action.author() + ")",
                details);
    }
}
