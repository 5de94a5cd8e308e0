package io.arewealive.core.fleet.command;

import io.arewealive.check.CheckSeal;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.operation.CheckOperations.Silence;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Translates the JSON commands for scheduled checks into operations.
 *
 * @param operations executes the operations
 */
record CheckCommands(CheckOperations operations) {

    JsonObjectBuilder answer(CommandRequest request) {
        return switch (request.action()) {
            case "schedule" -> schedule(request);
            case "unschedule" -> unschedule(request);
            case "ack" -> changed(operations.acknowledge(request.requireGroup(), request.type()), "acknowledged");
            case "silence" -> silence(request);
            default ->
                throw CommandException.notUnderstood("unknown action \"" + request.action()
                        + "\" for checks; use schedule, unschedule, ack or silence");
        };
    }

    private static JsonObjectBuilder changed(int count, String what) {
        return HeartbeatJson.done(count + (count == 1 ? " is " : " are ") + what);
    }

    private JsonObjectBuilder schedule(CommandRequest request) {
        if (!(request.command().get("checks") instanceof JsonObject checks)) {
            throw CommandException.notUnderstood("missing \"checks\", such as {\"root\":{\"type\":\"disk\"}}");
        }
        try {
            Duration interval = Units.duration(
                    CommandRequest.text(request.command(), "interval").orElse("1m"));
            Collection<ScheduledCheck> scheduled = operations.schedule(checks, seals(request.command()), interval);
            return HeartbeatJson.done((scheduled.stream()
                                    .allMatch(each -> each.nodes().equals(NodeNames.ALL))
                            ? "all nodes run "
                            : "the selected nodes run ")
                    + checks.keySet().stream().sorted().collect(Collectors.joining(", ")) + " every "
                    + Units.format(interval)
                    + scheduled.stream()
                            .flatMap(check -> check.seal().stream())
                            .findFirst()
                            .map(seal -> ", signed until " + seal.expires())
                            .orElse(""));
        } catch (IllegalArgumentException e) {
            throw CommandException.refused(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, CheckSeal> seals(JsonObject command) {
        Map<String, CheckSeal> seals = new TreeMap<>();
        if (command.get("seals") instanceof JsonObject all) {
            all.forEach((name, value) -> {
                if (value instanceof JsonObject seal) {
                    seals.put(name, seal(seal));
                }
            });
        }
        return seals;
    }

    private static CheckSeal seal(JsonObject seal) {
        String id = CommandRequest.text(seal, "id").orElse("");
        if (!id.startsWith(ScheduledCheck.SEAL_ID_PREFIX)) {
            throw new IllegalArgumentException(
                    "the signature of a scheduled check needs an id that begins with " + ScheduledCheck.SEAL_ID_PREFIX);
        }
        try {
            return new CheckSeal(
                    id,
                    Instant.parse(CommandRequest.text(seal, "expires").orElse("")),
                    CommandRequest.text(seal, "signature").orElse(""));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "the \"expires\" of a signature must be a time such as 2030-01-31T00:00:00Z", e);
        }
    }

    private JsonObjectBuilder unschedule(CommandRequest request) {
        String name = request.requireGroup();
        if (!request.type().equals(TargetSelection.ALL)) {
            throw new RejectedException(
                    "a check cannot be unscheduled on a single node: omit " + request.type()
                            + "; to silence it there: ",
                    Remedies.silenceCheck(name, request.type()));
        }
        operations.unschedule(name);
        return HeartbeatJson.done("the check " + name + " is no longer scheduled");
    }

    private JsonObjectBuilder silence(CommandRequest request) {
        String name = request.requireGroup();
        if (request.command().getOrDefault("off", JsonValue.FALSE) == JsonValue.TRUE) {
            return changed(operations.endSilence(name, request.type()), "reported again");
        }
        try {
            Silence silence = operations.silence(
                    name,
                    request.type(),
                    Units.duration(
                            CommandRequest.text(request.command(), "expires").orElse("2h")));
            return changed(silence.count(), "silenced until " + silence.until());
        } catch (IllegalArgumentException e) {
            throw CommandException.notUnderstood(String.valueOf(e.getMessage()));
        }
    }
}
