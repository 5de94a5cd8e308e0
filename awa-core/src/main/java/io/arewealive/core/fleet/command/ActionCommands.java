package io.arewealive.core.fleet.command;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionCondition;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.operation.ActionOperations;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Remedy;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Translates the JSON commands that list, add, remove and retry actions into operations.
 *
 * @param operations executes the operations
 * @param clock returns the cluster time
 */
record ActionCommands(ActionOperations operations, Supplier<Instant> clock) {

    private static final List<String> ACTION_FIELDS = List.of(
            "event_type",
            "event_ip",
            "event_name",
            "event_state",
            "do_level",
            "do_group",
            "do_action",
            "retries",
            "expires",
            "idempotent");

    JsonObjectBuilder list(JsonObjectBuilder answer) {
        ActionsSnapshot actions = operations.queued();
        List<Action> all = List.copyOf(actions.actions().values());
        show(all, actions, answer);
        return HeartbeatJson.done(all.isEmpty() ? "no action waits" : all.size() + " in all");
    }

    private static void show(List<Action> actions, ActionsSnapshot snapshot, JsonObjectBuilder answer) {
        answer.add(
                "actions",
                HeartbeatJson.actions(
                        actions,
                        action -> action.is(ActionState.WAITING) ? snapshot.waitsFor(action) : Optional.empty()));
    }

    JsonObjectBuilder clear() {
        return HeartbeatJson.done(operations.clear() + " actions were removed");
    }

    /** Executes a command about existing actions. */
    JsonObjectBuilder answer(CommandRequest request, JsonObjectBuilder answer) {
        return switch (request.action()) {
            case "list", "status" -> list(answer);
            case "clear" -> clear();
            case "retry" -> changed("queued again", operations.retry(id(request)));
            case "forget" -> changed("removed; actions that waited for it continue", operations.forget(id(request)));
            case "cancel" -> changed("removed, with all actions that waited for it", operations.cancel(id(request)));
            default ->
                throw CommandException.notUnderstood("unknown action \"" + request.action()
                        + "\" for actions; use list, cancel, retry, forget or clear");
        };
    }

    private static JsonObjectBuilder changed(String what, Action action) {
        return HeartbeatJson.done(
                "action " + action.id() + ", " + action.order().text() + ", is " + what);
    }

    private static long id(CommandRequest request) {
        String group = request.requireGroup();
        try {
            return Long.parseLong(group);
        } catch (NumberFormatException e) {
            throw CommandException.notUnderstood("\"" + group + "\" is not the id of an action, which is a number");
        }
    }

    /** Returns the options in a request. */
    ActionOptions options(CommandRequest request) {
        return CommandRequest.options(request.command(), clock.get());
    }

    /** Builds the response that describes newly queued actions. */
    JsonObjectBuilder added(List<Action> added, JsonObjectBuilder answer) {
        ActionsSnapshot actions = operations.queued();
        show(added, actions, answer);
        String what = added.size() == 1
                ? "action " + added.get(0).id()
                : "actions " + added.get(0).id() + " to "
                        + added.get(added.size() - 1).id();
        boolean isDelayed = added.stream()
                .anyMatch(action -> action.when()
                        .filter(when -> when.level() == Level.INSTANCES && !actions.isFulfilled(when))
                        .isPresent());
        return isDelayed
                ? HeartbeatJson.result(StateCode.DELAYED, StateCode.DELAYED.text(), what)
                : HeartbeatJson.done(what);
    }

    /**
     * Adds the actions listed in the request, which ScrambleDB calls delayed actions. Each entry contains an action and
     * its start condition.
     */
    JsonObjectBuilder addAll(CommandRequest request, JsonObjectBuilder answer) {
        if (!(request.whole().get("actions") instanceof jakarta.json.JsonArray entries) || entries.isEmpty()) {
            throw CommandException.notUnderstood("\"actions\" must be a list of at least one action");
        }
        Instant now = clock.get();
        List<ActionRequest> steps = new ArrayList<>();
        for (JsonValue entry : entries) {
            if (!(entry instanceof JsonObject json)) {
                throw CommandException.notUnderstood("each of the \"actions\" must be an object");
            }
            steps.add(delayed(json).withOptions(CommandRequest.options(json, now)));
        }
        return added(operations.add(steps), answer);
    }

    private ActionRequest delayed(JsonObject json) {
        List<String> unknown = json.keySet().stream()
                .filter(key -> !ACTION_FIELDS.contains(key))
                .toList();
        if (!unknown.isEmpty()) {
            throw CommandException.notUnderstood(
                    "an action has no " + String.join(", ", unknown) + "; it has " + String.join(", ", ACTION_FIELDS));
        }
        Level level = level(json, "do_level");
        if (level == Level.CHECKS) {
            throw CommandException.notUnderstood("\"do_level\" cannot be \"checks\"; use services or instances");
        }
        String word = require(json, "do_action");
        ActionType type = ActionType.find(word)
                .orElseThrow(() -> CommandException.notUnderstood("\"do_action\" cannot be \"" + word + "\""));
        var order = new ActionOrder(level, type, require(json, "do_group"));
        if (!operations.isKnown(order.key())) {
            Remedy list = level == Level.SERVICES ? Remedies.listServices() : Remedies.listMachines();
            throw new RejectedException(wording -> "no " + level.singular() + " has the name \"" + order.name() + "\"; "
                    + wording.name(list) + " shows all");
        }
        if (json.keySet().stream().noneMatch(key -> key.startsWith("event_"))) {
            return new ActionRequest(order, false);
        }
        String state = require(json, "event_state");
        if (StateCode.ofText(state).isEmpty()) {
            throw CommandException.notUnderstood(
                    "\"event_state\" cannot be \"" + state + "\"; use a state such as running, stopped or pending");
        }
        Optional<String> name = CommandRequest.text(json, "event_name");
        String ip = name.isPresent() ? CommandRequest.text(json, "event_ip").orElse("") : require(json, "event_ip");
        return new ActionRequest(
                order, Optional.of(new ActionCondition(level(json, "event_type"), ip, state, name)), false);
    }

    private static Level level(JsonObject json, String name) {
        String word = require(json, name);
        return Level.find(word)
                .orElseThrow(() -> CommandException.notUnderstood(
                        "\"" + name + "\" cannot be \"" + word + "\"; use services or instances"));
    }

    private static String require(JsonObject json, String name) {
        return CommandRequest.text(json, name)
                .orElseThrow(() -> CommandException.notUnderstood("an action has no \"" + name + "\""));
    }
}
