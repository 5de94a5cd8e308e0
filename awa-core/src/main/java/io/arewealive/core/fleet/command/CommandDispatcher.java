package io.arewealive.core.fleet.command;

import io.arewealive.ask.Requests;
import io.arewealive.config.Setting;
import io.arewealive.config.Settings;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.check.CheckService;
import io.arewealive.core.fleet.operation.ActionOperations;
import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.operation.OperationContext;
import io.arewealive.core.fleet.operation.ServiceOperations;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Translates monitoring commands in JSON into operations on behalf of one author. Responds to every input, including
 * invalid ones. Thread-safe.
 */
public final class CommandDispatcher {

    private static final String HEARTBEAT = "heartbeat";
    private static final String COMMON_ACTIONS = "status, heartbeat, actions, actions_init";

    private final CommandContext context;
    private final Settings settings;
    private final ActionCommands actions;
    private final ServiceOperations services;
    private final CheckCommands checks;
    private final Wording wording;

    /**
     * Gives commands access to the node that executes them.
     *
     * @param status the status of the cluster
     * @param isJoined whether the node is in the cluster
     * @param records the replicated records
     * @param requests sends requests to other nodes
     * @param checks validates checks
     * @param clock returns the cluster time
     * @param keys renews the keys of the cluster
     * @param testReceiver sends a test message to the named alert receiver, and returns a human-readable report
     */
    public record CommandContext(
            Supplier<ClusterStatus> status,
            BooleanSupplier isJoined,
            ReplicatedRecords records,
            Requests requests,
            CheckService checks,
            Supplier<Instant> clock,
            KeyOperations keys,
            UnaryOperator<String> testReceiver) {}

    /** Operations on the keys of the cluster. */
    @FunctionalInterface
    public interface KeyOperations {

        /**
         * Renews the keys of all nodes, and returns a human-readable report.
         *
         * @throws RejectedException if the keys cannot be renewed now
         */
        String renew() throws InterruptedException;
    }

    /** Creates a dispatcher that executes commands on behalf of the author in {@code operations}. */
    public CommandDispatcher(CommandContext context, Settings settings, OperationContext operations, Wording wording) {
        this.context = context;
        this.settings = settings;
        this.wording = wording;
        this.actions = new ActionCommands(new ActionOperations(operations), context.clock());
        this.services = new ServiceOperations(operations);
        this.checks = new CheckCommands(new CheckOperations(operations));
    }

    /** See {@link io.arewealive.Cluster#command}. */
    public String answer(String json) {
        JsonObject command = JsonValue.EMPTY_JSON_OBJECT;
        try {
            CommandRequest request = CommandRequest.read(json);
            command = request.command();
            JsonObjectBuilder answer = HeartbeatJson.JSON.createObjectBuilder();
            JsonObjectBuilder result =
                    request.whole().containsKey("actions") ? actions.addAll(request, answer) : run(request, answer);
            return complete(answer, result, command);
        } catch (CommandException e) {
            return failed(e.code(), String.valueOf(e.getMessage()), command);
        } catch (RejectedException e) {
            return failed(StateCode.REFUSED, e.describe(wording), command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(StateCode.REFUSED, "the node is stopping", command);
        }
    }

    private static String failed(StateCode code, String message, JsonObject command) {
        return complete(
                HeartbeatJson.JSON.createObjectBuilder(), HeartbeatJson.result(code, code.text(), message), command);
    }

    private static String complete(JsonObjectBuilder answer, JsonObjectBuilder result, JsonObject command) {
        return answer.add("return", result.add("command", command)).build().toString();
    }

    private JsonObjectBuilder run(CommandRequest request, JsonObjectBuilder answer) throws InterruptedException {
        return switch (request.level()) {
            case "services", "instances" -> ofLevel(Level.find(request.level()).orElseThrow(), request, answer);
            case "config" -> ofConfig(request, answer);
            case "actions" -> actions.answer(request, answer);
            case "checks" -> checks.answer(request);
            case "keys" -> ofKeys(request);
            case "receivers" -> ofReceivers(request);
            default ->
                throw CommandException.notUnderstood("unknown level \"" + request.level()
                        + "\"; use services, instances, checks, actions, keys, receivers or config");
        };
    }

    private JsonObjectBuilder ofLevel(Level level, CommandRequest request, JsonObjectBuilder answer)
            throws InterruptedException {
        switch (request.action()) {
            case "status" -> {
                return status(level, request, answer);
            }
            case HEARTBEAT, "ping" -> {
                return heartbeat(level, request, answer);
            }
            case "actions" -> {
                return actions.list(answer);
            }
            case "actions_init" -> {
                return actions.clear();
            }
            default -> {
                return level == Level.SERVICES ? ofServices(request, answer) : ofInstances(request, answer);
            }
        }
    }

    private JsonObjectBuilder status(Level level, CommandRequest request, JsonObjectBuilder answer) {
        ClusterStatus status = context.status().get();
        TargetSelection selection =
                TargetSelection.of(request.group().orElse(TargetSelection.ALL), request.type(), status);
        if (level == Level.SERVICES) {
            List<ServiceStatus> selected = services(selection, status);
            answer.add(level.word(), HeartbeatJson.services(selected));
            return HeartbeatJson.done(selected.size() + " of "
                    + status.sections().of(Section.SERVICES).size());
        }
        List<InstanceStatus> selected = instances(selection, status);
        answer.add(level.word(), HeartbeatJson.instances(selected));
        return HeartbeatJson.done(selected.size() + " of "
                + status.sections().of(Section.INSTANCES).size());
    }

    private static List<ServiceStatus> services(TargetSelection selection, ClusterStatus status) {
        return status.sections().of(Section.SERVICES).stream()
                .filter(selection::matches)
                .toList();
    }

    private static List<InstanceStatus> instances(TargetSelection selection, ClusterStatus status) {
        return status.sections().of(Section.INSTANCES).stream()
                .filter(selection::matches)
                .toList();
    }

    /** Requests a report from all hosts, and adds the status of all services and instances. */
    private JsonObjectBuilder heartbeat(Level level, CommandRequest request, JsonObjectBuilder answer)
            throws InterruptedException {
        ClusterStatus status = context.status().get();
        if (!context.isJoined().getAsBoolean()) {
            return HeartbeatJson.result(
                    StateCode.NO_HEARTBEAT,
                    StateCode.NO_HEARTBEAT.text(),
                    status.viewer() + " is not in the cluster yet; ask again when it has joined");
        }
        TargetSelection all = TargetSelection.of(TargetSelection.ALL, TargetSelection.ALL, status);
        answer.add("command", request.command())
                .add("level", level.word())
                .add("host", HostReport.local())
                .add("hosts", HostReport.all(context.requests()))
                .add(
                        "instances_status",
                        HeartbeatJson.JSON
                                .createObjectBuilder()
                                .add("instances", HeartbeatJson.instances(instances(all, status))))
                .add(
                        "services_status",
                        HeartbeatJson.JSON
                                .createObjectBuilder()
                                .add("services", HeartbeatJson.services(services(all, status))));
        return HeartbeatJson.done("as observed by " + status.viewer());
    }

    private JsonObjectBuilder ofKeys(CommandRequest request) throws InterruptedException {
        if (!request.action().equals("renew")) {
            throw CommandException.notUnderstood("unknown action \"" + request.action() + "\" for keys; use renew");
        }
        return HeartbeatJson.done(context.keys().renew());
    }

    private JsonObjectBuilder ofReceivers(CommandRequest request) {
        if (!request.action().equals("test")) {
            throw CommandException.notUnderstood("unknown action \"" + request.action() + "\" for receivers; use test");
        }
        return HeartbeatJson.done(context.testReceiver().apply(request.requireGroup()));
    }

    private JsonObjectBuilder ofConfig(CommandRequest request, JsonObjectBuilder answer) {
        switch (request.action()) {
            case "display" -> {
                JsonObjectBuilder all = HeartbeatJson.JSON.createObjectBuilder();
                settings.effective().stream()
                        .sorted(Comparator.comparing(Setting::key))
                        .forEach(setting -> all.add(setting.key(), setting.value()));
                answer.add("config", all);
                return HeartbeatJson.done(
                        "the settings of " + context.status().get().viewer());
            }
            case "rules" -> {
                JsonArrayBuilder all = HeartbeatJson.JSON.createArrayBuilder();
                Catalogue.all()
                        .forEach(spec -> all.add(HeartbeatJson.JSON
                                .createObjectBuilder()
                                .add("key", spec.name())
                                .add("rule", spec.type().rule())
                                .add("default", spec.defaultNote())
                                .add("description", spec.description())));
                answer.add("rules", all);
                return HeartbeatJson.done("all available settings");
            }
            default ->
                throw CommandException.notUnderstood(
                        "unknown action \"" + request.action() + "\" for config; use display or rules");
        }
    }

    private JsonObjectBuilder ofInstances(CommandRequest request, JsonObjectBuilder answer) {
        ActionType type = ActionType.find(request.action())
                .filter(known -> known == ActionType.START || known == ActionType.STOP)
                .orElseThrow(() -> CommandException.notUnderstood("unknown action \"" + request.action()
                        + "\" for instances; use start, stop, " + COMMON_ACTIONS));
        return actions.added(services.actOnInstances(type, selection(request), actions.options(request)), answer);
    }

    private TargetSelection selection(CommandRequest request) {
        return TargetSelection.of(
                request.requireGroup(), request.type(), context.status().get());
    }

    private JsonObjectBuilder ofServices(CommandRequest request, JsonObjectBuilder answer) {
        return switch (request.action()) {
            case "add" -> addService(request);
            case "delete" -> {
                services.delete(request.requireGroup());
                yield HeartbeatJson.done("it is no longer monitored, unless it is in the settings of a node");
            }
            case "rolling_restart" ->
                actions.added(services.rollingRestart(selection(request), actions.options(request)), answer);
            case "switch" -> actions.added(services.switchMaster(selection(request), actions.options(request)), answer);
            default -> actions.added(services.act(type(request), selection(request), actions.options(request)), answer);
        };
    }

    private static ActionType type(CommandRequest request) {
        return ActionType.find(request.action())
                .orElseThrow(() -> CommandException.notUnderstood("unknown action \"" + request.action()
                        + "\" for services; use start, stop, restart, install, remove, bootstrap, promote, demote,"
                        + " switch, rolling_restart, add, delete, " + COMMON_ACTIONS));
    }

    private JsonObjectBuilder addService(CommandRequest request) {
        String name = request.requireGroup();
        Map<String, String> settings = new TreeMap<>();
        JsonValue given = request.command().getOrDefault("settings", JsonValue.EMPTY_JSON_OBJECT);
        if (!(given instanceof JsonObject object)) {
            throw CommandException.notUnderstood(
                    "\"settings\" must be an object, such as {\"probe\":\"tcp\",\"port\":80}");
        }
        object.keySet().forEach(key -> CommandRequest.text(object, key).ifPresent(text -> settings.put(key, text)));
        services.define(name, settings);
        return HeartbeatJson.done("the cluster monitors " + name);
    }
}
